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
import io.membership.internal.SafeText;
import io.membership.internal.runtime.RecentMap;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StatusCodes;
import io.membership.internal.wire.WireBytes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies status changes to the member table and reports each to the application and the
 * log. Validation is up to the caller. Confined to the event loop.
 */
public final class Transitions {

	private static final Logger logger = LoggerFactory.getLogger(Transitions.class);

	private final NodeContext context;

	private final LocalAddress local;

	private final MemberTable table;

	private final Suspicions suspicions;

	private final NameClaims claims;

	private final LostMembers lost;

	private final DelegateDispatcher delegateDispatcher;

	/** Changes in the same millisecond, such as those of one state, share this time. */
	private Instant latestTime = Instant.EPOCH;

	/** Recently announced metadata and versions, which many nodes have in common. */
	private final Map<ByteBuffer, byte[]> recentBytes = new RecentMap<>(16);

	public Transitions(NodeContext context, LocalAddress local, MemberTable table, Suspicions suspicions,
			NameClaims claims, LostMembers lost, DelegateDispatcher delegateDispatcher) {
		this.context = context;
		this.local = local;
		this.table = table;
		this.suspicions = suspicions;
		this.claims = claims;
		this.lost = lost;
		this.delegateDispatcher = delegateDispatcher;
	}

	/** Adds an unknown node, which the next message must mark as alive. */
	NodeRecord insert(String name, InetSocketAddress address) {
		NodeRecord node = new NodeRecord(name, address, this.context.now(), wallClock());
		this.table.add(node);
		return node;
	}

	/**
	 * Marks a node as alive and applies the contents of its message. Reports that it
	 * joined, recovered or changed, or that it failed and joined if it has restarted.
	 */
	void alive(NodeRecord node, Message.Alive alive, InetSocketAddress address) {
		if (hasRestarted(node, alive)) {
			// not gossiped: every member draws this conclusion from the same message
			gone(node, new Message.Dead(node.incarnation(), node.name, this.context.name(), node.latestRun()));
		}
		MemberStatus before = node.status();
		node.recordRun(alive.run());
		if (node.suspicion() != null) {
			node.endSuspicion();
			this.context.metrics().increment(SuspicionOutcome.REFUTED);
		}
		Message.NodeState known = node.state();
		Message.NodeState next = stateOf(node, alive, address);
		boolean moved = !next.hasAddressOf(known);
		boolean changed = moved || !Arrays.equals(WireBytes.orEmpty(known.meta()), WireBytes.orEmpty(next.meta()))
				|| (known.vsn() != null && !Arrays.equals(known.vsn(), next.vsn()));
		if (moved) {
			node.onNameMoving(this.context.now());
		}
		if (node.dispute() != null) {
			node.dispute().onHolderAlive();
		}
		change(node, next);
		if (!before.isPresent()) {
			publish(node, before, MemberChange.JOINED);
			this.lost.returned(node.name);
			if (logger.isEnabledForLevel(this.delegateDispatcher.changeLevel())) {
				logger.atLevel(this.delegateDispatcher.changeLevel()).log("Member {} has joined", node.describe());
			}
			if (!this.local.canSendTo(address)) {
				logger.warn(
						"Member {} has an IPv6 address, but this member is bound to IPv4 and cannot send to it. Remove "
								+ "membership.bind-address to use both",
						node.describe());
			}
			return;
		}
		if (before == MemberStatus.SUSPECT) {
			publish(node, before, MemberChange.RECOVERED);
		}
		else if (!changed) {
			this.table.publish(node, before);
		}
		if (changed) {
			publish(node, node.status(), MemberChange.UPDATED);
		}
	}

	/**
	 * Only a later run is a restart. A message of an earlier run can still arrive with a
	 * higher incarnation, until the node has refuted it.
	 */
	private boolean hasRestarted(NodeRecord node, Message.Alive alive) {
		return !this.context.isSelf(node.name) && node.isPresentInEarlierRunThan(alive);
	}

