package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Member;
import io.membership.gossip.internal.DefaultMember;
import io.membership.gossip.internal.MemberlistMetrics.SuspicionOutcome;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.context.NodeContext;
import io.membership.gossip.internal.delegate.DelegateDispatcher;
import io.membership.gossip.internal.rules.VersionRules;
import io.membership.gossip.internal.table.LostMembers;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.internal.spi.LruMap;
import io.membership.internal.spi.SafeText;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StatusCodes;
import io.membership.internal.wire.WireBytes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies status changes to the member table and reports them to the application.
 * Validation is up to the caller. Confined to the event loop.
 */
public final class Transitions {

	private static final Logger logger = LoggerFactory.getLogger(Transitions.class);

	private final NodeContext context;

	private final LocalAddress localAddress;

	private final MemberTable table;

	private final Suspicions suspicions;

	private final NameClaims claims;

	private final LostMembers lostMembers;

	private final DelegateDispatcher delegateDispatcher;

	/**
	 * Changes in the same millisecond, such as those of one push/pull, share this
	 * instance to save memory.
	 */
	private Instant cachedWallClock = Instant.EPOCH;

	/** Recently announced metadata and versions, which many nodes have in common. */
	private final Map<ByteBuffer, byte[]> internedBytes = new LruMap<>(16);

	public Transitions(NodeContext context, LocalAddress localAddress, MemberTable table, Suspicions suspicions,
			NameClaims claims, LostMembers lostMembers, DelegateDispatcher delegateDispatcher) {
		this.context = context;
		this.localAddress = localAddress;
		this.table = table;
		this.suspicions = suspicions;
		this.claims = claims;
		this.lostMembers = lostMembers;
		this.delegateDispatcher = delegateDispatcher;
	}

	/** Adds an unknown node, which the next message must mark as alive. */
	NodeRecord insertNode(String name, InetSocketAddress address) {
		NodeRecord node = new NodeRecord(name, address, this.context.now(), wallClock());
		this.table.add(node);
		return node;
	}

	/**
	 * Marks a node as alive and applies the contents of its message. Reports that it
	 * joined, recovered or changed, or that it failed and joined if it has restarted.
	 */
	void markAlive(NodeRecord node, Message.Alive alive, InetSocketAddress address) {
		if (hasRestarted(node, alive)) {
			// The node restarted before its exit was noticed, so report the end of the
			// earlier run first. This failure is not gossiped, because peers that track
			// run IDs infer it from the same alive message.
			markFailedOrLeft(node,
					new Message.Dead(node.incarnation(), node.name, this.context.name(), node.latestRunId()));
		}
		MemberStatus before = node.status();
		node.recordRunId(alive.run());
		if (node.suspicion() != null) {
			if (node.suspicion().wasLogged()) {
				logger.info("Member {} has recovered and is no longer suspected", node.describe());
			}
			node.endSuspicion();
			this.context.metrics().increment(SuspicionOutcome.REFUTED);
		}
		Message.NodeState known = node.state();
		Message.NodeState next = stateOf(node, alive, address);
		boolean moved = !next.hasAddressOf(known);
		boolean changed = moved || !Arrays.equals(WireBytes.orEmpty(known.meta()), WireBytes.orEmpty(next.meta()))
				|| (known.vsn() != null && !Arrays.equals(known.vsn(), next.vsn()));
		if (moved) {
			node.recordFormerHolder(this.context.now());
		}
		if (node.dispute() != null) {
			node.dispute().onHolderAlive();
		}
		changeState(node, next);
		if (!before.isPresent()) {
			publishChange(node, before, MemberChange.JOINED);
			this.lostMembers.onMemberReturned(node.name);
			if (!this.delegateDispatcher.isJoiningLargeCluster()
					&& logger.isEnabledForLevel(this.delegateDispatcher.memberChangeLogLevel())) {
				logger.atLevel(this.delegateDispatcher.memberChangeLogLevel())
					.log("Member {} has joined", node.describe());
			}
			if (!this.localAddress.canSendTo(address)) {
				logger.warn(
						"Member {} has an IPv6 address, but this member is bound to IPv4 and cannot send to it. Remove "
								+ "membership.bind-address to use both",
						node.describe());
			}
			return;
		}
		if (before == MemberStatus.SUSPECT) {
			publishChange(node, before, MemberChange.RECOVERED);
		}
		else if (!changed) {
			this.table.publish(node, before);
		}
		if (changed) {
			publishChange(node, node.status(), MemberChange.UPDATED);
		}
	}

	/**
	 * Only a run ID above the highest one seen since the node last joined counts as a
	 * restart. A delayed message from an earlier run can have a higher incarnation and be
	 * accepted. If any change of run counted, that message and its refutation would each
	 * report a false restart.
	 */
	private boolean hasRestarted(NodeRecord node, Message.Alive alive) {
		return !this.context.isSelf(node.name) && node.isPresentInEarlierRunThan(alive);
	}

