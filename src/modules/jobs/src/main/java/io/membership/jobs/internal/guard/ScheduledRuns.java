package io.membership.jobs.internal.guard;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import io.membership.jobs.internal.guard.GuardedJob.Call;
import io.membership.jobs.internal.guard.GuardedJob.Outcome;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TriggerTask;

/**
 * Decides which triggers of one scheduled method run on this member. A trigger that
 * cannot run stays pending until a run by any member covers it, or until this member
 * acquires the lease and runs it late. A pending cron trigger is shared, because the next
 * owner may be a member that starts after it. Thread-safe.
 */
final class ScheduledRuns {

	/** How long the owner has to report a run before the trigger is shared. */
	private static final Duration OVERDUE = Duration.ofSeconds(1);

	private static final Logger logger = LoggerFactory.getLogger(ScheduledRuns.class);

	/** Not a monitor, because waiting on one pins a virtual thread. */
	private final ReentrantLock lock = new ReentrantLock();

	private final Condition lateRunEnded = this.lock.newCondition();

	private final GuardedJob job;

	private final String method;

	private final String task;

	/** The name under which the latest overdue trigger is shared. */
	private final String overdueTask;

	private final boolean skipIfMissed;

	private final List<Task> schedules;

	private final Clock clock;

	private final Instant created;

	/** Shared triggers up to this time need no attention. */
	private Instant seen = Instant.MIN;

	private @Nullable Occurrence pending;

	/** The number of triggers that the pending one stands for. */
	private long missed;

	/** Whether this member held the lease at its previous trigger. */
	private boolean steady;

	/** The latest run that was known after the previous trigger. */
	private @Nullable Instant known;

	private int running;

	private boolean lateRunSubmitted;

	private boolean lateRunActive;

	ScheduledRuns(GuardedJob job, String method, boolean skipIfMissed, List<Task> schedules, Clock clock) {
		this.job = job;
		this.method = method;
		this.task = job.name() + "/" + method;
		this.overdueTask = this.task + "/overdue";
		this.skipIfMissed = skipIfMissed;
		this.schedules = schedules;
		this.clock = clock;
		this.created = clock.instant();
	}

	/**
	 * Handles a trigger.
	 * @return ends the run; {@code null} if the method must not run
	 */
	@Nullable Runnable begin() {
		Occurrence occurrence = Occurrence.of(this.schedules, this.clock);
		this.lock.lock();
		try {
			while (this.lateRunActive) {
				this.lateRunEnded.awaitUninterruptibly();
			}
			this.lateRunSubmitted = false;
			this.seen = this.created;
			Call call = this.job.tryEnter(this.method);
			Instant last = lastRun();
			dropIfCovered(last);
			if (call == null) {
				defer(occurrence);
				return null;
			}
			boolean takesOver = !this.steady || !Objects.equals(last, this.known);
			this.steady = true;
			this.known = last;
			if (takesOver && occurrence.isCoveredBy(last)) {
				logger.info("{} of job '{}' does not run, because it already ran at {}", this.method, this.job.name(),
						last);
				call.close();
				return null;
			}
			skip(hasFixedDelay() ? 0 : this.missed);
			return start(call, occurrence.time(), Outcome.STARTED);
		}
		finally {
			this.lock.unlock();
		}
	}

	private void defer(Occurrence occurrence) {
		if (this.pending == null && this.job.lease().isVacant()) {
			logger.info("{} cannot run now, because job '{}' has no owner", this.method, this.job.name());
		}
		this.steady = false;
		this.pending = occurrence;
		this.missed = hasFixedDelay() ? 1 : this.missed + 1;
	}

	/** Such a schedule has no fixed times, so a later run makes up for all triggers. */
	private boolean hasFixedDelay() {
		return this.schedules.stream().allMatch(FixedDelayTask.class::isInstance);
	}

	/**
	 * Checks the pending trigger.
	 * @return whether the caller must submit a late run, which calls {@link #beginLate()}
	 */
	boolean poll() {
		this.lock.lock();
		try {
			adoptOverdue();
			if (this.pending == null) {
				return false;
			}
			dropIfCovered(lastRun());
			shareOverdue();
			if (this.pending == null || this.lateRunSubmitted || this.running > 0 || !this.job.isAvailable()) {
				return false;
			}
			if (this.skipIfMissed) {
				skip(this.missed);
				return false;
			}
			this.lateRunSubmitted = true;
			return true;
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Takes on a trigger that fired on other members before this one started. */
	private void adoptOverdue() {
		Instant due = (this.seen.isBefore(this.created) && isCron()) ? overdue() : Instant.MIN;
		if (due.isAfter(this.seen) && due.isBefore(this.created)) {
			this.seen = due;
			this.pending = new Occurrence(due, due);
			this.missed = 1;
		}
	}

	private void shareOverdue() {
		Occurrence due = this.pending;
		if (due != null && isCron() && due.time().plus(OVERDUE).isBefore(this.clock.instant())
				&& due.time().isAfter(overdue())) {
			this.job.lease().recordRun(this.overdueTask, due.time());
		}
	}

	private Instant overdue() {
		return this.job.lease().lastRun(this.overdueTask).orElse(Instant.MIN);
	}

	private boolean isCron() {
		return !this.schedules.isEmpty() && this.schedules.stream().allMatch(TriggerTask.class::isInstance);
	}

	/**
	 * Handles a late run, whose reason may have disappeared since it was submitted.
	 * @return ends the run; {@code null} if the method must not run
	 */
	@Nullable Runnable beginLate() {
		this.lock.lock();
		try {
			this.lateRunSubmitted = false;
			Call call = (this.pending != null && this.running == 0) ? this.job.tryEnter(this.method) : null;
			if (call == null) {
				return null;
			}
			dropIfCovered(lastRun());
			Occurrence due = this.pending;
			if (due == null) {
				call.close();
				return null;
			}
			logger.info("{} of job '{}' runs late; it was due at {}", this.method, this.job.name(), due.time());
			skip(this.missed - 1);
			return start(call, isCron() ? due.time() : this.clock.instant(), Outcome.LATE);
		}
		finally {
			this.lock.unlock();
		}
	}

	private Runnable start(Call call, Instant time, Outcome outcome) {
		try {
			this.job.lease().recordRun(this.task, time);
		}
		catch (RuntimeException ex) {
			logger.warn("Could not record the run of {} of job '{}'; the next owner may repeat it", this.method,
					this.job.name(), ex);
		}
		this.known = lastRun();
		this.job.add(outcome, 1);
		this.running++;
		this.lateRunActive = outcome == Outcome.LATE;
		return () -> end(call);
	}

	private void end(Call call) {
		this.lock.lock();
		try {
			this.running--;
			this.lateRunActive = false;
			this.lateRunEnded.signalAll();
			call.close();
		}
		finally {
			this.lock.unlock();
		}
	}

	private void dropIfCovered(@Nullable Instant last) {
		if (this.pending != null && this.pending.isCoveredBy(last)) {
			skip(0);
		}
	}

	/** Clears the pending trigger, and reports the runs that no member has started. */
	private void skip(long runs) {
		if (runs > 0) {
			this.job.add(Outcome.SKIPPED, runs);
			logger.warn("Skipped {} scheduled run(s) of {}, because no member could run job '{}' at the time", runs,
					this.method, this.job.name());
		}
		this.pending = null;
		this.missed = 0;
	}

	private @Nullable Instant lastRun() {
		return this.job.lease().lastRun(this.task).orElse(null);
	}

}
