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
 * Pings lost members every few seconds, and exchanges states with those that answer, so
 * that a partition ends for the members soon after it ends in the network. The
 * {@link Reconnector} tries them much more rarely, but for as long as this member runs,
 * and by TCP.
 * <p>
 * All members that see each other send about {@link #PINGS} pings a round together,
 * however many there are and however many they have lost. That is enough, because a
 * single exchange unites two parts of a cluster. When the first ones return, each member
 * also tells a few that it still misses that it considers them dead, since gossip may
 * have missed it; those that are alive object. Confined to the event loop.
 */
public final class ReconnectProbe {

	/** How many pings the members of one part of the cluster send in a round. */
	static final int PINGS = 3;

	private static final long INTERVAL_NANOS = 5_000_000_000L;

	/** How many members are told that they are still missed. */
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

	/** Starts the rounds, unless the member must not look for others by itself. */
	public void start() {
		if (this.context.config().seeds().retry().enabled()) {
			this.lost.onReturn(this::othersMayReturn);
			scheduleNext();
		}
	}

	private void scheduleNext() {
		long wait = INTERVAL_NANOS / 2 + this.context.runtime().random().nextLong(INTERVAL_NANOS);
		this.context.stalls().after(wait, this::round);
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
			this.context.stalls().after(wait, this::tellTheMissed);
		}
	}

	private void tellTheMissed() {
		this.returning = false;
		if (this.joins.isClosed()) {
			return;
		}
		for (LostMembers.Lost member : this.lost.next(MISSED)) {
			NodeRecord node = this.table.get(member.name());
			if (node != null && !node.status().isPresent()) {
				this.stateRepair.tellTheDead(node);
			}
		}
	}

}
