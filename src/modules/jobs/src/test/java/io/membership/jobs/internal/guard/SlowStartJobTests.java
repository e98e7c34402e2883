package io.membership.jobs.internal.guard;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.membership.jobs.Coordination;
import io.membership.jobs.Job;
import io.membership.jobs.OnOwner;
import io.membership.jobs.QuorumConfig;
import io.membership.jobs.internal.JobsRuntime;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Jobs while an instance has joined, but has not started its scheduler. In virtual time.
 */
class SlowStartJobTests {

	private static final List<String> KEYS = List.of("billing", "cleanup", "export", "import");

	private static final Duration STEP = Duration.ofMillis(50);

	private final SimulatedCluster cluster = SimulatedCluster.of(0).seed(1).start();

	private final List<Instance> instances = new ArrayList<>();

	@AfterEach
	void close() {
		this.instances.forEach((instance) -> instance.guard.destroy());
	}

	@Test
	@Verifies("jobs-slow-start")
	void jobsStayWithTheHealthyInstanceUntilTheNewOneSchedulesThem() {
		Instance healthy = startHealthy();
		Instance slow = new Instance(join("slow", healthy));
		assertRunsAllJobs(healthy, Duration.ofMinutes(5));
		slow.startScheduling();
		assertThatSomeJobsMoveTo(slow);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Verifies("jobs-slow-start")
	void aStartThatFailsStopsNoJob(boolean hostIsLost) {
		Instance healthy = startHealthy();
		Instance failing = new Instance(join("slow", healthy));
		assertRunsAllJobs(healthy, Duration.ofSeconds(5));
		if (hostIsLost) {
			this.cluster.partition(failing.member);
		}
		else {
			failing.member.cluster().leave();
		}
		assertRunsAllJobs(healthy, Duration.ofMinutes(1));
	}

	@Test
	void aLoneInstanceRunsItsJobsAsSoonAsItSchedulesThem() {
		Instance alone = new Instance(this.cluster.start("alone"));
		this.cluster.advance(Duration.ofMillis(15_500));
		alone.startScheduling();
		assertThat(alone.startableJobs()).isEqualTo(KEYS);
	}

	/** As in a test, whose other members join once the application is running. */
	@Test
	void aLoneInstanceKeepsRunningItsJobsWhenAMemberWithoutJobsJoins() {
		Instance alone = new Instance(this.cluster.start("alone"));
		this.cluster.advance(Duration.ofMillis(100));
		alone.startScheduling();
		join("other", alone);
		assertRunsAllJobs(alone, Duration.ofSeconds(5));
	}

	/** As in a test whose application starts slowly. */
	@ParameterizedTest
	@ValueSource(ints = { 1200, 2100, 3500 })
	void aLoneInstanceRunsItsJobsImmediatelyIfOnlyMembersWithoutJobsHaveJoined(int millisOfStartup) {
		Instance first = new Instance(this.cluster.start("alone"));
		join("other", first);
		this.cluster.advance(Duration.ofMillis(millisOfStartup));
		first.startScheduling();
		assertThat(first.startableJobs()).isEqualTo(KEYS);
		assertRunsAllJobs(first, Duration.ofSeconds(5));
	}

	@ParameterizedTest
	@ValueSource(doubles = { 0, 0.3 })
	void aSeedThatStartsSlowlyNeverStartsTheSameJobAsTheInstanceThatJoinedIt(double loss) {
		Instance seed = new Instance(this.cluster.start("slow"));
		Instance other = new Instance(join("healthy", seed));
		other.startScheduling();
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(other.startableJobs()).isEqualTo(KEYS);
		this.cluster.loss(loss);
		seed.startScheduling();
		assertThat(seed.startableJobs()).isEmpty();
		assertThatSomeJobsMoveTo(seed);
	}

	/** The other instance knows nothing of the seed's jobs until the report arrives. */
	@ParameterizedTest
	@ValueSource(ints = { 0, 300, 900 })
	void aLoneInstanceAndANewOneWithTheSameJobsNeverStartTheSameJob(int millisOfPacketLoss) {
		Instance seed = new Instance(this.cluster.start("healthy"));
		this.cluster.advance(Duration.ofMillis(100));
		seed.startScheduling();
		Instance other = new Instance(join("slow", seed));
		other.startScheduling();
		this.cluster.advance(Duration.ofMillis(850));
		this.cluster.loss(1);
		this.cluster.simulation().after(Duration.ofMillis(millisOfPacketLoss), () -> this.cluster.loss(0));
		assertThatSomeJobsMoveTo(other);
	}

	@Test
	void aLoneInstanceWaitsForThePreviousOwnerIfThatOneHasJoined() {
		Instance owner = startHealthy();
		Instance alone = new Instance(this.cluster.start("slow"));
		this.cluster.advance(Duration.ofMillis(100));
		this.cluster.await(owner.member.join(alone.member));
		this.cluster.advance(Duration.ofMillis(800));
		alone.startScheduling();
		this.cluster.simulation().network().latency(Duration.ofMillis(200), Duration.ofMillis(200));
		assertThatSomeJobsMoveTo(alone);
	}

	@Test
	void twoLoneInstancesThatMeetWhileStartingNeverStartTheSameJob() {
		Instance one = new Instance(this.cluster.start("healthy"));
		Instance other = new Instance(this.cluster.start("slow"));
		this.cluster.advance(Duration.ofSeconds(2));
		this.cluster.await(other.member.join(one.member));
		this.cluster.advance(Duration.ofMillis(500));
		one.startScheduling();
		other.startScheduling();
		assertThat(startableJobs()).doesNotHaveDuplicates();
		assertThatSomeJobsMoveTo(other);
	}

	@Test
	void aRestartedSeedThatIsFoundWhileItStartsWaitsForThePreviousOwner() {
		Instance owner = startHealthy();
		// too many for a packet
		for (int i = 0; i < 500; i++) {
			owner.coordination.recordRun("task-" + i, Instant.EPOCH);
		}
		SimulatedMember third = join("third", owner);
		Instance seed = new Instance(this.cluster.start("slow"));
		this.cluster.advance(Duration.ofSeconds(5));
		this.cluster.await(third.join(seed.member));
		this.cluster.advance(Duration.ofMillis(1500));
		seed.startScheduling();
		assertThat(seed.startableJobs()).isEmpty();
		assertThatSomeJobsMoveTo(seed);
	}

	@Test
	void aMemberThatCannotFetchTheLatestRunsTakesNoJob() {
		Instance healthy = startHealthy();
		// too many for a packet
		for (int i = 0; i < 500; i++) {
			healthy.coordination.recordRun("task-" + i, Instant.EPOCH);
		}
		this.cluster.advance(Duration.ofSeconds(5));
		SimulatedMember member = join("slow", healthy);
		this.cluster.simulation().network().conditions(LinkConditions.GOOD.withStreamsBlocked());
		Instance slow = new Instance(member);
		assertRunsAllJobs(healthy, Duration.ofSeconds(3));
		slow.startScheduling();
		assertRunsAllJobs(healthy, Duration.ofSeconds(15));
		assertThat(slow.coordination.lastRun("task-0")).isEmpty();
	}

	@Test
	void aMemberThatUsedOwnersWhileStartingWaitsUntilTheOldOwnerHasGivenItsJobsUp() {
		Instance healthy = startHealthy();
		Instance slow = new Instance(join("slow", healthy));
		slow.coordination.owners().owner("device");
		this.cluster.simulation().network().latency(Duration.ofMillis(200), Duration.ofMillis(200));
		assertRunsAllJobs(healthy, Duration.ofSeconds(15));
		slow.startScheduling();
		assertThatSomeJobsMoveTo(slow);
	}

	/**
	 * The report of the old owner's last run may be lost just as the announcement was.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 1100, 1300, 1500, 1700, 1900 })
	void aDelayedAnnouncementLeavesTheOldOwnerTimeToReportItsLastRun(int millisOfPacketLoss) {
		Instance healthy = startHealthy();
		Instance slow = new Instance(join("slow", healthy));
		this.cluster.advance(Duration.ofSeconds(5));
		slow.startScheduling();
		this.cluster.loss(1);
		this.cluster.advance(Duration.ofMillis(millisOfPacketLoss));
		this.cluster.loss(0);
		this.cluster.await("the old owner gives up", () -> !healthy.startableJobs().equals(KEYS),
				Duration.ofSeconds(5));
		this.cluster.advance(Duration.ofMillis(700));
		assertThat(slow.startableJobs()).isEmpty();
		assertThatSomeJobsMoveTo(slow);
	}

	@Test
	void theLatestRunOutlivesAnInstanceThatStopsWhileItsReplacementIsStarting() {
		Instance healthy = startHealthy();
		Instant lastRun = Instant.ofEpochMilli(42);
		healthy.coordination.recordRun("billing/", lastRun);
		Instance slow = new Instance(join("slow", healthy));
		this.cluster.advance(Duration.ofSeconds(5));
		healthy.member.stop();
		this.cluster.advance(Duration.ofSeconds(5));
		slow.startScheduling();
		assertThat(slow.startableJobs()).isEqualTo(KEYS);
		assertThat(slow.coordination.lastRun("billing/")).contains(lastRun);
	}

	@ParameterizedTest
	@ValueSource(ints = { 100, 900, 1100, 5000 })
	void anInstanceThatResumesNeverStartsTheSameJobAsTheOneThatTookOver(int millisOfPause) {
		Instance healthy = startHealthy();
		Instance paused = new Instance(join("slow", healthy));
		paused.startScheduling();
		this.cluster.advance(Duration.ofSeconds(5));
		paused.guard.stop();
		this.cluster.advance(Duration.ofMillis(millisOfPause));
		assertThat(paused.startableJobs()).isEmpty();
		this.cluster.simulation().network().latency(Duration.ofMillis(100), Duration.ofMillis(100));
		paused.guard.start();
		assertThatSomeJobsMoveTo(paused);
	}

	@Test
	void aJobStaysWithAPausedInstanceUntilItsRunHasEnded() {
		Instance paused = startHealthy();
		Job.Run run = paused.coordination.job("billing").tryStart().orElseThrow();
		Instance other = new Instance(join("slow", paused));
		other.startScheduling();
		paused.guard.stop();
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(other.startableJobs()).containsExactly("cleanup", "export", "import");
		run.close();
		this.cluster.advance(Duration.ofSeconds(2));
		assertRunsAllJobs(other, Duration.ofSeconds(5));
	}

	private Instance startHealthy() {
		Instance healthy = new Instance(this.cluster.start("healthy"));
		healthy.startScheduling();
		this.cluster.advance(Duration.ofSeconds(5));
		return healthy;
	}

	private SimulatedMember join(String name, Instance seed) {
		SimulatedMember member = this.cluster.start(name);
		this.cluster.await(member.join(seed.member));
		return member;
	}

	private void assertRunsAllJobs(Instance expected, Duration time) {
		for (long step = 0; step < time.dividedBy(STEP); step++) {
			this.cluster.advance(STEP);
			assertThat(expected.startableJobs()).as("jobs after %s", STEP.multipliedBy(step)).isEqualTo(KEYS);
			assertThat(startableJobs()).isEqualTo(KEYS);
		}
	}

	private void assertThatSomeJobsMoveTo(Instance newcomer) {
		for (long step = 0; step < Duration.ofSeconds(3).dividedBy(STEP); step++) {
			this.cluster.advance(STEP);
			assertThat(startableJobs()).doesNotHaveDuplicates();
		}
		assertThat(startableJobs()).containsExactlyInAnyOrderElementsOf(KEYS);
		assertThat(newcomer.startableJobs()).isNotEmpty();
	}

	private List<String> startableJobs() {
		return this.instances.stream().flatMap((instance) -> instance.startableJobs().stream()).toList();
	}

	/** An application whose beans have been created, and whose member has started. */
	private final class Instance {

		private final SimulatedMember member;

		private final Coordination coordination;

		private final GuardPostProcessor guard;

		Instance(SimulatedMember member) {
			this.member = member;
			this.coordination = Coordination.of(member.cluster(), QuorumConfig.DEFAULT);
			JobsRuntime runtime = new JobsRuntime(new LocalNode(member.cluster()), this.coordination);
			GenericApplicationContext context = new GenericApplicationContext();
			context.refresh();
			// registered after the refresh, so it lists the tasks but starts no scheduler
			ScheduledAnnotationBeanPostProcessor scheduling = new ScheduledAnnotationBeanPostProcessor();
			context.getBeanFactory().registerSingleton("scheduling", scheduling);
			this.guard = new GuardPostProcessor(context, () -> runtime);
			scheduling.postProcessAfterInitialization(this.guard.postProcessAfterInitialization(new Work(), "work"),
					"work");
			this.guard.afterSingletonsInstantiated();
			this.coordination.start();
			SlowStartJobTests.this.instances.add(this);
		}

		void startScheduling() {
			this.guard.configureTasks(new ScheduledTaskRegistrar());
			this.guard.onTasksScheduled();
		}

		List<String> startableJobs() {
			return this.coordination.jobs().stream().filter((job) -> {
				Optional<Job.Run> run = job.tryStart();
				run.ifPresent(Job.Run::close);
				return run.isPresent();
			}).map(Job::key).toList();
		}

	}

	static class Work {

		@OnOwner("billing")
		@Scheduled(fixedRate = 1000)
		void bill() {
		}

		@OnOwner("cleanup")
		@Scheduled(fixedRate = 1000)
		void cleanUp() {
		}

		@OnOwner("export")
		@Scheduled(fixedRate = 1000)
		void exportOrders() {
		}

		@OnOwner("import")
		@Scheduled(fixedRate = 1000)
		void importOrders() {
		}

	}

}
