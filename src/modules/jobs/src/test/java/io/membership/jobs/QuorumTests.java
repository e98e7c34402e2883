package io.membership.jobs;

import java.time.Duration;
import java.util.List;

import ch.qos.logback.classic.Level;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannelConfig;
import io.membership.jobs.CoordinationEvent.QuorumChanged;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Quorums in whole clusters, in virtual time. */
class QuorumTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private Coordinations coordinations = new Coordinations(QuorumConfig.DEFAULT);

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5 })
	void onlyTheLargerPartOfASplitClusterKeepsItsQuorum(long seed) {
		require(3);
		SimulatedCluster cluster = start(5, seed);
		cluster.partition(cluster.member(1), cluster.member(2));
		cluster.await("the smaller part notices",
				() -> cluster.members()
					.subList(0, 2)
					.stream()
					.allMatch((member) -> this.coordinations.stateOf(member) == QuorumState.LOST),
				MINUTE);
		cluster.advance(MINUTE);
		for (SimulatedMember member : cluster.members().subList(2, 5)) {
			assertThat(this.coordinations.events(member, QuorumChanged.class))
				.extracting((change) -> change.status().state())
				.doesNotContain(QuorumState.LOST);
			this.coordinations.of(member).quorum().require();
		}
		assertThatExceptionOfType(NoQuorumException.class)
			.isThrownBy(this.coordinations.of(cluster.member(1)).quorum()::require)
			.withMessageContaining("2 of the required 3 members are reachable");
		cluster.heal();
		cluster.awaitAgreement(Duration.ofMinutes(5));
		cluster.advance(MINUTE);
		assertThat(cluster.members())
			.allSatisfy((member) -> assertThat(this.coordinations.stateOf(member)).isEqualTo(QuorumState.PRESENT));
	}

	@Test
	void onlyTheIsolatedMemberInAClusterOfTwentyLosesItsQuorum() {
		require(11);
		SimulatedCluster cluster = start(20, 1);
		cluster.partition(cluster.member(7));
		cluster.await("it notices", () -> this.coordinations.stateOf(cluster.member(7)) == QuorumState.LOST,
				MINUTE.multipliedBy(2));
		assertThat(cluster.members()).filteredOn((member) -> member != cluster.member(7))
			.extracting(this.coordinations::stateOf)
			.containsOnly(QuorumState.PRESENT);
	}

	@Test
	void aClusterThatShrinksOnPurposeKeepsItsQuorum() {
		SimulatedCluster cluster = start(5, 1);
		for (int number = 5; number > 1; number--) {
			cluster.member(number).stop();
			cluster.advance(MINUTE);
		}
		assertThat(this.coordinations.of(cluster.member(1)).quorum().status())
			.isEqualTo(new QuorumStatus(QuorumState.PRESENT, 1, 1));
		assertThat(this.coordinations.events(cluster.member(1), QuorumChanged.class)).hasSize(1);
	}

	@Test
	void aRollingRestartDisturbsTheQuorumOfNoOtherMember() {
		require(2);
		SimulatedCluster cluster = start(3, 1);
		for (SimulatedMember member : cluster.members()) {
			List<SimulatedMember> others = cluster.members().stream().filter((other) -> other != member).toList();
			List<List<QuorumChanged>> before = quorumChanges(others);
			member.stop();
			// The grace period would hide a shorter absence.
			cluster.advance(QuorumConfig.DEFAULT.grace().plusSeconds(2));
			member.restart();
			this.coordinations.start(List.of(member));
			cluster.await("it has a quorum", this.coordinations.of(member).quorum()::isPresent, MINUTE);
			cluster.advance(Duration.ofSeconds(1));
			assertThat(quorumChanges(others)).isEqualTo(before);
		}
	}

	@Test
	void aMemberThatWasPausedLosesItsQuorumImmediatelyAndRecovers() {
		SimulatedCluster cluster = start(3, 1);
		SimulatedMember paused = cluster.member(2);
		paused.pause(Duration.ofSeconds(30));
		cluster.advance(Duration.ofMillis(29_999));
		assertThat(this.coordinations.stateOf(paused)).isEqualTo(QuorumState.LOST);
		cluster.advance(Duration.ofSeconds(5));
		assertThat(this.coordinations.stateOf(paused)).isEqualTo(QuorumState.LOST);
		cluster.advance(MINUTE);
		assertThat(this.coordinations.stateOf(paused)).isEqualTo(QuorumState.PRESENT);
	}

	@Test
	void aMemberThatFindsNoPeersLogsOnceThatItHasNoQuorum() {
		require(2);
		try (RecordedLog log = new RecordedLog(Poller.class.getName())) {
			SimulatedCluster cluster = SimulatedCluster.of(1)
				.settings((config) -> config.withMemberlist(
						(gossip) -> gossip.withSeeds((seeds) -> seeds.withAddresses(List.of("10.9.9.9:7946")))))
				.start();
			this.coordinations.start(cluster.members());
			cluster.advance(MINUTE.minusSeconds(1));
			assertThat(log.messagesAt(Level.WARN)).isEmpty();
			cluster.advance(MINUTE.multipliedBy(5));
			assertThat(log.messagesAt(Level.WARN)).containsExactly(
					"This member has had no quorum since startup: 1 of the required 2 members are reachable");
		}
	}

	@Test
	void aMemberThatHasTheWorstLocalHealthDoesNotCountItsPeers() {
		require(11);
		SimulatedCluster cluster = start(20, 1);
		cluster.partition(cluster.member(7));
		cluster.await("it notices", () -> this.coordinations.stateOf(cluster.member(7)) == QuorumState.LOST,
				MINUTE.multipliedBy(2));
		assertThat(this.coordinations.of(cluster.member(7)).quorum().status().answering()).isGreaterThan(11);
	}

	@Test
	void aMemberThatHasLeftHasNoQuorum() {
		SimulatedCluster cluster = start(3, 1);
		cluster.await(cluster.member(1).cluster().leave());
		assertThat(this.coordinations.of(cluster.member(1)).quorum().isPresent()).isFalse();
	}

	@Test
	void aMemberKeepsWaitingForAPeerThatHasJobRecordsAndNamesIt() {
		SimulatedCluster cluster = SimulatedCluster.of(2).seed(1).start();
		Channels.of(cluster.member(2).cluster()).open(StateChannelConfig.of("owners"), new ReplicatedState() {
			@Override
			public void merge(byte[] change) {
			}

			@Override
			public byte[] snapshot() {
				throw new IllegalStateException("provoked by the test");
			}
		});
		cluster.advance(Duration.ofSeconds(5));
		try (RecordedLog log = new RecordedLog(Poller.class.getName())) {
			Coordination coordination = Coordination.of(cluster.member(1).cluster(), QuorumConfig.DEFAULT);
			coordination.job("billing");
			coordination.start();
			cluster.advance(MINUTE.plusSeconds(5));
			assertThat(log.messagesAt(Level.WARN))
				.containsExactly("This member runs no jobs yet: it is waiting for job records from ["
						+ cluster.member(2).name() + "]");
		}
	}

	private List<List<QuorumChanged>> quorumChanges(List<SimulatedMember> members) {
		return members.stream().map((member) -> this.coordinations.events(member, QuorumChanged.class)).toList();
	}

	private void require(int size) {
		this.coordinations = new Coordinations(QuorumConfig.DEFAULT.withSize(size));
	}

	private SimulatedCluster start(int members, long seed) {
		SimulatedCluster cluster = SimulatedCluster.of(members).seed(seed).start();
		this.coordinations.start(cluster.members());
		cluster.advance(Duration.ofSeconds(5));
		assertThat(cluster.members()).extracting(this.coordinations::stateOf).containsOnly(QuorumState.PRESENT);
		return cluster;
	}

}
