package io.membership.gossip.internal.context;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Detects and measures pauses of the local member: a stopped process, a long garbage
 * collection, a throttled container or CPU starvation.
 * <p>
 * Every failure detection timer goes through {@link #schedule}. A timer that fires much
 * later than scheduled indicates a pause, which is recorded before the timer's task runs,
 * since that task may be about to suspect a member. A heartbeat ensures that a timer is
 * always due soon. Transports deliver packets waiting in the socket before timers, so
 * that messages which arrived during the pause are processed first. Pauses too short to
 * delay a timer, such as CPU throttling, are reported by the runtime.
 */
public final class PauseDetector {

	private static final long HEARTBEAT_INTERVAL_NANOS = 200_000_000L;

	private static final long MIN_THRESHOLD_NANOS = 250_000_000L;

	/** Pauses of this length are always logged at INFO. */
	private static final long LONG_PAUSE_NANOS = 1_000_000_000L;

	/** Short pauses are added up over this time. */
	private static final long SHORT_PAUSE_WINDOW_NANOS = 1_000_000_000L;

	private static final int HEARTBEATS_TO_RECOVER = 3;

	private static final Logger logger = LoggerFactory.getLogger(PauseDetector.class);

	private final NodeRuntime runtime;

	private final MemberlistMetrics metrics;

	private final long pauseThresholdNanos;

	private final RateLimit shortPauseLogLimit = new RateLimit(Duration.ofMinutes(1));

	private LongConsumer pauseListener = (nanos) -> {
	};

	private long lastCheckNanos;

	private long lastHeartbeatNanos;

	private long totalPauseNanos;

	private @Nullable Pause lastLongPause;

	private int heartbeatsSincePause = HEARTBEATS_TO_RECOVER;

	private volatile boolean stalled;

	private long windowStartNanos;

	private long runtimePauseNanosAtWindowStart;

	private long totalPauseNanosAtWindowStart;

	private boolean cpuStarved;

	PauseDetector(NodeRuntime runtime, MemberlistMetrics metrics, long probeTimeoutNanos) {
		this.runtime = runtime;
		this.metrics = metrics;
		this.pauseThresholdNanos = Math.max(MIN_THRESHOLD_NANOS, probeTimeoutNanos / 2);
		this.lastCheckNanos = runtime.nanoTime();
		this.lastHeartbeatNanos = this.lastCheckNanos;
	}

	/** Sets the listener for the length of each pause that delays a timer. */
	public void setPauseListener(LongConsumer listener) {
		this.pauseListener = listener;
	}

	/** Starts the heartbeat. */
	public void start() {
		this.windowStartNanos = this.runtime.nanoTime();
		this.runtimePauseNanosAtWindowStart = this.runtime.pausedNanos();
		scheduleAligned(HEARTBEAT_INTERVAL_NANOS, this::onHeartbeat);
	}

	/** Runs a task on the event loop after a delay, and checks how late it runs. */
	public Cancellable schedule(long delayNanos, Runnable task) {
		long due = this.runtime.nanoTime() + Math.max(0, delayNanos);
		return this.runtime.schedule(delayNanos, () -> {
			recordPauseIfLate(due);
			task.run();
		});
	}

	/**
	 * Runs a task at the next multiple of a period. Aligned tasks, including those of
	 * other members, share one wakeup of the event loop.
	 */
	public void scheduleAligned(long periodNanos, Runnable task) {
		schedule(periodNanos - Math.floorMod(this.runtime.nanoTime(), periodNanos), task);
	}

	/**
	 * Runs a task after a delay, unless it has become unnecessary by the next heartbeat,
	 * which saves a wakeup of the event loop.
	 */
	public void scheduleUnless(long delayNanos, BooleanSupplier unnecessary, Runnable task) {
		if (delayNanos <= HEARTBEAT_INTERVAL_NANOS) {
			schedule(delayNanos, task);
			return;
		}
		long due = this.runtime.nanoTime() + delayNanos;
		scheduleAligned(HEARTBEAT_INTERVAL_NANOS, () -> {
			if (!unnecessary.getAsBoolean()) {
				schedule(due - this.runtime.nanoTime(), task);
			}
		});
	}

	/**
	 * Returns the total duration of the pauses that were long enough to make a response
	 * late.
	 */
	public long totalPauseNanos() {
		return this.totalPauseNanos;
	}

	/**
	 * Returns how long a packet may have waited in the socket, if the event loop is just
	 * resuming from a pause.
	 */
	public long currentPauseNanos() {
		return Math.max(0, this.runtime.nanoTime() - this.lastHeartbeatNanos - 2 * HEARTBEAT_INTERVAL_NANOS);
	}

	/** Returns the latest pause of a second or more. */
	public @Nullable Pause lastLongPause() {
		return this.lastLongPause;
	}

	/** Returns whether this member ran for less than half of the latest second. */
	public boolean isCpuStarved() {
		return this.cpuStarved;
	}

	/**
	 * Records a pause that has just ended, without waiting for a late timer to reveal it.
	 * Packets that arrived during a pause are handled before timers, so a suspicion that
	 * one of them starts would otherwise be extended by a pause that preceded it.
	 */
	public void recordPauseIfHeartbeatLate() {
		long due = this.lastHeartbeatNanos + HEARTBEAT_INTERVAL_NANOS;
		if (this.runtime.nanoTime() - due > this.pauseThresholdNanos) {
			recordPauseIfLate(due);
		}
	}

	private void recordPauseIfLate(long due) {
		long now = this.runtime.nanoTime();
		// Several timers may have become due during the same pause. Skip the time up to
		// the previous check, or each of them would count that pause again.
		long from = Math.max(due, this.lastCheckNanos);
		if (now - from > this.pauseThresholdNanos) {
			this.totalPauseNanos += now - from;
			recordPause(now - from);
			this.pauseListener.accept(now - from);
		}
		this.lastCheckNanos = now;
	}

	/**
	 * Detects pauses that are each too short to delay a timer: a member that ran for less
	 * than half of the time is reported as stalled. It still receives its responses in
	 * time, so these pauses do not count toward {@link #totalPauseNanos()}.
	 */
	private void detectShortPauses() {
		long now = this.runtime.nanoTime();
		long elapsed = now - this.windowStartNanos;
		if (Math.floorDiv(now, SHORT_PAUSE_WINDOW_NANOS) == Math.floorDiv(this.windowStartNanos,
				SHORT_PAUSE_WINDOW_NANOS)) {
			return;
		}
		long pausedNanos = this.runtime.pausedNanos();
		long unnoticed = Math.min(elapsed, pausedNanos - this.runtimePauseNanosAtWindowStart)
				- (this.totalPauseNanos - this.totalPauseNanosAtWindowStart);
		if (unnoticed > Math.max(this.pauseThresholdNanos, elapsed / 2)) {
			recordPause(unnoticed);
		}
		this.cpuStarved = pausedNanos - this.runtimePauseNanosAtWindowStart > elapsed / 2;
		this.windowStartNanos = now;
		this.runtimePauseNanosAtWindowStart = pausedNanos;
		this.totalPauseNanosAtWindowStart = this.totalPauseNanos;
	}

	private void recordPause(long length) {

		if (length >= LONG_PAUSE_NANOS) {
			this.lastLongPause = new Pause(this.runtime.nanoTime(), length);
		}
		this.heartbeatsSincePause = 0;
		this.metrics.recordStall(length);
		setStalled(true);
		logger
			.atLevel((length >= LONG_PAUSE_NANOS || this.shortPauseLogLimit.tryAcquire(this.runtime.nanoTime()))
					? Level.INFO : Level.DEBUG)
			.log("This member was stalled for {} ms; responses missed during the pause do not cause suspicions"
					+ ((length >= LONG_PAUSE_NANOS) ? ""
							: ". Pauses under a second are reported at most once a minute"),
					length / 1_000_000);
	}

	/** Returns whether the event loop is still recovering from a pause. Thread-safe. */
	public boolean isStalled() {
		return this.stalled;
	}

	private void setStalled(boolean value) {
		this.stalled = value;
		this.metrics.setStalled(value);
	}

	private void onHeartbeat() {
		this.lastHeartbeatNanos = this.runtime.nanoTime();
		this.metrics.recordHeartbeat(this.lastHeartbeatNanos);
		if (this.heartbeatsSincePause < HEARTBEATS_TO_RECOVER && ++this.heartbeatsSincePause == HEARTBEATS_TO_RECOVER) {
			setStalled(false);
		}
		detectShortPauses();
		scheduleAligned(HEARTBEAT_INTERVAL_NANOS, this::onHeartbeat);
	}

	/**
	 * A pause.
	 *
	 * @param endNanos when it ended
	 * @param durationNanos its length
	 */
	public record Pause(long endNanos, long durationNanos) {

	}

}
