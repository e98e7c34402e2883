package io.membership.gossip.internal.send;

import java.util.Optional;
import java.util.stream.Stream;

import io.membership.MemberStatus;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.rules.Incarnations;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;

/**
 * Sends individual nodes an update that they evidently missed. Gossip reaches all members
 * only with high probability; in a cluster of eight, about one refutation in a hundred
 * misses a member. Corrections are limited to one per node and probe interval, except for
 * {@link #forceIncarnationAboveFormerHolder}, {@link #tryRequestAlive},
 * {@link #repeatAccusation} and {@link #sendLocalAliveTo}. Confined to the event loop.
 */
public final class StateRepair {

	/**
	 * Maximum number of rate-limited corrections in 100 ms. When a partition heals, one
	 * is due for every member of the other side. Skipping some is safe, because gossip
	 * carries the same updates.
	 */
	private static final int MAX_CORRECTIONS_PER_PERIOD = 32;

	private final NodeContext context;

	private final MemberTable table;

	private final PacketSender sender;

	private final PacketBudget budget;

	/**
	 * Requests have their own budget, so that they cannot crowd out this member's
	 * corrections.
	 */
	private final PacketBudget requestBudget;

	public StateRepair(NodeContext context, MemberTable table, PacketSender sender) {
		this.context = context;
		this.table = table;
		this.sender = sender;
		this.budget = new PacketBudget(MAX_CORRECTIONS_PER_PERIOD, context.now());
		this.requestBudget = new PacketBudget(MAX_CORRECTIONS_PER_PERIOD, context.now());
	}

	/**
	 * Notifies a live node that it is considered failed or left, when its incarnation is
	 * too low to refute that. A restarted node would not know: members gossip to the dead
	 * only for a while (memberlist issue 311) and never to nodes that left, so the victim
	 * of a forged leave would never find out.
	 */
	public void notifyNodeConsideredDead(NodeRecord node) {
		sendRateLimited(node, deadMessageOf(node, this.context.name()));
	}

	/**
	 * Responds to a ping from a node that is considered gone. The message names this
	 * member as the accuser, so a node that has already refuted resends its refutation
	 * here. A failed node gets the verdict itself, which may be its only evidence that it
	 * was replaced.
	 */
	public void promptReturnedNodeToRefute(NodeRecord node) {
		sendRateLimited(node, (node.status() == MemberStatus.FAILED) ? deadMessageOf(node, this.context.name())
				: new Message.Suspect(node.incarnation(), node.name, this.context.name()));
	}

	/**
	 * Resends a refutation to a member whose suspicion was already refuted. That member
	 * missed the refutation, and its suspicion would otherwise expire.
	 */
	public void resendRefutation(NodeRecord self, String from, boolean leaving) {
		NodeRecord accuser = this.table.get(from);
		if (accuser != null && accuser.status().isPresent() && accuser != self && !leaving) {
			sendRateLimited(accuser, self.state().toAlive());
		}
	}

	/**
	 * Resends a leave to a member that suspects the node. That member missed the leave,
	 * and would otherwise report a failure.
	 */
	public void resendLeave(String from, NodeRecord left) {
		NodeRecord accuser = this.table.get(from);
		if (accuser != null && accuser.status().isPresent() && !this.context.isSelf(from)) {
			sendRateLimited(accuser, deadMessageOf(left, left.name));
		}
	}

	/**
	 * Repeats this member's suspicion to a few peers. Those that know of a leave answer
	 * with {@link #resendLeave}.
	 */
	public void repeatAccusation(NodeRecord suspect) {
		this.table
			.pickRandom(this.context.config().gossip().nodes(),
					(node) -> node.status() == MemberStatus.ALIVE && !this.context.isSelf(node.name))
			.forEach((peer) -> sendToNode(peer,
					new Message.Suspect(suspect.incarnation(), suspect.name, this.context.name())));
	}

	/**
	 * Sends a node the local view of it after a peer reported different data for the same
	 * incarnation. A restarted node counts incarnations from 1 again, so members that
	 * missed the restart would keep its old metadata. If the local view is wrong, the
	 * node responds with a higher incarnation.
	 */
	public void sendNodeItsKnownState(NodeRecord node) {
		sendRateLimited(node, node.state().toAlive());
	}

	/**
	 * Sends the new holder of a name a suspicion with the former holder's incarnation, so
	 * that its refutation supersedes that incarnation. Otherwise, this member would
	 * ignore even valid accusations for a while after the move. A reserved incarnation is
	 * not sent, because the new holder would reject it as implausible.
	 */
	public void forceIncarnationAboveFormerHolder(NodeRecord node) {
		long former = (node.formerHolder() != null) ? node.formerHolder().incarnation() : -1;
		if (node.incarnation() <= former && !Incarnations.isReserved(former)) {
			sendToNode(node, new Message.Suspect(former, node.name, this.context.name()));
		}
	}

	/**
	 * Sends the alive message of the local member to a node that may not know its run.
	 */
	public void sendLocalAliveTo(String name) {
		NodeRecord node = this.table.get(name);
		if (node != null) {
			announceableLocalAlive().ifPresent((alive) -> sendToNode(node, alive));
		}
	}

	/**
	 * Asks a node for its alive message by sending it a suspicion that is older than any
	 * incarnation. Go members ignore that, and members of this library answer with
	 * {@link #resendRefutation}. They only answer a member that they know, so the packet
	 * starts with the local alive message.
	 * @return {@code false} if too many nodes have just been asked
	 */
	public boolean tryRequestAlive(NodeRecord node) {
		if (this.requestBudget.nanosUntilPermit(this.context.now()) > 0) {
			return false;
		}
		this.requestBudget.consumePermit();
		announceableLocalAlive()
			.ifPresent((alive) -> sendToNode(node, alive, new Message.Suspect(0, node.name, this.context.name())));
		return true;
	}

	private Optional<Message.Alive> announceableLocalAlive() {
		return Optional.ofNullable(this.table.get(this.context.name()))
			.filter((self) -> self.status().isPresent() && !this.context.addressStatus().isUnreachable())
			.map((self) -> self.state().toAlive());
	}

	/** Creates the dead message with which a member reports a node that is gone. */
	public static Message.Dead deadMessageOf(NodeRecord node, String reporter) {
		return new Message.Dead(node.incarnation(), node.name,
				(node.status() == MemberStatus.LEFT) ? node.name : reporter,
				node.state().exited() ? node.state().run() : 0);
	}

	private void sendRateLimited(NodeRecord node, Message message) {
		if (this.budget.nanosUntilPermit(this.context.now()) == 0 && node.tryAcquireRepairPermit(this.context)) {
			this.budget.consumePermit();
			sendToNode(node, message);
		}
	}

	private void sendToNode(NodeRecord node, Message... messages) {
		this.sender.sendWithoutBroadcasts(node, Stream.of(messages).map(MessageCodec::encode).toList(), null);
	}

}
