package io.membership.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import io.membership.cluster.LifecycleState;
import io.membership.jobs.CoordinationEvent.QuorumChanged;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A member that has withdrawn sees no peers, but must not act as a cluster of one. */
class WithdrawnMemberTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final List<String> KEYS = IntStream.range(0, 30).mapToObj((i) -> "job-" + i).toList();

	private final Coordinations coordinations = new Coordinations(QuorumConfig.DEFAULT);

	private final SimulatedCluster cluster = SimulatedCluster.of(3).seed(1).start();

	private final SimulatedMember predecessor = this.cluster.member(3);

	@ParameterizedTest
	@ValueSource(ints = { 5, 30, 60 })
	@Verifies("jobs-no-repeat")
	void aReplacementWithTheSameNameOwnsNothingUntilItHasTheRunsOfItsPredecessor(int secondsOfOverlap) {
		this.cluster.members().forEach(this::registerJobs);
		this.cluster.advance(Duration.ofSeconds(5));
		SimulatedMember replacement = startReplacement();
		Coordination coordination = registerJobs(replacement);
		assertOwnsNothing(coordination, secondsOfOverlap - 1);
		Instant lastRun = Instant.ofEpochMilli(42);
		this.coordinations.of(this.predecessor).recordRun("daily", lastRun);
		assertOwnsNothing(coordination, 1);
		this.predecessor.stop();
		this.cluster.await("it takes over", () -> canStartAnyJob(coordination), Duration.ofSeconds(20));
		assertThat(coordination.lastRun("daily")).contains(lastRun);
		assertThat(coordination.quorum().status().answering()).isEqualTo(3);
		assertThat(quorumChanges(replacement)).containsExactly(QuorumState.PRESENT);
	}

	@Test
	@Verifies("jobs-no-repeat")
	void aMemberThatLosesItsNameLosesTheQuorumThatItHad() {
		SimulatedMember replacement = startReplacement();
		this.cluster.advance(Duration.ofMillis(100));
		// Without jobs, it does not wait for the records of its peers.
		this.coordinations.start(List.of(replacement));
		this.cluster.await("it withdraws", () -> replacement.cluster().state() == LifecycleState.NAME_LOST, MINUTE);
		assertThat(replacement.cluster().memberlist().isActive()).isFalse();
		assertOwnsNothing(this.coordinations.of(replacement), 30);
		assertThat(quorumChanges(replacement)).containsExactly(QuorumState.PRESENT, QuorumState.LOST);
	}

	private SimulatedMember startReplacement() {
		List<String> addresses = List.of(this.cluster.member(1).joinAddress());
		return this.cluster.start(this.predecessor.name(), (config) -> config
			.withMemberlist((gossip) -> gossip.withSeeds((seeds) -> seeds.withAddresses(addresses))));
	}

	private Coordination registerJobs(SimulatedMember member) {
		this.coordinations.start(List.of(member));
		KEYS.forEach(this.coordinations.of(member)::job);
		return this.coordinations.of(member);
	}

	private void assertOwnsNothing(Coordination coordination, int seconds) {
		for (int step = 1; step <= seconds * 4; step++) {
			this.cluster.advance(Duration.ofMillis(250));
			assertThat(KEYS).filteredOn(coordination.owners()::isOwner).as("keys after %d ms", step * 250).isEmpty();
			assertThat(coordination.owners().oldest()).isEmpty();
			assertThat(canStartAnyJob(coordination)).isFalse();
		}
	}

	private List<QuorumState> quorumChanges(SimulatedMember member) {
		return this.coordinations.events(member, QuorumChanged.class)
			.stream()
			.map((change) -> change.status().state())
			.toList();
	}

	private static boolean canStartAnyJob(Coordination coordination) {
		return coordination.jobs().stream().anyMatch((job) -> {
			Optional<Job.Run> run = job.tryStart();
			run.ifPresent(Job.Run::close);
			return run.isPresent();
		});
	}

}
