package io.membership.remedies;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.membership.MemberChange;
import io.membership.remedies.RemedyEvent.Kind;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.membership.remedies.RemediationCluster.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Faults that many members share: starved hosts, slow disks, packet loss and a partition,
 * all at once. A naive remedy restarts nearly every member, and so makes an outage of
 * them.
 */
@Tag("slow")
class RestartStormTests {

	private static final int MEMBERS = 12;

	private static final Duration TENTH = Duration.ofMillis(100);

	/** Restarts each member that any other takes for failed. */
	@ParameterizedTest
	@ValueSource(longs = { 1, 2 })
	void aNaiveRemedyRestartsNearlyEveryMember(long seed) {
		SimulatedCluster cluster = SimulatedCluster.of(MEMBERS).seed(seed).start();
		Set<SimulatedMember> restarted = new HashSet<>();
		storm(cluster, () -> {
			for (SimulatedMember member : cluster.members()) {
				boolean accused = cluster.members()
					.stream()
					.anyMatch(
							(other) -> other != member && other.changesOf(member.name()).contains(MemberChange.FAILED));
				if (accused && restarted.add(member)) {
					member.crash();
					member.restart();
				}
			}
		});
		assertThat(restarted).hasSizeGreaterThanOrEqualTo(MEMBERS * 3 / 4);
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void ourRemediesStopAtTheirLimits(long seed) {
		RemediationCluster cluster = new RemediationCluster(MEMBERS, seed, RemedyConfig.DEFAULT.withDryRun(false),
				"restart");
		cluster.effect = (step, member) -> {
			member.crash();
			cluster.restart(member);
			return CompletableFuture.completedFuture(null);
		};
		storm(cluster.world, () -> {
		});
		assertThat(cluster.steps).isEmpty();
		assertThat(cluster.events(Kind.HELD_BACK)).isNotEmpty();
		cluster.world.awaitAgreement(Duration.ofMinutes(10));
		cluster.world.advance(MINUTE.multipliedBy(15));
		assertThat(cluster.steps).isEmpty();
	}

	/** Ten minutes of faults. */
	private static void storm(SimulatedCluster cluster, Runnable everySecond) {
		List<SimulatedMember> members = cluster.members();
		cluster.loss(0.25);
		members.subList(3, 8).forEach((starved) -> starved.faults().throttle(TENTH, Duration.ofSeconds(1)));
		for (int second = 0; second < 600; second++) {
			if (second % 200 == 0) {
				// the switches fail one after the other
				int first = second / 200 % 2 * 6;
				cluster.partition(List.of(members.subList(first, first + 5)));
			}
			if (second % 10 == 0) {
				// whatever waits for its disk
				members.get(second / 10 % MEMBERS).faults().stickBlocking(Duration.ofSeconds(8));
			}
			cluster.advance(Duration.ofSeconds(1));
			everySecond.run();
		}
		members.subList(3, 8).forEach((starved) -> starved.faults().throttle(TENTH, TENTH));
		cluster.heal();
	}

}
