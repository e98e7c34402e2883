package io.membership.jobs.rollout;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import io.membership.jobs.rollout.Instance.Phase;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;

/**
 * Judges a rollout while it runs:
 * <ul>
 * <li>An instance with mismatched settings never becomes ready.
 * <li>Any other one fails only if a fault has kept it waiting for the minute, or an
 * established member with wrong settings has locked it out.
 * <li>A cold start whose sources answer takes only the grace.
 * <li>A plain application starts after its first attempt, whatever its peers do.
 * <li>An instance that becomes ready has every write that all instances had before.
 * <li>Every acknowledged write survives.
 * <li>No trigger runs twice outside of a partition, and the jobs still run at the end.
 * </ul>
 * The only other excuse is a crash or a lost host, and {@link #onCrashed} says for what.
 */
final class Oracle {

	/** How long the report of a run may take on a working network. */
	private static final Duration REPORT_TIME = Duration.ofSeconds(1);

	private static final Duration CONVERGENCE_TIME = Duration.ofMinutes(2);

	/** The grace, and the time for a last attempt. */
	private static final Duration COLD_START_TIME = Duration.ofSeconds(13);

	/** Just above the timeout of the first attempt. */
	private static final Duration PLAIN_START_TIME = Duration.ofMillis(5_100);

	/** The minute, less the time to notice that a fault has ended. */
	private static final Duration TOLERATED_WAIT = Duration.ofSeconds(55);

	private final SimulatedCluster cluster;

	private final Story story;

	private final List<Instance> instances = new ArrayList<>();

	private final Set<Integer> acknowledged = new TreeSet<>();

	/** The writes that all instances have had at the same time. */
	private final Set<Integer> replicated = new TreeSet<>();

	private final Map<Trigger, Run> runs = new HashMap<>();

	/** The instances that were starting when the last ready one crashed. */
	private final List<Instance> orphans = new ArrayList<>();

	private final Map<Instance, Duration> startTimes = new HashMap<>();

	/** Instances that start before this time may fail. */
	private Duration excusedUntil = Duration.ZERO;

	/** Triggers that first run before this time may run again. */
	private Duration partitionedUntil = Duration.ZERO;

	private boolean coldStart;

	private Duration disturbedFrom = Duration.ZERO;

	private Duration disturbedUntil = Duration.ZERO;

	Oracle(SimulatedCluster cluster, Story story) {
		this.cluster = cluster;
		this.story = story;
	}

	void onStarted(Instance instance) {
		List<Instance> copies = this.instances.stream()
			.filter((other) -> !other.is(Phase.GONE) && !other.mismatched)
			.toList();
		if (!copies.isEmpty()) {
			Set<Integer> common = new TreeSet<>(copies.get(0).store.keys());
			copies.forEach((other) -> common.retainAll(other.store.keys()));
			this.replicated.addAll(common);
			this.acknowledged.addAll(common);
		}
		this.instances.add(instance);
		this.startTimes.put(instance, this.cluster.now());
	}

	void onPlainStarted(SimulatedMember member, CompletableFuture<?> startup) {
		this.cluster.simulation().after(PLAIN_START_TIME, () -> {
			require(startup.isDone(), member + " is still waiting, although it is a plain application");
			require(!startup.isCompletedExceptionally(), member + " has failed, although it is a plain application");
		});
	}

	/** Sets whether a cold start is in progress that has no reason to wait. */
	void setColdStart(boolean coldStart) {
		this.coldStart = coldStart;
	}

	void onReady(Instance instance) {
		this.story.add(instance + " is ready with " + instance.store.keys().size() + " writes");
		require(!instance.mismatched, instance + " is ready, although its settings differ");
		Set<Integer> missing = missing(this.replicated, instance);
		require(missing.isEmpty(), instance + " is ready without the writes " + missing);
		Duration time = this.cluster.now().minus(this.startTimes.get(instance)).minus(instance.timeAfterArrival());
		require(!this.coldStart || time.compareTo(COLD_START_TIME) <= 0,
				"The cold start of " + instance + " took " + Story.format(time));
	}

	void onFailed(Instance instance, Throwable failure) {
		this.story.add(instance + " fails to start");
		Duration start = this.startTimes.get(instance);
		boolean excused = this.orphans.contains(instance) || start.compareTo(this.excusedUntil) < 0;
		require(instance.mismatched || excused, instance + " has failed to start: " + failure);
	}

