package io.membership.internal.netty;

import java.util.PriorityQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import io.membership.internal.spi.Cancellable;
import io.netty.util.concurrent.EventExecutor;
import org.jspecify.annotations.Nullable;

/**
 * The timers of one member. Used on its event loop only.
 * <p>
 * Netty's loop alternates between reading sockets and running tasks, and moves due timers
 * to the tasks when it starts to run these. A pause of the process, a garbage collection
 * or a slow task between the two makes it run timers before it has looked at the packets
 * that arrived during the pause: a suspicion would expire although its refutation is
 * waiting in the socket. A due timer therefore does not run immediately. It first lets
 * the loop read:
 * <ol>
 * <li>A single Netty timer fires at the earliest deadline. It only records the time and
 * asks Netty for a second timer without delay, which Netty runs in the next iteration,
 * after a whole read pass over all sockets.
 * <li>After that pass, every timer whose deadline lies before the recorded time runs: the
 * packets that waited when it became due have been handled.
 * <li>When the pass, or a timer, took so long that new packets may well wait by now,
 * another pass comes first. There is a limit to that, so that a flood of packets does not
 * keep timers from running.
 * </ol>
 */
final class TimerQueue {

	private static final long MAX_DELAY_NANOS = Long.MAX_VALUE / 4;

	private static final long READ_PASS_STALE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	private static final int MAX_EXTRA_READ_PASSES = 4;

	private static final int MIN_PURGE_SIZE = 1024;

	private final EventExecutor loop;

	private final PriorityQueue<Timer> timers = new PriorityQueue<>();

	private final ErrorBoundary boundary;

	private long nextSequence;

	private int purgeSize = MIN_PURGE_SIZE;

	private @Nullable ScheduledFuture<?> scheduledWakeup;

	private long wakeupDeadlineNanos;

	private boolean readPassInProgress;

	private long readPassStartNanos;

	private int extraReadPasses;

	private boolean closed;

	TimerQueue(EventExecutor loop, ErrorBoundary boundary) {
		this.loop = loop;
		this.boundary = boundary;
	}

	/**
	 * Runs a task after a delay and after the packets that have arrived by then.
	 * @return a handle for canceling it
	 */
	Timer schedule(long delayNanos, Runnable task) {
		Timer timer = new Timer(delayNanos, task);
		add(timer);
		return timer;
	}

	void add(Timer timer) {
		timer.sequence = this.nextSequence++;
		if (!this.closed) {
			purgeCanceledTimers();
			this.timers.add(timer);
			scheduleWakeup();
		}
	}

	/**
	 * Removes canceled timers whenever the queue has doubled. Anyone who can connect can
	 * have a timer started and canceled whose deadline is half an hour away.
	 */
	private void purgeCanceledTimers() {
		if (this.timers.size() >= this.purgeSize) {
			this.timers.removeIf((timer) -> timer.task == null);
			this.purgeSize = Math.max(MIN_PURGE_SIZE, 2 * this.timers.size());
		}
	}

	/** Drops all timers and ignores later ones. */
	void close() {
		this.closed = true;
		this.timers.clear();
		cancelWakeup();
	}

	private void scheduleWakeup() {
		Timer first = this.timers.peek();
		if (this.readPassInProgress || first == null) {
			return;
		}
		if (this.scheduledWakeup != null) {
			if (this.wakeupDeadlineNanos - first.deadlineNanos <= 0) {
				return;
			}
			cancelWakeup();
		}
		this.wakeupDeadlineNanos = first.deadlineNanos;
		scheduleOnLoop(first.deadlineNanos - System.nanoTime(), this::onWakeup);
	}

	private void cancelWakeup() {
		if (this.scheduledWakeup != null) {
			this.scheduledWakeup.cancel(false);
			this.scheduledWakeup = null;
		}
	}

	private void onWakeup() {
		this.extraReadPasses = 0;
		startReadPass();
	}

	private void startReadPass() {
		this.readPassInProgress = true;
		this.readPassStartNanos = System.nanoTime();
		scheduleOnLoop(0, this::onReadPassComplete);
	}

	private void onReadPassComplete() {
		if (!startReadPassIfStale()) {
			runDueTimers();
		}
	}

	private boolean startReadPassIfStale() {
		if (System.nanoTime() - this.readPassStartNanos < READ_PASS_STALE_NANOS
				|| this.extraReadPasses == MAX_EXTRA_READ_PASSES) {
			return false;
		}
		this.extraReadPasses++;
		startReadPass();
		return true;
	}

	private void runDueTimers() {
		for (Timer first = this.timers.peek(); first != null; first = this.timers.peek()) {
			Runnable task = first.task;
			if (task != null && first.deadlineNanos - this.readPassStartNanos > 0) {
				break;
			}
			this.timers.poll();
			if (task != null) {
				first.task = null;
				this.boundary.runCatching(task);
				if (startReadPassIfStale()) {
					return;
				}
			}
		}
		this.readPassInProgress = false;
		scheduleWakeup();
	}

	/**
	 * Runs a task once, but schedules it as periodic. OpenTelemetry's Java agent
	 * propagates the trace context to one-shot tasks, so each timer would pass it on to
	 * the next.
	 */
	private void scheduleOnLoop(long delayNanos, Runnable task) {
		try {
			this.scheduledWakeup = this.loop.scheduleWithFixedDelay(() -> {
				cancelWakeup();
				// Catch exceptions, or Netty would hide them in the ScheduledFuture.
				this.boundary.runCatching(task);
			}, Math.max(0, delayNanos), MAX_DELAY_NANOS, TimeUnit.NANOSECONDS);
		}
		catch (RejectedExecutionException ex) {
			// The loop is shutting down, and takes the timers with it.
		}
	}

	static final class Timer implements Cancellable, Comparable<Timer> {

		private final long deadlineNanos;

		private long sequence;

		private @Nullable Runnable task;

		/** Starts the delay. May be called on any thread. */
		Timer(long delayNanos, Runnable task) {
			this.deadlineNanos = System.nanoTime() + Math.min(Math.max(0, delayNanos), MAX_DELAY_NANOS);
			this.task = task;
		}

		/** Releases the task. The entry stays queued until its deadline or a purge. */
		@Override
		public void cancel() {
			this.task = null;
		}

		@Override
		public int compareTo(Timer other) {
			long difference = this.deadlineNanos - other.deadlineNanos;
			return (difference != 0) ? Long.signum(difference) : Long.compare(this.sequence, other.sequence);
		}

	}

}
