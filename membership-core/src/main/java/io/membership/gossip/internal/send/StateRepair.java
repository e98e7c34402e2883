package io.membership.gossip.internal.send;

import io.membership.gossip.MemberStatus;
import io.membership.gossip.internal.table.Incarnations;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;

/**
 * Tells single nodes what gossip should have told them and evidently has not, each at
 * most once a probe interval. Gossip reaches all members only with high probability; in a
 * cluster of eight, about one refutation in a hundred misses a member. Confined to the
 * event loop.
 */
public final class StateRepair {

	private final NodeContext context;

	private final MemberTable table;

	private final PacketSender sender;

	public StateRepair(NodeContext context, MemberTable table, PacketSender sender) {
		this.context = context;
		this.table = table;
		this.sender = sender;
	}

	/**
	 * Tells a node that it is considered gone although it is alive, in an incarnation
	 * that does not refute. After a restart the node does not know of the verdict:
	 * members gossip to the dead only for a while (memberlist issue 311), and not at all
	 * to nodes that have left, so the victim of a forged leave would never learn of it.
	 */
	public void tellTheDead(NodeRecord node) {
		tell(node, deadOf(node, this.context.name()));
	}

	/**
	 * Answers a ping of a node that is considered gone. The accusation names this member,
	 * so a node that has refuted already repeats its refutation here.
	 */
	public void tellTheReturned(NodeRecord node) {
		tell(node, new Message.Suspect(node.incarnation(), node.name, this.context.name()));
	}

	/**
	 * Repeats a refutation to a member that accuses this one of something refuted before:
	 * the refutation has not reached it, and its suspicion would run out.
	 */
	public void tellTheAccuser(NodeRecord self, String from, boolean leaving) {
		NodeRecord accuser = this.table.get(from);
		if (accuser != null && accuser.status().isPresent() && accuser != self && !leaving) {
			tell(accuser, aliveOf(self));
		}
	}

	/**
	 * Tells a node what this member knows of it, after another one has told something
	 * else of the same incarnation. A node that has started again counts its incarnations
	 * from 1, so members that missed the restart would keep its former metadata. The node
	 * answers with a higher incarnation if this member is wrong.
	 */
	public void tellTheOwner(NodeRecord node) {
		tell(node, aliveOf(node));
	}

	/**
	 * Makes a node that has taken over a name outbid the incarnation of the former owner.
	 * Until it does, this member ignores accusations of it, even true ones.
	 */
	public void tellTheSuccessor(NodeRecord node) {
		long former = (node.dispute() != null) ? node.dispute().formerIncarnation : -1;
		if (node.incarnation() <= former && !Incarnations.isReserved(former)) {
			send(node, new Message.Suspect(former, node.name, this.context.name()));
		}
	}

	/** Creates the alive message that announces a node as it is known. */
	public static Message.Alive aliveOf(NodeRecord node) {
		Message.NodeState state = node.state();
		return new Message.Alive(state.incarnation(), state.name(), state.addr(), state.port(), state.meta(),
				state.vsn(), state.extensions());
	}

	/** Creates the dead message with which a member reports a node that is gone. */
	public static Message.Dead deadOf(NodeRecord node, String reporter) {
		return new Message.Dead(node.incarnation(), node.name,
				(node.status() == MemberStatus.LEFT) ? node.name : reporter);
	}

	private void tell(NodeRecord node, Message message) {
		if (node.isCorrectionDue(this.context)) {
			send(node, message);
		}
	}

	private void send(NodeRecord node, Message message) {
		this.sender.sendAlone(node.address(), MessageCodec.encode(message), PacketSender.knowsCrc(node), null);
	}

}