	/** Excuses the failure of the instances that a fault keeps waiting for the minute. */
	void onWaitImposed(Duration length) {
		this.excusedUntil = this.cluster.now().plus(length).minus(TOLERATED_WAIT);
	}

	/**
	 * Excuses the failure of the instances that meet a misconfigured, established one.
	 */
	void onLockedOut(Duration length) {
		this.excusedUntil = this.cluster.now().plus(length);
	}

	/** Jobs run on both sides of a partition. */
	void onPartitioned(Duration length) {
		this.partitionedUntil = this.cluster.now().plus(length);
	}

	void onAcknowledged(int key) {
		this.acknowledged.add(key);
	}

	void onRun(Instance instance, String job, Instant time) {
		Run run = new Run(instance, this.cluster.now());
		require(!instance.mismatched, instance + " runs " + job + ", although its settings differ");
		Run earlier = this.runs.put(new Trigger(job, time), run);
		if (earlier != null && earlier.time().compareTo(this.partitionedUntil) >= 0) {
			throw new AssertionError("The trigger of " + job + " at " + time + " ran " + earlier + " and " + run);
		}
	}

	void onDisturbed(Duration length) {
		this.disturbedFrom = this.cluster.now();
		this.disturbedUntil = this.disturbedFrom.plus(length);
	}

	/**
	 * Excuses the loss of the writes that no other ready instance has, and of the runs
	 * that the instance had no time to report. If no ready instance is left, all runs are
	 * forgotten, and the starting instances may fail.
	 */
	void onCrashed(Instance instance) {
		this.story.add(instance + " crashes");
		excuseLossOf(instance);
		if (in(Phase.READY).isEmpty()) {
			this.orphans.addAll(in(Phase.STARTING));
		}
	}

	/** Excuses the same losses as a crash, but the replacements must start. */
	void onHostLost(Instance instance) {
		this.story.add("the host of " + instance + " is lost");
		excuseLossOf(instance);
	}

	private void excuseLossOf(Instance instance) {
		Set<Integer> lost = new TreeSet<>(instance.store.keys());
		in(Phase.READY).forEach((survivor) -> lost.removeAll(survivor.store.keys()));
		this.acknowledged.removeAll(lost);
		this.replicated.removeAll(lost);
		Duration recently = this.cluster.now().minus(REPORT_TIME);
		Duration since = (recently.compareTo(this.disturbedUntil) < 0) ? this.disturbedFrom.minus(REPORT_TIME)
				: recently;
		this.runs.values().removeIf((run) -> run.instance() == instance && run.time().compareTo(since) >= 0);
		if (in(Phase.READY).isEmpty()) {
			this.runs.clear();
		}
	}

	/** Lets time pass until the ready instances have every write, and run every job. */
	void awaitConvergence() {
		Duration end = this.cluster.now();
		List<Instance> ready = in(Phase.READY);
		while (findGap(ready, end) != null) {
			require(this.cluster.now().minus(end).compareTo(CONVERGENCE_TIME) < 0, findGap(ready, end));
			this.cluster.advance(Duration.ofSeconds(1));
		}
	}

	private String findGap(List<Instance> ready, Duration since) {
		for (Instance instance : ready) {
			Set<Integer> missing = missing(this.acknowledged, instance);
			if (!missing.isEmpty()) {
				return instance + " lacks the acknowledged writes " + missing;
			}
			if (!instance.member.isRunning()) {
				return instance + " has stopped by itself";
			}
		}
		Set<String> idle = new TreeSet<>(Instance.JOBS);
		this.runs.forEach((trigger, run) -> {
			if (run.time().compareTo(since) > 0) {
				idle.remove(trigger.job());
			}
		});
		return idle.isEmpty() ? null : "No instance runs " + idle;
	}

	/** Returns the instances in a phase, the oldest first. */
	List<Instance> in(Phase phase) {
		return this.instances.stream().filter((instance) -> instance.is(phase)).toList();
	}

	private static Set<Integer> missing(Set<Integer> keys, Instance instance) {
		Set<Integer> missing = new TreeSet<>(keys);
		missing.removeAll(instance.store.keys());
		return missing;
	}

	private static void require(boolean condition, String violation) {
		if (!condition) {
			throw new AssertionError(violation);
		}
	}

	private record Trigger(String job, Instant time) {
	}

	private record Run(Instance instance, Duration time) {

		@Override
		public String toString() {
			return "on " + this.instance + " at " + Story.format(this.time);
		}

	}

}
