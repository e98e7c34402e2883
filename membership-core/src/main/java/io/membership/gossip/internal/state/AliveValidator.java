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
 * Validates alive messages: the address must be allowed, and the incarnation must be one
 * that the node can still exceed. Contacts the node itself when in doubt. Confined to the
 * event loop.
 */
public final class AliveValidator {

	private static final long VERIFICATION_RETRY_NANOS = 1_000_000_000L;

	private final NodeContext context;

	private final MemberCapacity capacity;

	private final MemberTable table;

	private final PushPullRequests pushPull;

	/** The latest unknown node that reported its own incarnation. */
	private Message.@Nullable NodeState trustedPeerSelfReport;

	private boolean verificationPostponed;

	public AliveValidator(NodeContext context, MemberTable table, MemberCapacity capacity, PushPullRequests pushPull) {
		this.context = context;
		this.table = table;
		this.capacity = capacity;
		this.pushPull = pushPull;
	}

	/**
	 * Records the state that a node reported about itself when contacted. The node is
	 * authoritative for its incarnation, so the alive message that must follow is
	 * accepted even if a third party's would not be.
	 */
	public void trustPeersOwnIncarnation(Message.NodeState node) {
		NodeRecord known = this.table.get(node.name());
		if (known == null) {
			this.trustedPeerSelfReport = node;
		}
		else if (Incarnations.isImplausibleJump(node.incarnation(), known.incarnation())
				|| (Incarnations.isReserved(known.incarnation()) && !Incarnations.isReserved(node.incarnation()))) {
			// Move to just below the reported incarnation, so that the entry that is
			// merged next is neither stale nor an implausible jump.
			known.setIncarnation(Math.max(0, node.incarnation() - 1));
		}
	}

	/**
	 * Handles a ping from an unknown node, or from a departed one at a new address: this
	 * member has missed its arrival and requests its state.
	 */
	void onPingFromUnlistedNode(String name, InetSocketAddress address) {
		if (!MessageChecks.isNameTooLong(name) && isAddressAllowed(address)) {
			this.pushPull.exchangeStateWith(address);
		}
	}

	/**
	 * Contacts the node at an address to verify a doubtful third-party report. No
	 * exchange starts during a merge or right after another, and the report may not be
	 * repeated, so one verification at a time is postponed.
	 */
	void verifyByPushPull(InetSocketAddress address) {
		if (!this.pushPull.exchangeStateWith(address) && !this.verificationPostponed) {
			this.verificationPostponed = true;
			this.context.runtime().schedule(VERIFICATION_RETRY_NANOS, () -> {
				this.verificationPostponed = false;
				verifyByPushPull(address);
			});
		}
	}

	/** Returns why an alive message is rejected, or {@code null} if it is accepted. */
	@Nullable DropReason findDropReason(@Nullable NodeRecord node, Message.Alive alive, InetSocketAddress address) {
		return (node != null) ? findDropReasonForKnownNode(node, alive, address) : admitNewNodeOrRefuse(alive, address);
	}

	private @Nullable DropReason findDropReasonForKnownNode(NodeRecord node, Message.Alive alive,
			InetSocketAddress address) {
		if (Incarnations.isImplausibleJump(alive.incarnation(), node.incarnation())) {
			if (!this.context.isSelf(node.name) && node.isAt(address)) {
				verifyByPushPull(address);
			}
			return GossipDrop.INCARNATION_RESERVED;
		}
		if (!node.isAt(address) && !isAddressAllowed(address)) {
			return GossipDrop.ADDRESS_NOT_ALLOWED;
		}
		return null;
	}

	/**
	 * Makes room for an unknown node, which can evict others, or returns why it is
	 * rejected.
	 */
	private @Nullable DropReason admitNewNodeOrRefuse(Message.Alive alive, InetSocketAddress address) {
		if (alive.incarnation() == 0) {
			// Incarnations start at 1. A new record counts as failed at incarnation 0, so
			// this message would add a failed node that was never alive.
			return GossipDrop.INCARNATION_RESERVED;
		}
		if (!isAddressAllowed(address)) {
			return GossipDrop.ADDRESS_NOT_ALLOWED;
		}
		// The node would reject a forged jump to a reserved incarnation instead of
		// refuting it, so such an incarnation counts only if the node itself reports it.
		if (Incarnations.isReserved(alive.incarnation()) && !matchesPeerSelfReport(alive)) {
			verifyByPushPull(address);
			return GossipDrop.INCARNATION_RESERVED;
		}
		return this.capacity.makeRoomOrRefuse(alive);
	}

	private boolean isAddressAllowed(InetSocketAddress address) {
		return this.context.config().transport().allows(address.getAddress());
	}

	private boolean matchesPeerSelfReport(Message.Alive alive) {
		return this.trustedPeerSelfReport != null && this.trustedPeerSelfReport.name().equals(alive.node())
				&& this.trustedPeerSelfReport.incarnation() == alive.incarnation();
	}

}
