package io.membership.netty;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

import io.membership.runtime.CatchClauses;
import io.membership.runtime.NodeRuntime;

/** The runtime of one member on a Netty event loop, which other members may share. */
final class LoopRuntime implements NodeRuntime {

	private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(1);

	private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	static {
		CatchClauses.prepare(Throwable.class, OutOfMemoryError.class, RejectedExecutionException.class,
				LockSupport.class);
	}

	private final SupervisedLoop loop;

	private final TimerQueue timers;

	private final Runnable repair;

	private final HandOver blocking;

	private final Boundary boundary;

	private final RandomGenerator random = new SplittableRandom(new SecureRandom().nextLong());

	private volatile boolean closed;

	LoopRuntime(SupervisedLoop loop, Executor blocking, Boundary boundary) {
		this.loop = loop;
		this.boundary = boundary;
		this.timers = new TimerQueue(loop, boundary, loop::damaged);
		this.blocking = new HandOver(loop, this.timers, blocking, boundary);
		this.repair = this.timers::repair;
		loop.addRepair(this.repair);
	}

	@Override
	public long nanoTime() {
		return System.nanoTime();
	}

	@Override
	public Instant wallClock() {
		return Instant.now();
	}

	@Override
	public RandomGenerator random() {
		return this.random;
	}

	@Override
	public boolean inEventLoop() {
		return this.loop.inEventLoop();
	}

	@Override
	public void execute(Runnable task) {
		if (this.closed) {
			return;
		}
		try {
			submit(task);
		}
		catch (RejectedExecutionException ex) {
			// The factory has been closed, and this transport with it.
		}
	}

	/**
	 * Waits for memory if it has to: the task may be the only one that can release
	 * something on the loop.
	 */
	private void submit(Runnable task) {
		long start = System.nanoTime();
		while (true) {
			try {
				this.loop.execute(() -> run(task));
				return;
			}
			catch (OutOfMemoryError ex) {
				if (inEventLoop() || System.nanoTime() - start > PATIENCE_NANOS) {
					throw ex;
				}
				LockSupport.parkNanos(RETRY_NANOS);
			}
		}
	}

	@Override
	public void schedule(long delayNanos, Runnable task) {
		if (inEventLoop()) {
			this.timers.schedule(delayNanos, task);
			return;
		}
		long deadline = TimerQueue.deadline(delayNanos);
		execute(() -> this.timers.at(deadline, task));
	}

	@Override
	public long heldUpNanos() {
		return PauseClock.ofThisThread();
	}

	@Override
	public HandOver blocking() {
		return this.blocking;
	}

	TimerQueue timers() {
		return this.timers;
	}

	boolean isClosed() {
		return this.closed;
	}

	/** Drops all timers. Called on the loop. */
	void closeTimers() {
		this.timers.close();
		this.loop.removeRepair(this.repair);
	}

	/** From now on tasks are dropped, also those that are queued already. Any thread. */
	void drop() {
		this.closed = true;
	}

	private void run(Runnable task) {
		if (this.closed) {
			return;
		}
		try {
			task.run();
		}
		catch (Throwable ex) {
			this.boundary.caught(Boundary.Part.TASK, ex);
		}
	}

}
