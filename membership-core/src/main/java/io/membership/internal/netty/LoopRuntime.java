package io.membership.internal.netty;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.random.RandomGenerator;

import io.membership.internal.runtime.NodeRuntime;
import io.netty.channel.EventLoop;

/** The runtime of one member on a Netty event loop, which other members may share. */
final class LoopRuntime implements NodeRuntime {

	private final EventLoop loop;

	private final TimerQueue timers;

	private final HandOver blocking;

	private final Boundary boundary;

	private final RandomGenerator random = new SplittableRandom(new SecureRandom().nextLong());

	private volatile boolean closed;

	LoopRuntime(EventLoop loop, Executor blocking, Boundary boundary) {
		this.loop = loop;
		this.boundary = boundary;
		this.timers = new TimerQueue(loop, boundary);
		this.blocking = new HandOver(loop, blocking);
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
			this.loop.execute(() -> run(task));
		}
		catch (RejectedExecutionException ex) {
			// The factory has been closed, and this transport with it.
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
	public long pausedNanos() {
		return PauseClock.ofThisThread();
	}

	@Override
	public HandOver blocking() {
		return this.blocking;
	}

	@Override
	public CompletionStage<Throwable> failure() {
		return this.boundary.failure();
	}

	TimerQueue timers() {
		return this.timers;
	}

	boolean isClosed() {
		return this.closed;
	}

	/** Drops all tasks from now on, including queued ones. Thread-safe. */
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
