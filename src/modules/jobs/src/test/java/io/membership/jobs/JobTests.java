package io.membership.jobs;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import ch.qos.logback.classic.Level;
import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.channel.Channels;
import io.membership.channel.StateChannelConfig;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Jobs of instances that never return under their names. */
class JobTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Duration STEP = Duration.ofMillis(250);

	private static final List<String> KEYS = IntStream.range(0, 12).mapToObj((i) -> "job-" + i).toList();

	private Coordinations coordinations = new Coordinations(QuorumConfig.DEFAULT);

	private SimulatedCluster cluster = SimulatedCluster.of(0).start();

	@Test
	void aSingleInstanceRunsItsJobsImmediately() {
		start(1, 1);
		assertThat(allRunOnce(this.cluster.members())).isTrue();
	}

	@Test
	void aSingleInstanceWhoseSeedsLeadOnlyToItselfRunsItsJobs() {
		register(this.cluster.start("alone", (config) -> config
			.withMemberlist((gossip) -> gossip.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.1:7946"))))));
		assertThat(this.cluster.member(1).joinAddress()).isEqualTo("10.0.0.1:7946");
		awaitOwners(this.cluster.members(), 15);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void theSurvivorOfTwoTakesOverWithinSecondsOfAKill(int killed) {
		start(2, 1);
		this.cluster.member(killed).crash();
		awaitOwners(this.cluster.running(), 5);
	}

	@Test
	void aMemberThatRestartsWhileItsOnlyPeerIsDownRunsTheJobsAfterTheGracePeriod() {
		List<String> seeds = List.of("10.0.0.1:7946", "10.0.0.2:7946");
		SimulatedMember a = add("a", seeds);
		SimulatedMember b = add("b", seeds);
		awaitOwners(this.cluster.members(), 15);
		b.stop();
		a.stop();
		a.start();
		register(a);
		this.cluster.advance(Duration.ofSeconds(9));
		assertThat(KEYS).allSatisfy((key) -> assertThat(runners(key)).isEmpty());
		awaitOwners(List.of(a), 2);
	}

	@Test
	@Verifies("jobs-no-repeat")
	void newcomersThatFindOnlyEachOtherRunNoJobsUntilTheyHaveFoundTheCluster() {
		start(1, 1);
		List<String> seeds = List.of("10.0.0.1:7946", "10.0.0.2:7946", "10.0.0.3:7946");
		this.cluster.partition(add("a", seeds), add("b", seeds));
		watch(8);
		assertThat(this.cluster.member("a").alive()).contains("b");
		this.cluster.heal();
		watch(10);
		assertThat(KEYS).flatMap(this::runners).containsAll(this.cluster.members());
	}

	@Test
	@Verifies("jobs-no-repeat")
	void aMemberThatItsSeedRefusesRunsNoJobsAndOwnsNoKeys() {
		start(1, 1);
		List<String> seeds = List.of(this.cluster.member(1).joinAddress());
		SimulatedMember refused = this.cluster.start("refused", (config) -> config
			.withMemberlist((gossip) -> gossip.withLabel("other").withSeeds((join) -> join.withAddresses(seeds))));
		register(refused);
		watch(90);
		assertThat(this.coordinations.of(refused).owners().owner("key")).isEmpty();
	}

	/** A simulated member with a snapshot has a grace period even without seeds. */
	@Test
	@Verifies("jobs-no-repeat")
	void aRestartedSeedWithoutSeedsRepeatsNoJob(@TempDir Path folder) {
		start(1, 1);
		SimulatedMember seed = this.cluster.member(1);
		add("other");
		watch(5);
		seed.stop();
		watch(120);
		SimulatedMember restarted = this.cluster
			.create("restarted", seed.address(),
					(config) -> config.withSnapshot((snapshot) -> snapshot.withPath(folder.resolve("snapshot"))))
			.start();
		register(restarted);
		watch(20);
		assertThat(KEYS).flatMap(this::runners).contains(restarted);
	}

	@Test
	void aNewMemberOwnsKeysWithoutWaitingForItsNextPoll() {
		start(1, 1);
		SimulatedMember added = add("new", List.of(this.cluster.member(1).joinAddress()));
		this.cluster.advance(Coordination.POLL_INTERVAL.dividedBy(2));
		assertThat(this.coordinations.of(added).owners().owner("key")).isPresent();
	}

	@Test
	void theLogOfAPausedMemberMentionsNoQuorumIfNoneIsSet() {
		start(2, 1);
		try (RecordedLog log = new RecordedLog(Poller.class.getName())) {
			this.cluster.member(1).pause(Duration.ofSeconds(6));
			this.cluster.advance(MINUTE);
			assertThat(log.messagesAt(Level.WARN)).singleElement()
				.asString()
				.contains("paused")
				.doesNotContain("quorum");
			assertThat(log.messagesAt(Level.INFO)).singleElement().asString().doesNotContain("quorum");
		}
	}

	@Test
	void theGreenInstancesTakeOverWhenTheBlueHostsArePoweredOff() {
		start(3, 1);
		List<SimulatedMember> blue = List.copyOf(this.cluster.members());
		IntStream.range(0, 3).forEach((i) -> add("green-" + i));
		watch(60);
		blue.forEach(this::loseHost);
		awaitOwners(this.cluster.running(), 45);
	}

	@Test
	@Verifies("jobs-no-repeat")
	void aRollingUpdateAndScalingNeverRunAJobTwice() {
		start(3, 1);
		for (int i = 0; i < 6; i++) {
			add("new-" + i);
			watch(5);
			if (i < 3) {
				this.cluster.running().get(0).stop();
			}
			awaitOwners(this.cluster.running(), 3);
		}
		while (this.cluster.running().size() > 1) {
			this.cluster.running().get(0).stop();
			awaitOwners(this.cluster.running(), 3);
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	@Verifies({ "jobs-failover", "kubernetes-node-loss" })
	void theSurvivorOfTwoTakesOverWhenTheHostOfTheOtherDies(int lost) {
		start(2, 1);
		loseHost(this.cluster.member(lost));
		awaitOwners(this.cluster.running(), 20);
	}

	@ParameterizedTest
	@CsvSource({ "-3600, 0", "3600, 0", "3600, 3", "-5, 3", "-3600, 12" })
	void settingTheClockDoesNotChangeTheGracePeriodOfAFailure(int stepSeconds, int afterSeconds) {
		start(2, 1);
		SimulatedMember survivor = this.cluster.member(1);
		loseHost(this.cluster.member(2));
		awaitFailure(survivor, this.cluster.member(2));
		for (int second = 0; second < 40; second++) {
			if (second == afterSeconds) {
				survivor.faults().stepWallClock(Duration.ofSeconds(stepSeconds));
			}
			// The grace period of ten seconds begins at the next poll.
			if (second != 10) {
				assertThat(allRunOnce(List.of(survivor))).as("after %d s", second).isEqualTo(second > 10);
			}
			this.cluster.advance(Duration.ofSeconds(1));
		}
	}

	@Test
	void eachFailureOfAMemberHasAGracePeriodEvenBeforeAPollHasSeenIt() {
		start(2, 1);
		SimulatedMember survivor = this.cluster.member(1);
		for (int failure = 0; failure < 2; failure++) {
			this.cluster.member(2).pause(Duration.ofSeconds(30));
			awaitFailure(survivor, this.cluster.member(2));
			survivor.faults().stepWallClock(Duration.ofHours(1));
			assertThat(allRunOnce(List.of(survivor))).isFalse();
			this.cluster.advance(Duration.ofSeconds(11));
			assertThat(allRunOnce(List.of(survivor))).isTrue();
			this.cluster.advance(MINUTE);
		}
	}

	@ParameterizedTest
	@CsvSource({ "2, 1", "2, 2", "6, 1" })
	@Tag("ci")
	void aMemberWithAWrongAddressRunsNoJobsAndTheOthersRunEachOnce(int peers, int quorum) {
		this.coordinations = new Coordinations(QuorumConfig.DEFAULT.withSize(quorum));
		start(peers, quorum);
		List<SimulatedMember> reachable = List.copyOf(this.cluster.members());
		InetAddress nowhere = new InetSocketAddress("203.0.113.9", 0).getAddress();
		register(
				this.cluster.start("x",
						(config) -> config.withMemberlist((gossip) -> gossip
							.withNetwork((network) -> network.withAdvertiseAddress(nowhere))
							.withSeeds((seeds) -> seeds.withAddresses(List.of(reachable.get(0).joinAddress()))))));
		watch(30);
		for (int second = 0; second < 400; second++) {
			assertThat(allRunOnce(reachable)).as("after %d s", second).isTrue();
			this.cluster.advance(Duration.ofSeconds(1));
		}
	}

	@Test
	@Tag("ci")
	void aMemberKeepsItsJobsAndItsQuorumIfOnlyUdpIsBlocked() {
		this.coordinations = new Coordinations(QuorumConfig.DEFAULT.withSize(7));
		start(12, 1);
		this.cluster.simulation().network().conditions(LinkConditions.GOOD.withPacketsBlocked());
		for (int second = 0; second < 200; second++) {
			this.cluster.advance(Duration.ofSeconds(1));
			assertThat(this.cluster.members()).map(this.coordinations::stateOf).containsOnly(QuorumState.PRESENT);
		}
		assertThat(allRunOnce(this.cluster.members())).isTrue();
	}

	/** As behind a TCP proxy, which hides the exit from the exit watch. */
	@Test
	void theSurvivorOfTwoTakesOverAfterAnExitThatIsNotConfirmed() {
		this.cluster = SimulatedCluster.of(2)
			.settings((config) -> config
				.withMemberlist((gossip) -> gossip.withProbe((probe) -> probe.withExitWatch(false))))
			.start();
		this.cluster.members().forEach(this::register);
		awaitOwners(this.cluster.members(), 5);
		SimulatedMember older = this.cluster.member(1);
		older.crash();
		awaitOwners(this.cluster.running(), 20);
		assertThat(this.cluster.member(2).cluster().member(older.name()).orElseThrow().failureConfirmed()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	@Tag("ci")
	void aMajorityPreventsDoubleRunsWhenOneMemberIsCutOffAfterAnother(long seed) {
		this.coordinations = new Coordinations(QuorumConfig.DEFAULT.withSize(2));
		start(3, seed);
		this.cluster.partition(this.cluster.member(1));
		watch(90);
		this.cluster.heal();
		this.cluster.partition(this.cluster.member(2));
		watch(180);
		assertThat(allRunOnce(List.of(this.cluster.member(1), this.cluster.member(3)))).isTrue();
	}

	@ParameterizedTest
	@ValueSource(longs = 1)
	@Verifies("jobs-no-repeat")
	void theOnlySeedIsFoundBeforeItRunsJobsHoweverLongItWasDown(long seed) {
		this.cluster = SimulatedCluster.of(0).seed(seed).start();
		List.of("a", "b", "c").forEach((name) -> add(name, List.of("10.0.0.1:7946")));
		awaitOwners(this.cluster.members(), 15);
		SimulatedMember a = this.cluster.member("a");
		a.stop();
		this.cluster.advance(MINUTE.multipliedBy(15));
		a.start();
		register(a);
		watch(60);
		assertThat(KEYS).anySatisfy((key) -> assertThat(runners(key)).containsExactly(a));
	}

	@ParameterizedTest
	@ValueSource(longs = { 2, 3, 4, 5 })
	@Tag("ci")
	void theOnlySeedIsAlsoFoundWithOtherTimings(long seed) {
		theOnlySeedIsFoundBeforeItRunsJobsHoweverLongItWasDown(seed);
	}

	@ParameterizedTest
	@CsvSource({ "2, 1", "3, 1", "4, 2" })
	@Verifies("jobs-failover")
	void eachSideOfAPartitionRunsEveryJobUntilItHeals(int size, int cut) {
		start(size, size);
		List<SimulatedMember> first = this.cluster.members().subList(0, cut);
		List<SimulatedMember> second = this.cluster.members().subList(cut, size);
		this.cluster.partition(List.of(first, second));
		this.cluster.advance(MINUTE.multipliedBy(5));
		assertThat(KEYS).allSatisfy((key) -> assertThat(runners(key))
			.satisfiesExactly((one) -> assertThat(one).isIn(first), (other) -> assertThat(other).isIn(second)));
		this.cluster.heal();
		this.cluster.awaitAgreement(MINUTE.multipliedBy(5));
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(allRunOnce(this.cluster.members())).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "12, 1", "13, 6" })
	@Tag("ci")
	void eachSideOfALargerClusterRunsEveryJob(int size, int cut) {
		eachSideOfAPartitionRunsEveryJobUntilItHeals(size, cut);
	}

	@ParameterizedTest
	@CsvSource({ "2, 20", "3, 8", "3, 20", "3, 90", "5, 8" })
	@Tag("ci")
	void hostsThatAreLostAndReplacedOneAfterAnotherStopNoJob(int size, int seconds) {
		start(size, seconds);
		for (int round = 0; round < 3 * size; round++) {
			// the oldest member outlives all others
			loseHost(this.cluster.running().get(1));
			add("new-" + round);
			this.cluster.advance(Duration.ofSeconds(seconds));
		}
		awaitOwners(this.cluster.running(), 30);

	}

	@ParameterizedTest
	@CsvSource({ "3, 1, false", "5, 2, false", "5, 3, true", "12, 1, false", "13, 6, false" })
	@Tag("ci")
	@Verifies("jobs-majority")
	void withAMajorityOnlyOneSideOfAPartitionRunsJobs(int size, int oldest, boolean oldestWin) {
		this.coordinations = new Coordinations(QuorumConfig.DEFAULT.withSize(size / 2 + 1));
		start(size, size);
		List<SimulatedMember> first = this.cluster.members().subList(0, oldest);
		List<SimulatedMember> second = this.cluster.members().subList(oldest, size);
		this.cluster.partition(List.of(first, second));
		awaitOwners(oldestWin ? first : second, 60);
		this.cluster.advance(MINUTE.multipliedBy(3));
		assertThat(allRunOnce(oldestWin ? first : second)).isTrue();
		this.cluster.heal();
		this.cluster.awaitAgreement(MINUTE.multipliedBy(5));
		this.cluster.advance(MINUTE);
		assertThat(allRunOnce(this.cluster.members())).isTrue();
	}

	@Test
	void aMemberWithoutAQuorumOwnsNothingInTheViewOfTheOthers() {
		start(2, 1);
		SimulatedMember strict = this.cluster.start("strict");
		this.cluster.await(strict.join(this.cluster.member(1)));
		Coordination coordination = Coordination.of(strict.cluster(), QuorumConfig.DEFAULT.withSize(4));
		KEYS.forEach(coordination::job);
		coordination.start();
		this.cluster.advance(Duration.ofSeconds(5));
		Coordination other = this.coordinations.of(this.cluster.member(1));
		assertThat(KEYS).allSatisfy((key) -> {
			assertThat(other.job(key).owner().orElseThrow().name()).isNotEqualTo("strict");
			assertThat(other.owners().owner(key).orElseThrow().name()).isNotEqualTo("strict");
		});
	}

	@Test
	void allMembersNameTheOneThatStillRunsAJobAsItsOwnerAfterAScaleOut() {
		start(1, 1);
		SimulatedMember first = this.cluster.member(1);
		KEYS.forEach((key) -> assertThat(job(first, key).tryStart()).isPresent());
		add("new");
		this.cluster.advance(Duration.ofSeconds(5));
		for (SimulatedMember observer : List.of(this.cluster.member("new"), first)) {
			assertThat(KEYS).map((key) -> job(observer, key).owner().orElseThrow().name())
				.as("owners according to %s", observer.name())
				.containsOnly(first.name());
		}
		assertThat(KEYS).as("jobs that wait to be handed over").anyMatch((key) -> runners(key).isEmpty());
	}

	@Test
	@Verifies("jobs-shutdown")
	void aJobStaysWithALeavingMemberUntilItsRunHasEnded() {
		start(3, 1);
		SimulatedMember owner = runners("job-1").get(0);
		Job.Run run = job(owner, "job-1").tryStart().orElseThrow();
		this.cluster.await(owner.cluster().announceLeave());
		IntStream.range(0, 4).forEach((i) -> add("new-" + i));
		this.cluster.advance(MINUTE);
		assertThat(run.isValid()).isTrue();
		assertThat(runners("job-1")).isEmpty();
		assertThat(job(this.cluster.member("new-0"), "job-1").owner().map(ClusterMember::name)).contains(owner.name());
		run.close();
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(runners("job-1")).hasSize(1).doesNotContain(owner);
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	@Tag("ci")
	void aRunOnTheSmallerSideIsInvalidBeforeTheLargerSideStartsTheJob(long seed) {
		this.coordinations = new Coordinations(QuorumConfig.DEFAULT.withSize(3));
		start(5, seed);
		SimulatedMember owner = runners("job-1").get(0);
		Job.Run run = job(owner, "job-1").tryStart().orElseThrow();
		this.cluster.partition(owner);
		this.cluster.awaitAsserted(() -> assertThat(runners("job-1")).anyMatch((member) -> member != owner), MINUTE);
		assertThat(run.isValid()).isFalse();
		this.cluster.heal();
		this.cluster.advance(MINUTE.multipliedBy(2));
		assertThat(this.coordinations.stateOf(owner)).isEqualTo(QuorumState.PRESENT);
		assertThat(run.isValid()).isFalse();
	}

	@ParameterizedTest
	@CsvSource({ "1, true", "2, false" })
	@Verifies("jobs-pause")
	void aPauseEndsARunOnlyIfAQuorumIsSet(int size, boolean continues) {
		this.coordinations = new Coordinations(QuorumConfig.DEFAULT.withSize(size));
		start(3, 1);
		SimulatedMember owner = runners("job-1").get(0);
		Job.Run run = job(owner, "job-1").tryStart().orElseThrow();
		owner.pause(Duration.ofMillis(6001));
		this.cluster.advance(Duration.ofSeconds(6));
		assertThat(run.isValid()).as("before the next poll").isEqualTo(continues);
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(this.coordinations.stateOf(owner)).isEqualTo(QuorumState.LOST);
		assertThat(run.isValid()).isEqualTo(continues);
		this.cluster.advance(MINUTE);
		assertThat(run.isValid()).isEqualTo(continues);
		owner.stop();
		this.cluster.advance(MINUTE);
		assertThat(run.isValid()).isFalse();
	}

	@Test
	@Verifies("jobs-covered-triggers")
	void theTimeOfTheLastRunOutlivesTheMembersThatKnewIt() {
		start(2, 1);
		Instant scheduled = Instant.ofEpochMilli(this.cluster.member(1).cluster().runId());
		this.coordinations.of(this.cluster.member(1)).recordRun("task", scheduled);
		this.coordinations.of(this.cluster.member(2)).recordRun("task", scheduled.minusSeconds(1));
		for (String name : List.of("a", "b")) {
			add(name);
			this.cluster.advance(Duration.ofSeconds(5));
			this.cluster.running().get(0).stop();
		}
		assertThat(this.coordinations.of(this.cluster.member("b")).lastRun("task")).contains(scheduled);
	}

	@Test
	@Tag("ci")
	@Verifies("jobs-candidates")
	void aNewMemberRunsNoJobUntilItHasFetchedTheLastRuns() {
		start(2, 1);
		Instant scheduled = Instant.ofEpochMilli(1);
		this.coordinations.of(this.cluster.member(1)).recordRun("task", scheduled);
		// too many for a packet
		IntStream.range(0, 500)
			.forEach((i) -> this.coordinations.of(this.cluster.member(1)).recordRun("task-" + i, scheduled));
		this.cluster.advance(Duration.ofSeconds(5));
		SimulatedMember added = this.cluster.start("new");
		this.cluster.await(added.join(this.cluster.member(1)));
		this.cluster.simulation().network().conditions(LinkConditions.GOOD.withStreamsBlocked());
		register(added);
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(this.coordinations.of(added).lastRun("task")).isEmpty();
		assertThat(KEYS).flatMap(this::runners).doesNotContain(added);
		this.cluster.simulation().network().conditions(LinkConditions.GOOD);
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(this.coordinations.of(added).lastRun("task")).contains(scheduled);
		assertThat(KEYS).flatMap(this::runners).contains(added);
	}

	@Test
	@Verifies("jobs-candidates")
	void aMemberDoesNotOwnAJobThatOnlyOthersHave() {
		start(1, 1);
		SimulatedMember other = this.cluster.start("other");
		this.cluster.await(other.join(this.cluster.member(1)));
		this.coordinations.start(List.of(other));
		Job own = job(other, "own");
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(own.tryStart()).isPresent();
		assertThat(KEYS).allSatisfy((key) -> assertThat(job(this.cluster.member(1), key).tryStart()).isPresent());
	}

	@Test
	@Verifies("jobs-grace")
	void aPausedOwnerRunsNoJobUntilTheGracePeriodHasPassed() {
		start(2, 1);
		SimulatedMember owner = runners("job-1").get(0);
		owner.pause(MINUTE);
		// the application's threads can resume before the event loop
		this.cluster.advance(MINUTE.minusMillis(1));
		for (int second = 0; second <= QuorumConfig.DEFAULT.grace().toSeconds(); second++) {
			assertThat(job(owner, "job-1").tryStart()).as("after %d s", second).isEmpty();
			this.cluster.advance(Duration.ofSeconds(1));
		}
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(runners("job-1")).containsExactly(owner);
	}

	@Test
	@Tag("ci")
	void aReapedMemberAndANewOneGetJobsAndAFullTableOfLastRuns() {
		this.cluster = SimulatedCluster.of(2)
			.settings((config) -> config.withMembers((members) -> members.withReconnectTimeout(MINUTE)))
			.start();
		this.cluster.members().forEach(this::register);
		awaitOwners(this.cluster.members(), 5);
		SimulatedMember old = this.cluster.member(1);
		SimulatedMember reaped = this.cluster.member(2);
		loseHost(reaped);
		this.cluster.advance(MINUTE.multipliedBy(15));
		assertThat(old.view(reaped.name())).isEmpty();
		IntStream.rangeClosed(0, LastRuns.CAPACITY)
			.forEach((i) -> this.coordinations.of(old).recordRun("task-" + i, Instant.ofEpochMilli(i)));

		this.cluster.simulation().network().silent(reaped.address(), false);
		reaped.restart();
		register(reaped);
		add("new");
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(allRunOnce(this.cluster.members())).isTrue();
		assertThat(KEYS).flatMap(this::runners).containsAll(this.cluster.members());
		assertThat(this.cluster.members()).map(this.coordinations::of).allSatisfy((coordination) -> {
			assertThat(coordination.lastRun("task-0")).isEmpty();
			assertThat(coordination.lastRun("task-1")).contains(Instant.ofEpochMilli(1));
		});
	}

	@Test
	@Tag("ci")
	void theOnlyMemberWithJobsRunsThemHoweverLongItTakesToAskAllPeers() {
		this.cluster = SimulatedCluster.of(20).seed(1).start();
		for (SimulatedMember peer : this.cluster.members()) {
			Channels.of(peer.cluster())
				.open(StateChannelConfig.of("other"), new MemberReports(peer.cluster(), new LastRuns()));
		}
		this.cluster.advance(Duration.ofSeconds(5));
		this.cluster.simulation().network().latency(Duration.ofMillis(250), Duration.ofMillis(250));
		Job job = job(add("batch", List.of(this.cluster.member(1).joinAddress())), KEYS.get(0));
		this.cluster.awaitAsserted(() -> assertThat(job.tryStart()).isPresent(), Duration.ofSeconds(30));
	}

	@Test
	void theLeastRecentOfTooManyTasksIsDropped() {
		LastRuns runs = new LastRuns();
		IntStream.rangeClosed(0, LastRuns.CAPACITY).forEach((task) -> runs.record(task, task));
		assertThat(runs.all()).hasSize(LastRuns.CAPACITY).doesNotContainKey(0L);
	}

	@Test
	void aMalformedReportIsRejectedWithItsReason() {
		start(1, 1);
		MemberReports reports = new MemberReports(this.cluster.member(1).cluster(), new LastRuns());
		assertThatIllegalArgumentException().isThrownBy(() -> reports.merge(new byte[] { 1, 0, 5, 'a' }))
			.withMessageContaining("truncated");
	}

	private void start(int members, long seed) {
		this.cluster = SimulatedCluster.of(members).seed(seed).start();
		this.cluster.members().forEach(this::register);
		this.cluster.advance(Duration.ofMillis((members > 1) ? 5000 : 1));
		assertThat(allRunOnce(this.cluster.members())).isTrue();
	}

	private void add(String name) {
		add(name, List.of(this.cluster.running().get(0).joinAddress()));
	}

	private SimulatedMember add(String name, List<String> addresses) {
		SimulatedMember member = this.cluster.start(name, (config) -> config
			.withMemberlist((gossip) -> gossip.withSeeds((seeds) -> seeds.withAddresses(addresses))));
		register(member);
		return member;
	}

	private void register(SimulatedMember member) {
		this.coordinations.start(List.of(member));
		KEYS.forEach(this.coordinations.of(member)::job);
	}

	private void loseHost(SimulatedMember member) {
		this.cluster.simulation().network().silent(member.address(), true);
		member.crash();
	}

	/** Returns within a millisecond of the failure, and so before the next poll. */
	private void awaitFailure(SimulatedMember observer, SimulatedMember lost) {
		for (int step = 0; step < 30_000 && observer.statusOf(lost.name()) != MemberStatus.FAILED; step++) {
			this.cluster.advance(Duration.ofMillis(1));
		}
		assertThat(observer.statusOf(lost.name())).isEqualTo(MemberStatus.FAILED);
	}

	/** Fails if two members can start the same job in the meantime. */
	private void awaitOwners(List<SimulatedMember> expected, int seconds) {
		for (int step = 0; step < seconds * 4 && !allRunOnce(expected); step++) {
			this.cluster.advance(STEP);
			assertThat(KEYS).allSatisfy((key) -> assertThat(runners(key)).hasSizeLessThan(2));
		}
		assertThat(allRunOnce(expected)).as("each job has an owner after %d s", seconds).isTrue();
	}

	/** Fails if two members can start the same job during this time. */
	private void watch(int seconds) {
		for (int step = 0; step < seconds * 4; step++) {
			this.cluster.advance(STEP);
			assertThat(KEYS).allSatisfy((key) -> assertThat(runners(key)).hasSizeLessThan(2));
		}
	}

	private boolean allRunOnce(List<SimulatedMember> expected) {
		return KEYS.stream().map(this::runners).allMatch((all) -> all.size() == 1 && expected.containsAll(all));
	}

	private List<SimulatedMember> runners(String key) {
		return this.cluster.running().stream().filter((member) -> {
			Optional<Job.Run> run = job(member, key).tryStart();
			run.ifPresent(Job.Run::close);
			return run.isPresent();
		}).toList();
	}

	private Job job(SimulatedMember member, String key) {
		return this.coordinations.of(member).job(key);
	}

}
