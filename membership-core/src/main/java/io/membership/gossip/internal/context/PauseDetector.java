package io.membership.gossip.internal.context;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.runtime.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Detects and measures pauses of the local member: a stopped process, a long garbage
 * collection, a throttled container or CPU starvation.
 * <p>
 * Every failure detection timer goes through {@link #after}. A timer that fires much
 * later than scheduled indicates a pause, which is recorded before the timer's task runs,
 * since that task may be about to suspect a member. A heartbeat ensures that a timer is
 * always due soon. Transports deliver packets waiting in the socket before timers, so
 * that messages which arrived during the pause are processed first. Pauses too short to
 * delay a timer, such as CPU throttling, are reported by the runtime.
 */
public final class PauseDetector {

	public static final long HEARTBEAT_NANOS = 200_000_000L;

	private static final long MIN_THRESHOLD_NANOS = 250_000_000L;

	/** Pauses of this length are always logged at INFO. */
	private static final long LONG_NANOS = 1_000_000_000L;

	/** Short pauses are added up over this time. */
	private static final long WINDOW_NANOS = 1_000_000_000L;

	private static final int CLEAN_BEATS = 3;

	private static final Logger logger = LoggerFactory.getLogger(PauseDetector.class);

	private final NodeRuntime runtime;

	private final GossipCounters metrics;

	private final long thresholdNanos;

	private final RateLimit shortPauseLog = new RateLimit(Duration.ofMinutes(1));

	private long coveredUntil;

	private long totalNanos;

	private @Nullable Pause lastLong;

	private int cleanBeats = CLEAN_BEATS;

	private long windowStart;

	private long pausedMark;

	private long stalledMark;

	private boolean starved;

	PauseDetector(NodeRuntime runtime, GossipCounters metrics, long probeTimeoutNanos) {
		this.runtime = runtime;
		this.metrics = metrics;
		this.thresholdNanos = Math.max(MIN_THRESHOLD_NANOS, probeTimeoutNanos / 2);
		this.coveredUntil = runtime.nanoTime();
	}

	/** Starts the heartbeat. */
	public void start() {
		this.windowStart = this.runtime.nanoTime();
		this.pausedMark = this.runtime.pausedNanos();
		atNextMultiple(HEARTBEAT_NANOS, this::beat);
	}

	/** Runs a task on the event loop after a delay, and checks how late it runs. */
	public void after(long delayNanos, Runnable task) {
		long due = this.runtime.nanoTime() + Math.max(0, delayNanos);
		this.runtime.schedule(delayNanos, () -> {
			observe(due);
			task.run();
		});
	}

	/**
	 * Runs a task at the next multiple of a period. Aligned tasks, including those of
	 * other members, share one wakeup of the event loop.
	 */
	public void atNextMultiple(long periodNanos, Runnable task) {
		after(periodNanos - Math.floorMod(this.runtime.nanoTime(), periodNanos), task);
	}

	/**
	 * Runs a task after a delay, unless it has become unnecessary by the next heartbeat,
	 * which saves a wakeup of the event loop.
	 */
	public void afterUnless(long delayNanos, BooleanSupplier unnecessary, Runnable task) {
		if (delayNanos <= HEARTBEAT_NANOS) {
			after(delayNanos, task);
			return;
		}
		long due = this.runtime.nanoTime() + delayNanos;
		atNextMultiple(HEARTBEAT_NANOS, () -> {
			if (!unnecessary.getAsBoolean()) {
				after(due - this.runtime.nanoTime(), task);
			}
		});
	}

	/**
	 * Returns the total duration of the pauses that were long enough to make a response
	 * late.
	 */
	public long totalNanos() {
		return this.totalNanos;
	}

	/** Returns the latest pause of a second or more. */
	public @Nullable Pause lastLong() {
		return this.lastLong;
	}

	/** Returns whether this member ran for less than half of the latest second. */
	public boolean isStarved() {
		return this.starved;
	}

	/**
	 * Records a pause that has just ended. The packets that arrived during it are handled
	 * before the timers that would reveal it.
	 */
	public void recordEndedPause() {
		long due = this.metrics.heartbeatNanoTime() + HEARTBEAT_NANOS;
		if (this.runtime.nanoTime() - due > this.thresholdNanos) {
			observe(due);
		}
	}

	private void observe(long due) {
		long now = this.runtime.nanoTime();
		// timers that became due during the same pause count it only once
		long from = Math.max(due, this.coveredUntil);
		if (now - from > this.thresholdNanos) {
			this.totalNanos += now - from;
			stalled(now - from);
		}
		this.coveredUntil = now;
	}

	/**
	 * Detects pauses that are each too short to delay a timer: a member that ran for less
	 * than half of the time is reported as stalled. It still receives its responses in
	 * time, so failure detection ignores these pauses.
	 */
	private void observeShortPauses() {
		long now = this.runtime.nanoTime();
		long elapsed = now - this.windowStart;
		if (Math.floorDiv(now, WINDOW_NANOS) == Math.floorDiv(this.windowStart, WINDOW_NANOS)) {
			return;
		}
		long pausedNanos = this.runtime.pausedNanos();
		long unnoticed = Math.min(elapsed, pausedNanos - this.pausedMark) - (this.totalNanos - this.stalledMark);
		if (unnoticed > Math.max(this.thresholdNanos, elapsed / 2)) {
			stalled(unnoticed);
		}
		this.starved = pausedNanos - this.pausedMark > elapsed / 2;
		this.windowStart = now;
		this.pausedMark = pausedNanos;
		this.stalledMark = this.totalNanos;
	}

	private void stalled(long length) {

		if (length >= LONG_NANOS) {
			this.lastLong = new Pause(this.runtime.nanoTime(), length);
		}
		this.cleanBeats = 0;
		this.metrics.stall(length);
		this.metrics.stalled(true);
		logger
			.atLevel((length >= LONG_NANOS || this.shortPauseLog.tryAcquire(this.runtime.nanoTime())) ? Level.INFO
					: Level.DEBUG)
			.log("This member was stalled for {} ms; responses missed during the pause do not cause suspicions"
					+ ((length >= LONG_NANOS) ? "" : ". Pauses under a second are reported at most once a minute"),
					length / 1_000_000);
	}

	private void beat() {
		this.metrics.heartbeat(this.runtime.nanoTime());
		if (this.cleanBeats < CLEAN_BEATS && ++this.cleanBeats == CLEAN_BEATS) {
			this.metrics.stalled(false);
		}
		observeShortPauses();
		atNextMultiple(HEARTBEAT_NANOS, this::beat);
	}

	/**
	 * A pause.
	 *
	 * @param endNanos when it ended
	 * @param nanos its length
	 */
	public record Pause(long endNanos, long nanos) {

	}

}
