package io.membership.jobs.internal.guard;

import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.internal.spi.InternalMembership;
import io.membership.internal.spi.NodeRuntime;
import io.membership.jobs.Coordination;
import io.membership.jobs.Coordinations;
import io.membership.jobs.QuorumConfig;
import io.membership.jobs.internal.JobsRuntime;
import io.membership.jobs.internal.guard.GuardedJob.Outcome;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.spi.LocalNode;
import io.membership.testing.Verifies;
import io.membership.testing.agents.SimulatedAgents;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.CronExpression;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Plays random histories of a cluster with a majority quorum in virtual time. From the
 * first second on, each trigger must run once or be counted as skipped.
 * {@code -Djobs.histories=500} plays more, and {@code -Djobs.start=N} other ones.
 */
@Tag("ci")
class JobHistoryTests {

	/**
	 * How long a member that is cut off may take to notice it, and so run jobs without
	 * the others knowing.
	 */
	private static final Duration DETECTION_TIME = Duration.ofSeconds(20);

	/** How long a report of a run may take under packet loss. */
	private static final Duration REPORT_TIME = Duration.ofSeconds(2);

	private final Map<String, Task> schedules = new TreeMap<>();

	private final List<Instance> instances = new ArrayList<>();

	private final List<Run> runs = new ArrayList<>();

	private final Map<String, Set<Instant>> triggers = new TreeMap<>();

	private final List<String> history = new ArrayList<>();

	private SimulatedCluster cluster;

	private Coordinations coordinations;

	private List<SimulatedMember> agents;

	private Random random;

	private int maxSize;

	private int version;

	static LongStream seeds() {
		long start = Long.getLong("jobs.start", 1);
		return LongStream.range(start, start + Long.getLong("jobs.histories", 10));
	}

	/** A history with agents takes several times as long. */
	static LongStream fewerSeeds() {
		return seeds().limit((seeds().count() + 4) / 5);
	}

	@ParameterizedTest(name = "seed {0}")
	@MethodSource("seeds")
	@Verifies("jobs-candidates")
	void eachTriggerRunsOnceOrIsCountedAsSkipped(long seed) {
		play(seed, 0);
	}

	@ParameterizedTest(name = "seed {0}")
	@MethodSource("fewerSeeds")
	@Verifies("serf-between-applications")
	void eachTriggerRunsOnceOrIsCountedAsSkippedAmongSerfAgents(long seed) {
		play(seed, 20);
	}

	private void play(long seed, int agentCount) {
		this.random = new Random(new SplittableRandom(seed).nextLong());
		this.maxSize = this.random.nextBoolean() ? 3 : 5;
		this.cluster = SimulatedCluster.of(0).seed(seed).start();
		this.agents = SimulatedAgents.form(this.cluster, agentCount);
		// Agents count toward the quorum, and they stay with the majority in a partition.
		this.coordinations = new Coordinations(QuorumConfig.DEFAULT.withSize((this.maxSize + agentCount) / 2 + 1));
		Runnable nothing = () -> {
		};
		int jobs = (this.random.nextInt(4) == 0) ? 48 : 16;
		for (int i = 0; i < jobs; i++) {
			// most of them are due together
			String seconds = (i >= 4) ? "0" : this.random.nextInt(20) + "/20";
			this.schedules.put("job-" + i, new CronTask(nothing, seconds + " * * * * *"));
		}
		this.schedules.put("daily", new FixedRateTask(nothing, Duration.ofDays(1), Duration.ZERO));
		for (int i = 0; i < this.maxSize; i++) {
			startInstance(true);
			advance(0, 3);
		}
		List<Runnable> episodes = List.of(this::deploy, this::stepClock, this::partition, this::addUnreachable,
				this::pause, this::replaceSlowly);
		for (int i = 0; i < 4; i++) {
			advance(5, 30);
			episodes.get(this.random.nextInt(episodes.size())).run();
		}
		advance(90, 91);
		Instant end = running().get(0).instant().minusSeconds(10);
		assertThat(this.schedules.keySet()).allSatisfy((job) -> judge(job, end));
	}

