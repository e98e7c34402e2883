package io.membership.gossip.internal.sync;

import java.util.LinkedHashMap;
import java.util.Set;

import io.membership.gossip.internal.send.Pinger;
import io.membership.gossip.internal.send.StateRepair;
import io.membership.gossip.internal.table.LostMembers;
import io.membership.gossip.internal.table.MemberTable;
import io.membership.gossip.internal.table.NodeContext;
import io.membership.gossip.internal.table.NodeRecord;
import io.membership.gossip.internal.table.OpenJoins;

/**
 * Pings lost members every few seconds and exchanges state with those that respond, so
 * that the cluster merges soon after a partition heals. The {@link Reconnector} retries
 * much less often, but indefinitely and over TCP.
 * <p>
 * Each side of a partition sends about {@link #PINGS} pings per round in total,
 * regardless of its size and of how many members it has lost. That is enough, because a
 * single exchange merges two sides. When the first members return, each member also
 * notifies a few that are still missing that it considers them dead, in case it missed
 * their gossip; those that are alive refute. Confined to the event loop.
 */
public final class ReconnectProbe {

	/** How many pings the members of one part of the cluster send in a round. */
	static final int PINGS = 3;

	private static final long INTERVAL_NANOS = 5_000_000_000L;

	/** Number of missing members that are notified after a merge. */
	private static final int MISSED = 8;

	/** Time for gossip to bring back all members that return together. */
	private static final long TOGETHER_NANOS = 2_000_000_000L;

	private final NodeContext context;

	private final MemberTable table;

	private final OpenJoins joins;

	private final LostMembers lost;

	private final Pinger pinger;

	private final Joiner joiner;

	private final StateRepair stateRepair;

	private boolean returning;

	public ReconnectProbe(NodeContext context, MemberTable table, OpenJoins joins, LostMembers lost, Pinger pinger,
			Joiner joiner, StateRepair stateRepair) {
		this.context = context;
		this.table = table;
		this.joins = joins;
		this.lost = lost;
		this.pinger = pinger;
		this.joiner = joiner;
		this.stateRepair = stateRepair;
	}

	/** Starts the rounds, unless retries are disabled. */
	public void start() {
		if (this.context.config().seeds().retry().enabled()) {
			this.lost.onReturn(this::othersMayReturn);
			scheduleNext();
		}
	}

	private void scheduleNext() {
		long wait = INTERVAL_NANOS / 2 + this.context.runtime().random().nextLong(INTERVAL_NANOS);
		this.context.pauses().after(wait, this::round);
	}

	private void round() {
		if (this.joins.isClosed()) {
			return;
		}
		double share = (double) PINGS / this.table.clusterSize();
		int count = (int) share + ((this.context.runtime().random().nextDouble() < share - (int) share) ? 1 : 0);
		this.lost.next(count).forEach(this::ping);
		scheduleNext();
	}

	private void ping(LostMembers.Lost member) {
		// any node may answer at an address that this member joins through: after a
		// deployment, all seeds can have new names
		String name = (this.joiner.lastAttempt(member.address()) != null) ? "" : member.name();
		this.pinger.ping(name, member.address(), (roundTrip) -> answered(member), (noAnswer) -> {
		});
	}

	private void answered(LostMembers.Lost member) {
		// meanwhile gossip may have brought it back
		if (this.lost.isLost(member.name()) && !this.joins.isClosed()) {
			this.joiner.exchangeAll(Set.of(member.address()), new LinkedHashMap<>(), (attempt) -> {
			});
		}
	}

	private void othersMayReturn() {
		if (!this.returning) {
			this.returning = true;
			long wait = TOGETHER_NANOS + this.context.runtime().random().nextLong(TOGETHER_NANOS);
			this.context.pauses().after(wait, this::notifyMissing);
		}
	}

	private void notifyMissing() {
		this.returning = false;
		if (this.joins.isClosed()) {
			return;
		}
		for (LostMembers.Lost member : this.lost.next(MISSED)) {
			NodeRecord node = this.table.get(member.name());
			if (node != null && !node.status().isPresent()) {
				this.stateRepair.notifyGoneNode(node);
			}
		}
	}

}