	private Message.NodeState stateOf(NodeRecord node, Message.Alive alive, InetSocketAddress address) {
		byte[] vsn = alive.vsn();
		if (vsn == null || vsn.length < VersionRules.VERSION_VECTOR_BYTES) {
			vsn = node.state().vsn();
		}
		return new Message.NodeState(node.name, address.getAddress().getAddress(), address.getPort(),
				internBytes(alive.meta()), alive.incarnation(), StatusCodes.toMemberlistCode(MemberStatus.ALIVE),
				internBytes(vsn), alive.extensions(), alive.run());
	}

	private byte @Nullable [] internBytes(byte @Nullable [] bytes) {
		return (bytes != null) ? this.internedBytes.computeIfAbsent(ByteBuffer.wrap(bytes), ByteBuffer::array) : null;
	}

	/** Records the extensions of a present node whose first message lacked them. */
	void recordCapabilitiesAndRunId(NodeRecord node, Message.Alive alive) {
		if (hasRestarted(node, alive)) {
			markAlive(node, alive, node.address());
			return;
		}
		node.recordRunId(alive.run());
		Message.NodeState known = node.state();
		changeState(node, new Message.NodeState(known.name(), known.addr(), known.port(), known.meta(),
				known.incarnation(), known.state(), known.vsn(), alive.extensions(), alive.run()));
		this.table.publish(node, node.status());
	}

	/** Marks an alive node as suspect, and reports that. */
	void markSuspect(NodeRecord node, Message.Suspect suspect) {
		changeState(node, MemberStatus.SUSPECT, suspect.incarnation());
		this.suspicions.start(node, suspect.from());
		publishChange(node, MemberStatus.ALIVE, MemberChange.SUSPECTED);
		logger.debug("Member {} is suspected to have failed, according to {}", node.describe(),
				SafeText.of(suspect.from()));
	}

	/** Marks a node as failed, or as left if it says so itself, and reports that. */
	void markFailedOrLeft(NodeRecord node, Message.Dead dead) {
		MemberStatus before = node.status();
		if (node.suspicion() != null) {
			node.endSuspicion();
			this.context.metrics().increment(SuspicionOutcome.OVERTAKEN);
		}
		boolean left = dead.node().equals(dead.from());
		changeState(node, left ? MemberStatus.LEFT : MemberStatus.FAILED, dead.incarnation());
		recordExit(node, dead);
		publishChange(node, before, left ? MemberChange.LEFT : MemberChange.FAILED);
		this.lostMembers.onMemberGone(node);
		this.table.trimGone();
		this.claims.scheduleGrantIfGone(node);
		logger.atLevel(this.delegateDispatcher.memberChangeLogLevel())
			.log("Member {} {}", node.describe(), left ? "has left" : DefaultMember.describeFailure(node.member()));
	}

	/**
	 * Confirms an earlier failure, without a second event.
	 * @return whether the message was the first confirmation
	 */
	boolean confirmExit(NodeRecord node, Message.Dead dead) {
		boolean first = recordExit(node, dead);
		if (first) {
			this.delegateDispatcher.reportConfirmedFailure(this.table.publish(node, node.status()));
		}
		return first;
	}

	private boolean recordExit(NodeRecord node, Message.Dead dead) {
		Message.NodeState known = node.state();
		boolean applies = node.isExitConfirmedBy(dead) && node.status() == MemberStatus.FAILED && !known.exited();
		if (applies) {
			changeState(node, known.withExit(dead.exited()));
		}
		return applies;
	}

	/**
	 * Evicts a node to make room, and reports it as reaped, because it may be healthy.
	 */
	public void evict(NodeRecord node) {
		MemberStatus before = node.status();
		node.endSuspicion();
		changeState(node, MemberStatus.FAILED, node.incarnation());
		publishChange(node, before, MemberChange.REAPED);
		this.table.remove(node);
	}

	private void changeState(NodeRecord node, MemberStatus status, long incarnation) {
		changeState(node, node.state().withState(StatusCodes.toMemberlistCode(status), incarnation));
	}

	private void changeState(NodeRecord node, Message.NodeState state) {
		this.table.changeState(node, state, wallClock());
	}

	private Instant wallClock() {
		Instant now = this.context.runtime().wallClock();
		if (now.toEpochMilli() != this.cachedWallClock.toEpochMilli()) {
			this.cachedWallClock = now;
		}
		return this.cachedWallClock;
	}

	private void publishChange(NodeRecord node, MemberStatus before, MemberChange type) {
		Member member = this.table.publish(node, before);
		this.delegateDispatcher.publishMemberEvent(type, member);
	}

}
