package io.membership.jobs.internal.guard;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.internal.spi.NodeRuntime;
import io.membership.jobs.Coordination;
import io.membership.jobs.internal.JobsRuntime;
import io.membership.spring.internal.spi.LocalNode;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.support.CronExpression;

/** Fires the cron triggers of one member's guarded jobs in virtual time. */
public final class SimulatedScheduler extends Clock {

	private static final Duration LATE_RUN_INTERVAL = Duration.ofMillis(500);

	private final JobsRuntime jobsRuntime;

	private final NodeRuntime runtime;

	private final List<GuardedJob> jobs = new ArrayList<>();

	public SimulatedScheduler(LocalNode node, Coordination coordination) {
		this.jobsRuntime = new JobsRuntime(node, coordination);
		this.runtime = node.membership().runtime();
	}

	/**
	 * Adds a job.
	 * @param onRun receives the trigger of each run on this member
	 */
	public void schedule(String key, String cron, Consumer<Instant> onRun) {
		GuardedJob job = new GuardedJob(key, this.jobsRuntime);
		this.jobs.add(job);
		CronTask task = new CronTask(() -> {
		}, cron);
		ScheduledRuns runs = new ScheduledRuns(job, "run", "run", false, List.of(task), this);
		scheduleTrigger(runs, CronExpression.parse(cron), onRun);
		pollLateRuns(runs, () -> job.coordination().lastRun(key + "/run").orElseThrow(), onRun);
	}

	/** Gives up the jobs, as the shutdown does first. */
	public void drain() {
		this.jobs.forEach(GuardedJob::drain);
	}

	private void scheduleTrigger(ScheduledRuns runs, CronExpression cron, Consumer<Instant> onRun) {
		Instant next = cron.next(instant().atZone(getZone())).toInstant();
		this.runtime.schedule(Duration.between(instant(), next).toNanos(), () -> {
			// After a pause, the guard takes the trigger for the latest one that is due.
			Instant trigger = next;
			for (Instant due = next; !due.isAfter(instant()); due = cron.next(due.atZone(getZone())).toInstant()) {
				trigger = due;
			}
			if (run(runs.tryBeginRun())) {
				onRun.accept(trigger);
			}
			scheduleTrigger(runs, cron, onRun);
		});
	}

	private void pollLateRuns(ScheduledRuns runs, Supplier<Instant> trigger, Consumer<Instant> onRun) {
		if (runs.tryClaimLateRun() && run(runs.tryBeginLateRun())) {
			onRun.accept(trigger.get());
		}
		this.runtime.schedule(LATE_RUN_INTERVAL.toNanos(), () -> pollLateRuns(runs, trigger, onRun));
	}

	private static boolean run(@Nullable Runnable end) {
		if (end != null) {
			end.run();
		}
		return end != null;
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

}
