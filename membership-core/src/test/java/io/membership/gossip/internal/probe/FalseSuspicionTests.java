package io.membership.gossip.internal.probe;

import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

import io.membership.MemberChange;
import io.membership.gossip.MemberlistEvent;
import io.membership.gossip.Memberlists;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.MemberlistMetrics.SuspicionOutcome;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Members that run are not accused: in quiet times, while one member is paused again and
 * again, while the network between two halves comes and goes. The build runs a small
 * part; {@code -Dmembership.detector.pauses=10000} and
 * {@code -Dmembership.detector.hours=1000000} run as many pauses and node-hours.
 */
class FalseSuspicionTests {

	private static final int PAUSES = Integer.getInteger("membership.detector.pauses", 150);

	private static final int HOURS = Integer.getInteger("membership.detector.hours", 60);

	/** A new cluster from time to time, so that seeds vary and memory does not grow. */
	private static final int PAUSES_OF_ONE_CLUSTER = 50;

	private static final int HOURS_OF_ONE_CLUSTER = 40;

	@Test
	@Tag("ci")
	void anObserverThatIsPausedRepeatedlyAccusesNoOtherMember() {
		for (int done = 0; done < PAUSES; done += PAUSES_OF_ONE_CLUSTER) {
			SimulatedCluster cluster = Memberlists.cluster(7000 + done);
			List<SimulatedMember> members = cluster.form(6);
			SimulatedMember observer = members.get(done / PAUSES_OF_ONE_CLUSTER % 6);
			RandomGenerator random = cluster.simulation().random("pauses");
			for (int pause = 0; pause < Math.min(PAUSES_OF_ONE_CLUSTER, PAUSES - done); pause++) {
				Duration length = Duration.ofMillis(random.nextLong(1000, 60_000));
				observer.pause(length);
				cluster.advance(length.plusMillis(random.nextLong(100, 20_000)));
			}
			cluster.await("all agree after the pauses", cluster::agreed, Duration.ofSeconds(30));
			assertThat(InternalMemberlist.of(observer.memberlist()).metrics().count(Counter.STALLS)).isPositive();
			for (SimulatedMember member : members) {
				assertThat(member.memberEvents())
					.as("events of %s, seed %s", member.name(), cluster.simulation().seed())
					.filteredOn((event) -> !event.member().name().equals(observer.name()))
					.extracting(MemberlistEvent::type)
					.doesNotContain(MemberChange.SUSPECTED, MemberChange.FAILED);
			}
		}
	}

	@Test
	@Tag("slow")
	void withoutAFaultNoMemberIsEverSuspected() {
		int size = 20;
		IntStream.range(0, HOURS).parallel().filter((done) -> done % HOURS_OF_ONE_CLUSTER == 0).forEach((done) -> {
			SimulatedCluster cluster = Memberlists.cluster(8000 + done);
			List<SimulatedMember> members = cluster.form(size);
			cluster.advance(Duration.ofMinutes(60L * Math.min(HOURS_OF_ONE_CLUSTER, HOURS - done) / size));
			assertThat(members).as("seed %s", cluster.simulation().seed())
				.allSatisfy((member) -> assertThat(
						InternalMemberlist.of(member.memberlist()).metrics().suspicions(SuspicionOutcome.STARTED))
					.isZero());
		});
	}

	/** Members, and the seconds for which the halves are apart and together. */
	@ParameterizedTest
	@CsvSource({ "6, 4, 4", "10, 4, 4", "6, 3, 2", "10, 2, 2" })
	@Tag("slow")
	void aPartitionShorterThanTheSuspicionTimeoutLosesNoMember(int size, int apart, int together) {
		for (int seed = 1; seed <= 10; seed++) {
			SimulatedCluster cluster = Memberlists.cluster(seed);
			List<SimulatedMember> members = cluster.form(size);
			for (int time = 0; time < 90; time += apart + together) {
				cluster.partition(List.of(members.subList(0, size / 2), members.subList(size / 2, size)));
				cluster.advance(Duration.ofSeconds(apart));
				cluster.heal();
				cluster.advance(Duration.ofSeconds(together));
			}
			cluster.await("all agree at the end", cluster::agreed, Duration.ofSeconds(20));
			for (SimulatedMember member : members) {
				assertThat(member.memberEvents()).as("events of %s, seed %s", member.name(), seed)
					.extracting(MemberlistEvent::type)
					.doesNotContain(MemberChange.FAILED);
			}
		}
	}

	@Test
	@Tag("ci")
	void halfOfTheMembersPausedSimultaneouslyAccuseNoneOfTheOthers() {
		SimulatedCluster cluster = Memberlists.cluster(63);
		List<SimulatedMember> members = cluster.form(16);
		for (int round = 0; round < 10; round++) {
			members.subList(0, 8).forEach((member) -> member.pause(Duration.ofSeconds(10)));
			cluster.advance(Duration.ofSeconds(10));
			cluster.await("all agree again", cluster::agreed, Duration.ofSeconds(20));
		}
		for (SimulatedMember member : members) {
			assertThat(member.memberEvents())
				.filteredOn((event) -> members.subList(8, 16)
					.stream()
					.anyMatch((other) -> other.name().equals(event.member().name())))
				.extracting(MemberlistEvent::type)
				.doesNotContain(MemberChange.FAILED);
		}
	}

}