	private void deploy() {
		this.version += this.random.nextInt(2);
		boolean surge = this.random.nextBoolean();
		List<Instance> old = running();
		for (Instance instance : old) {
			if (this.random.nextInt(4) == 0) {
				// just after a trigger
				this.cluster.advance(Duration.ofMillis(60_000 - instance.millis() % 60_000 + this.random.nextInt(300)));
			}
			note("stop " + instance);
			this.cluster.await(instance.member.cluster().announceLeave());
			instance.member.stop();
			advance(0, surge ? 1 : 10);
			startInstance(true);
			advance(3, 15);
		}
	}

	private void stepClock() {
		Instance instance = running().get(0);
		Duration offset = Duration.ofMillis(this.random.nextInt(-3000, 3000));
		note("set the clock of " + instance + " to " + offset);
		instance.member.faults().stepWallClock(offset.minus(instance.clockOffset));
		instance.clockOffset = offset;
	}

	private void partition() {
		List<Instance> minority = running().subList(0, 1 + this.random.nextInt(this.maxSize / 2));
		note("cut off " + minority);
		minority.forEach((instance) -> instance.cutOffTimes.add(this.cluster.now()));
		this.cluster.partition(minority.stream().map((instance) -> instance.member).toArray(SimulatedMember[]::new));
		advance(5, 90);
		double loss = this.random.nextInt(4) / 10.0;
		note("heal with a loss of " + loss);
		this.cluster.heal();
		this.cluster.loss(loss);
		advance(20, 60);
		this.cluster.loss(0);
	}

	private void pause() {
		Instance instance = running().get(0);
		Duration length = Duration.ofSeconds(this.random.nextInt(1, 60));
		note("pause " + instance + " for " + length);
		instance.member.faults().pause(length);
		this.cluster.advance(length);
	}

	private void addUnreachable() {
		running().get(0).member.stop();
		Instance newcomer = startInstance(false);
		advance(20, 60);
		newcomer.member.crash();
		startInstance(true);
	}

	/** Replaces an instance with one that is slow to start, or fails to. */
	private void replaceSlowly() {
		running().get(0).member.stop();
		Instance newcomer = startMember(true);
		advance(0, 60);
		switch (this.random.nextInt(4)) {
			case 0 -> newcomer.member.stop();
			case 1 -> newcomer.member.crash();
			default -> this.schedules.forEach(newcomer::addJob);
		}
		note(newcomer + (newcomer.member.isRunning() ? " schedules its jobs" : " fails to start"));
		if (!newcomer.member.isRunning()) {
			startInstance(true);
		}
	}

	private Instance startInstance(boolean reachable) {
		Instance instance = startMember(reachable);
		this.schedules.forEach(instance::addJob);
		return instance;
	}

	/** Starts an instance up to the point at which it has joined, but has no jobs yet. */
	private Instance startMember(boolean reachable) {
		List<String> seeds = this.agents.isEmpty()
				? running().stream().map((instance) -> instance.member.joinAddress()).toList()
				: List.of(this.agents.get(0).joinAddress());
		InetAddress advertised = reachable ? null : Addresses.literal("203.0.113.9");
		SimulatedMember member = this.cluster.start("m" + this.instances.size(),
				(config) -> config.withMemberlist((gossip) -> gossip.withSeeds((join) -> join.withAddresses(seeds))
					.withNetwork((network) -> network.withAdvertiseAddress(advertised))));
		this.coordinations.start(List.of(member));
		Instance instance = new Instance(member);
		this.instances.add(instance);
		// As the guard does before the member starts
		this.coordinations.of(member).lastRun("daily");
		note("start " + instance + " in version " + this.version + (reachable ? "" : ", unreachable"));
		return instance;
	}

	private void judge(String job, Instant end) {
		Map<Instant, List<Run>> runsByTrigger = this.runs.stream()
			.filter((run) -> run.job().equals(job))
			.collect(Collectors.groupingBy(Run::trigger));
		runsByTrigger.values()
			.forEach((same) -> assertThat(same.stream().filter(Run::couldBeReported))
				.as("runs of one trigger in %s", this.history)
				.hasSizeLessThan(2));
		List<Instant> missed = this.triggers.get(job)
			.stream()
			.filter((trigger) -> trigger.isBefore(end) && !runsByTrigger.containsKey(trigger))
			.toList();
		long unreported = runsByTrigger.values()
			.stream()
			.filter((same) -> same.stream().noneMatch(Run::couldBeReported))
			.count();
		long skipped = this.instances.stream()
			.flatMap((instance) -> Stream.ofNullable(instance.jobs.get(job)))
			.mapToLong((guarded) -> guarded.runCount(Outcome.SKIPPED))
			.sum();
		assertThat(skipped).as("skipped runs of %s, which has missed %s in %s", job, missed, this.history)
			.isBetween((long) missed.size(), missed.size() + unreported);
	}

