package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;

import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.rules.Incarnations;
import io.membership.gossip.internal.rules.MessageChecks;
import io.membership.gossip.internal.table.MemberCapacity;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Validates alive messages received from third parties: the address must be allowed, and
 * the incarnation must be one that the node can still exceed. Contacts the node itself
 * when in doubt. Confined to the event loop.
 */
public final class AliveValidator {

	private final NodeContext context;

	private final MemberCapacity room;

	private final MemberTable table;

	private final PushPullRequests pushPull;

	/** The latest unknown node that reported its own incarnation. */
	private Message.@Nullable NodeState introduced;

	public AliveValidator(NodeContext context, MemberTable table, MemberCapacity room, PushPullRequests pushPull) {
		this.context = context;
		this.table = table;
		this.room = room;
		this.pushPull = pushPull;
	}

	/**
	 * Records the state that a node reported about itself when contacted. The node is
	 * authoritative for its incarnation, so the alive message that must follow is
	 * accepted even if a third party's would not be.
	 */
	public void introduce(Message.NodeState node) {
		NodeRecord known = this.table.get(node.name());
		if (known == null) {
			this.introduced = node;
		}
		else if (Incarnations.isFarAhead(node.incarnation(), known.incarnation())
				|| (Incarnations.isReserved(known.incarnation()) && !Incarnations.isReserved(node.incarnation()))) {
			known.incarnation(node.incarnation() - 1);
		}
	}

	/**
	 * Handles a ping from an unknown node, or from a departed one at a new address: this
	 * member has missed its arrival and requests its state.
	 */
	void heardFromUnknown(String name, InetSocketAddress address) {
		if (!MessageChecks.isTooLong(name) && isAllowed(address)) {
			ask(address);
		}
	}

	/** Contacts the node at an address to verify a doubtful third-party report. */
	void ask(InetSocketAddress address) {
		this.pushPull.exchangeStateWith(address);
	}

	/** Returns why an alive message is rejected, or {@code null} if it is accepted. */
	@Nullable DropReason refusal(@Nullable NodeRecord node, Message.Alive alive, InetSocketAddress address) {
		return (node != null) ? refusalOfKnown(node, alive, address) : refusalOfNew(alive, address);
	}

	/** Why an alive message about a known node is rejected. */
	private @Nullable DropReason refusalOfKnown(NodeRecord node, Message.Alive alive, InetSocketAddress address) {
		if (Incarnations.isFarAhead(alive.incarnation(), node.incarnation())) {
			if (!this.context.isSelf(node.name) && node.isAt(address)) {
				ask(address);
			}
			return GossipDrop.INCARNATION_RESERVED;
		}
		if (!node.isAt(address) && !isAllowed(address)) {
			return GossipDrop.ADDRESS_NOT_ALLOWED;
		}
		return null;
	}

	/** Why an alive message about an unknown node is rejected. */
	private @Nullable DropReason refusalOfNew(Message.Alive alive, InetSocketAddress address) {
		if (alive.incarnation() == 0) {
			// no node starts with it; it would be stored as a dead node that never lived
			return GossipDrop.INCARNATION_RESERVED;
		}
		if (!isAllowed(address)) {
			return GossipDrop.ADDRESS_NOT_ALLOWED;
		}
		if (Incarnations.isReserved(alive.incarnation()) && !isIntroduced(alive)) {
			ask(address);
			return GossipDrop.INCARNATION_RESERVED;
		}
		return this.room.refusal(alive, address);
	}

	private boolean isAllowed(InetSocketAddress address) {
		return this.context.config().transport().allows(address.getAddress());
	}

	private boolean isIntroduced(Message.Alive alive) {
		return this.introduced != null && this.introduced.name().equals(alive.node())
				&& this.introduced.incarnation() == alive.incarnation();
	}

}
