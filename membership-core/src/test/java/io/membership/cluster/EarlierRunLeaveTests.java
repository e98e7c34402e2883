package io.membership.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A leave in a push/pull applies to the run that left, and not to a later one. */
class EarlierRunLeaveTests {

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5 })
	void aRestartedMemberIsNotReportedAsLeftWhenAWitnessOfItsLeaveReturns(long seed) {
		assertRestartIsNotReportedAsLeft(seed, 0);
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5 })
	void anEarlierRunsLeaveAtTheSameAddressIsIgnoredDespiteAHigherIncarnation(long seed) {
		assertRestartIsNotReportedAsLeft(seed, 5);
	}

	private static void assertRestartIsNotReportedAsLeft(long seed, int tagChanges) {
		SimulatedCluster world = SimulatedCluster.of(3).seed(seed).start();
		SimulatedMember observer = world.members().get(0);
		SimulatedMember leaver = world.members().get(1);
		for (int i = 0; i < tagChanges; i++) {
			leaver.setTags(Map.of("version", Integer.toString(i)));
			world.advance(Duration.ofSeconds(1));
		}
		leaver.stop();
		world.advance(Duration.ofSeconds(5));
		world.partition(world.members().get(2));
		observer.crash();
		world.advance(Duration.ofSeconds(60));
		observer.clearEvents();
		observer.start();
		world.await(leaver.start().join(observer));
		world.advance(Duration.ofSeconds(10));
		world.heal();
		world.advance(Duration.ofSeconds(90));
		assertThat(observer.changesOf(leaver.name())).contains(MemberChange.JOINED).doesNotContain(MemberChange.LEFT);
		assertThat(world.members()).allSatisfy((member) -> assertThat(member.alive()).hasSize(3));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void theLeaveOfAnUnseenRunIsLearnedEvenIfTheClockWasSetBack(boolean setBack) {
		SimulatedCluster world = SimulatedCluster.of(0).seed(1).start();
		// a run ID is the start time, so the order of the starts stands in for the clock
		SimulatedMember lower = world.start("leaver");
		world.advance(Duration.ofSeconds(1));
		SimulatedMember higher = world.start("leaver");
		SimulatedMember leaver = setBack ? higher : lower;
		SimulatedMember successor = setBack ? lower : higher;
		SimulatedMember observer = world.start("observer");
		SimulatedMember witness = world.start("witness");
		ClusterScenario.formAndSettle(world, List.of(observer, leaver, witness));
		world.partition(observer);
		observer.faults().pause();
		leaver.stop();
		world.await(successor.join(witness));
		world.advance(Duration.ofSeconds(2));
		successor.stop();
		world.advance(Duration.ofSeconds(60));
		witness.clearEvents();
		world.heal();
		observer.faults().resume();
		world.awaitAsserted(() -> assertThat(observer.statusOf(leaver.name())).isEqualTo(MemberStatus.LEFT),
				Duration.ofSeconds(30));
		assertThat(witness.changesOf(leaver.name())).isEmpty();
	}

}