	private Message.NodeState stateOf(NodeRecord node, Message.Alive alive, InetSocketAddress address) {
		byte[] vsn = alive.vsn();
		if (vsn == null || vsn.length < VersionRules.VECTOR_BYTES) {
			vsn = node.state().vsn();
		}
		return new Message.NodeState(node.name, address.getAddress().getAddress(), address.getPort(),
				shared(alive.meta()), alive.incarnation(), StatusCodes.memberlist(MemberStatus.ALIVE), shared(vsn),
				alive.extensions(), alive.run());
	}

	private byte @Nullable [] shared(byte @Nullable [] bytes) {
		return (bytes != null) ? this.recentBytes.computeIfAbsent(ByteBuffer.wrap(bytes), ByteBuffer::array) : null;
	}

	/** Records the extensions of a present node whose first message lacked them. */
	void extend(NodeRecord node, Message.Alive alive) {
		if (hasRestarted(node, alive)) {
			alive(node, alive, node.address());
			return;
		}
		node.recordRun(alive.run());
		Message.NodeState known = node.state();
		change(node, new Message.NodeState(known.name(), known.addr(), known.port(), known.meta(), known.incarnation(),
				known.state(), known.vsn(), alive.extensions(), alive.run()));
		this.table.publish(node, node.status());
	}

	/** Marks an alive node as suspect, and reports that. */
	void suspect(NodeRecord node, Message.Suspect suspect) {
		change(node, MemberStatus.SUSPECT, suspect.incarnation());
		this.suspicions.start(node, suspect.from());
		publish(node, MemberStatus.ALIVE, MemberChange.SUSPECTED);
		logger.debug("Member {} is suspected to have failed, according to {}", node.describe(),
				SafeText.of(suspect.from()));
	}

	/** Marks a node as failed, or as left if it says so itself, and reports that. */
	void gone(NodeRecord node, Message.Dead dead) {
		MemberStatus before = node.status();
		if (node.suspicion() != null) {
			node.endSuspicion();
			this.context.metrics().increment(SuspicionOutcome.OVERTAKEN);
		}
		boolean left = dead.node().equals(dead.from());
		change(node, left ? MemberStatus.LEFT : MemberStatus.FAILED, dead.incarnation());
		recordExit(node, dead);
		publish(node, before, left ? MemberChange.LEFT : MemberChange.FAILED);
		this.lost.gone(node);
		this.table.trimGone();
		this.claims.gone(node);
		logger.atLevel(this.delegateDispatcher.changeLevel())
			.log("Member {} {}", node.describe(), left ? "has left" : DefaultMember.describeFailure(node.member()));
	}

	/**
	 * Confirms an earlier failure, without a second event.
	 * @return whether the message was the first confirmation
	 */
	boolean confirm(NodeRecord node, Message.Dead dead) {
		boolean first = recordExit(node, dead);
		if (first) {
			this.delegateDispatcher.confirmed(this.table.publish(node, node.status()));
		}
		return first;
	}

	private boolean recordExit(NodeRecord node, Message.Dead dead) {
		Message.NodeState known = node.state();
		boolean applies = node.hasExitIn(dead) && node.status() == MemberStatus.FAILED && !known.exited();
		if (applies) {
			change(node, known.withExit(dead.exited()));
		}
		return applies;
	}

	/** Evicts a node to make room, and reports it as failed. */
	public void evict(NodeRecord node) {
		MemberStatus before = node.status();
		node.endSuspicion();
		change(node, MemberStatus.FAILED, node.incarnation());
		publish(node, before, MemberChange.FAILED);
		this.table.remove(node);
	}

	private void change(NodeRecord node, MemberStatus status, long incarnation) {
		change(node, node.state().with(StatusCodes.memberlist(status), incarnation));
	}

	private void change(NodeRecord node, Message.NodeState state) {
		this.table.change(node, state, wallClock());
	}

	private Instant wallClock() {
		Instant now = this.context.runtime().wallClock();
		if (now.toEpochMilli() != this.latestTime.toEpochMilli()) {
			this.latestTime = now;
		}
		return this.latestTime;
	}

	private void publish(NodeRecord node, MemberStatus before, MemberChange type) {
		Member member = this.table.publish(node, before);
		this.delegateDispatcher.event(type, member);
	}

}