	/** Returns the running instances in random order. */
	private List<Instance> running() {
		List<Instance> running = new ArrayList<>(this.instances);
		running.removeIf((instance) -> !instance.member.isRunning());
		Collections.shuffle(running, this.random);
		return running;
	}

	private void advance(int minSeconds, int maxSeconds) {
		this.cluster.advance(Duration.ofMillis(this.random.nextInt(minSeconds * 1000, maxSeconds * 1000)));
	}

	private void note(String event) {
		this.history.add(this.cluster.now().truncatedTo(ChronoUnit.MILLIS) + " " + event);
	}

	private record Run(String job, Instant trigger, Instance instance, Duration time) {

		/**
		 * The documented exception: the owner is cut off before it can notify the others.
		 */
		boolean couldBeReported() {
			return this.instance.cutOffTimes.stream()
				.noneMatch((cut) -> this.time.compareTo(cut.minus(REPORT_TIME)) > 0
						&& this.time.compareTo(cut.plus(DETECTION_TIME)) < 0);
		}

	}

	/**
	 * An application. Like Spring's scheduler, it plans by the wall clock and waits by
	 * the monotonic one.
	 */
	private final class Instance extends Clock {

		private final SimulatedMember member;

		private final NodeRuntime runtime;

		private final Map<String, GuardedJob> jobs = new HashMap<>();

		private final List<Duration> cutOffTimes = new ArrayList<>();

		private Duration clockOffset = Duration.ZERO;

		Instance(SimulatedMember member) {
			this.member = member;
			this.runtime = InternalMembership.of(member.cluster()).runtime();
		}

		void addJob(String key, Task schedule) {
			Coordination coordination = JobHistoryTests.this.coordinations.of(this.member);
			String method = "version" + JobHistoryTests.this.version + ".run";
			this.jobs.put(key,
					new GuardedJob(key, new JobsRuntime(new LocalNode(this.member.cluster()), coordination)));
			ScheduledRuns scheduled = new ScheduledRuns(this.jobs.get(key), method, method, false, List.of(schedule),
					this);
			if (schedule instanceof CronTask cron) {
				scheduleTrigger(key, scheduled, CronExpression.parse(cron.getExpression()), instant());
				pollLateRuns(key, scheduled, () -> coordination.lastRun(key + "/" + method).orElseThrow());
			}
			else {
				fire(key, scheduled, Instant.EPOCH);
				pollLateRuns(key, scheduled, () -> Instant.EPOCH);
			}
		}

		private void scheduleTrigger(String key, ScheduledRuns scheduled, CronExpression cron, Instant previous) {
			Instant next = cron.next(Collections.max(List.of(previous, instant())).atZone(getZone())).toInstant();
			this.runtime.schedule(Duration.between(instant(), next).toNanos(), () -> {
				fire(key, scheduled, next);
				scheduleTrigger(key, scheduled, cron, next);
			});
		}

		private void fire(String key, ScheduledRuns scheduled, Instant trigger) {
			JobHistoryTests.this.triggers.computeIfAbsent(key, (job) -> new TreeSet<>()).add(trigger);
			record(key, scheduled.tryBeginRun(), () -> trigger);
		}

		private void pollLateRuns(String key, ScheduledRuns scheduled, Supplier<Instant> trigger) {
			if (scheduled.tryClaimLateRun()) {
				record(key, scheduled.tryBeginLateRun(), trigger);
			}
			this.runtime.schedule(500_000_000, () -> pollLateRuns(key, scheduled, trigger));
		}

		private void record(String key, @Nullable Runnable end, Supplier<Instant> trigger) {
			if (end != null) {
				JobHistoryTests.this.runs.add(new Run(key, trigger.get(), this, JobHistoryTests.this.cluster.now()));
				end.run();
			}
		}

		@Override
		public Instant instant() {
			return this.runtime.wallClock();
		}

		@Override
		public ZoneId getZone() {
			return ZoneOffset.UTC;
		}

		@Override
		public Clock withZone(ZoneId zone) {
			return this;
		}

		@Override
		public String toString() {
			return this.member.name();
		}

	}

}
