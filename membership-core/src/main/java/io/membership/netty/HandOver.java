package io.membership.netty;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.membership.runtime.CatchClauses;
import io.netty.util.concurrent.EventExecutor;

/**
 * Passes blocking work to other threads. Work that a datagram causes waits until the
 * event loop has handled all of it, so a listener wakes up once for all its events.
 * Thread-safe.
 */
final class HandOver implements Executor {

	private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	static {
		CatchClauses.prepare(Throwable.class);
	}

	private final EventExecutor loop;

	private final TimerQueue timers;

	private final Executor threads;

	private final Boundary boundary;

	/** Confined to the event loop. */
	private final Queue<Runnable> waiting = new ArrayDeque<>(0);

	/** Confined to the event loop. */
	private boolean holding;

	/** Confined to the event loop. */
	private boolean retrying;

	HandOver(EventExecutor loop, TimerQueue timers, Executor threads, Boundary boundary) {
		this.loop = loop;
		this.timers = timers;
		this.threads = threads;
		this.boundary = boundary;
	}

	@Override
	public void execute(Runnable task) {
		if (this.loop.inEventLoop() && this.holding) {
			this.waiting.add(task);
		}
		else {
			this.threads.execute(task);
		}
	}

	/**
	 * Holds back the work of the event loop until {@link #release}. Called on the loop.
	 */
	void hold() {
		this.holding = true;
	}

	/** Passes on the work that was held back. Called on the loop. */
	void release() {
		this.holding = false;
		try {
			while (!this.waiting.isEmpty()) {
				this.threads.execute(this.waiting.element());
				this.waiting.remove();
			}
		}
		catch (Throwable ex) {
			// for example, there is no memory for another thread
			this.boundary.caught(Boundary.Part.TASK, ex);
			if (!this.retrying) {
				this.timers.schedule(RETRY_NANOS, this::retry);
				this.retrying = true;
			}
		}
	}

	private void retry() {
		this.retrying = false;
		release();
	}

}
