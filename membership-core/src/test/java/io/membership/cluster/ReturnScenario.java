package io.membership.cluster;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Random;

import io.membership.MemberStatus;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One member of a small cluster leaves, crashes or is forced to leave. It returns after a
 * while, at its old address or another one. All others are told of that once, agree soon,
 * and later see it crash as a failure.
 */
final class ReturnScenario {

	private enum Departure {

		LEFT, CRASH, CRASH_AND_FORCED_LEAVE, FORCED_LEAVE_IN_PARTITION

	}

	private static final List<Integer> SECONDS_AWAY = List.of(0, 1, 5, 15, 40);

	private static final String NAME = "member-2";

	private final long seed;

	private final Departure departure;

	private final Duration away;

	private final boolean moves;

	private final Duration pushPull;

	private final int members;

	ReturnScenario(long seed) {
		Random random = new Random(seed * 7919);
		this.seed = seed;
		this.departure = Departure.values()[random.nextInt(Departure.values().length)];
		this.away = Duration.ofSeconds(SECONDS_AWAY.get(random.nextInt(SECONDS_AWAY.size())))
			.plusMillis(random.nextInt(1000));
		this.moves = random.nextBoolean();
		this.pushPull = Duration.ofSeconds(random.nextBoolean() ? 1 : 30);
		this.members = 3 + random.nextInt(4);
	}

	void play() {
		SimulatedCluster cluster = SimulatedCluster.of(this.members)
			.seed(this.seed)
			.settings((config) -> config
				.withMemberlist((gossip) -> gossip.withPushPull((exchange) -> exchange.withInterval(this.pushPull))))
			.start();
		cluster.advance(Duration.ofSeconds(5));
		SimulatedMember old = cluster.member(NAME);
		List<SimulatedMember> others = cluster.members().stream().filter((member) -> member != old).toList();
		others.forEach(SimulatedMember::clearEvents);
		SimulatedMember present = old;
		if (this.departure == Departure.FORCED_LEAVE_IN_PARTITION) {
			cluster.partition(old);
			others.get(0).cluster().forceLeave(NAME, false);
			cluster.advance(this.away);
			cluster.heal();
		}
		else {
			depart(cluster, old, others.get(0));
			present = comeBack(cluster, old);
		}
		InetSocketAddress address = present.address();
		cluster.await("all see the member at its address",
				() -> others.stream()
					.allMatch((other) -> other.view(NAME)
						.filter((seen) -> seen.status() == MemberStatus.ALIVE && seen.address().equals(address))
						.isPresent()),
				Duration.ofSeconds(60));
		cluster.advance(Duration.ofSeconds(90));
		for (SimulatedMember other : others) {
			assertThat(other.statusOf(NAME)).as("%s\n%s", other, cluster.timeline()).isEqualTo(MemberStatus.ALIVE);
			assertThat(told(other)).as("%s\n%s", other, cluster.timeline())
				.matches("(UPDATED )*((FAILED )?(LEFT )?JOINED )?");
			other.clearEvents();
		}
		present.crash();
		cluster.advance(Duration.ofSeconds(45));
		for (SimulatedMember other : others) {
			assertThat(told(other)).as("%s\n%s", other, cluster.timeline()).isEqualTo("FAILED ");
		}
	}

	private void depart(SimulatedCluster cluster, SimulatedMember member, SimulatedMember other) {
		if (this.departure == Departure.LEFT) {
			member.stop();
		}
		else {
			member.crash();
		}
		if (this.departure == Departure.CRASH_AND_FORCED_LEAVE) {
			cluster.await(other.cluster().forceLeave(NAME, false));
		}
		cluster.advance(this.away);
	}

	private SimulatedMember comeBack(SimulatedCluster cluster, SimulatedMember old) {
		if (!this.moves) {
			old.restart();
			return old;
		}
		SimulatedMember moved = cluster.start(NAME);
		cluster.await(moved.join(cluster.member(1)));
		return moved;
	}

	private static String told(SimulatedMember other) {
		StringBuilder text = new StringBuilder();
		other.changesOf(NAME).forEach((type) -> text.append(type).append(' '));
		return text.toString();
	}

	@Override
	public String toString() {
		return "Seed " + this.seed + ": " + this.departure + " for " + this.away + (this.moves ? ", moves" : "") + ", "
				+ this.members + " members, push/pull " + this.pushPull;
	}

}
