package io.membership.internal.netty;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.random.RandomGenerator;

import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.NodeRuntime;
import io.netty.channel.EventLoop;

/** The runtime of one member on a Netty event loop, which other members may share. */
final class LoopRuntime implements NodeRuntime {

	private final EventLoop loop;

	private final TimerQueue timers;

	private final BatchingExecutor blockingExecutor;

	private final ErrorBoundary boundary;

	private final RandomGenerator random = new SplittableRandom(new SecureRandom().nextLong());

	private volatile boolean closed;

	/** Confined to the event loop. */
	private int followUpTasks;

	LoopRuntime(EventLoop loop, Executor blocking, ErrorBoundary boundary) {
		this.loop = loop;
		this.boundary = boundary;
		this.timers = new TimerQueue(loop, boundary);
		this.blockingExecutor = new BatchingExecutor(loop,
				(task) -> blocking.execute(() -> boundary.runCatching(task)));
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
			if (inEventLoop()) {
				this.loop.execute(() -> {
					this.followUpTasks--;
					runUnlessClosed(task);
				});
				this.followUpTasks++;
			}
			else {
				this.loop.execute(() -> runUnlessClosed(task));
			}
		}
		catch (RejectedExecutionException ex) {
			// The factory has been closed, and this transport with it.
		}
	}

	@Override
	public Cancellable schedule(long delayNanos, Runnable task) {
		if (inEventLoop()) {
			return this.timers.schedule(delayNanos, task);
		}
		TimerQueue.Timer timer = new TimerQueue.Timer(delayNanos, task);
		execute(() -> this.timers.add(timer));
		return timer;
	}

	@Override
	public long pausedNanos() {
		return PauseClock.currentThreadPausedNanos();
	}

	@Override
	public BatchingExecutor blockingExecutor() {
		return this.blockingExecutor;
	}

	@Override
	public CompletionStage<Throwable> failure() {
		return this.boundary.failure();
	}

	@Override
	public void fail(Throwable cause) {
		this.boundary.failMember(cause);
	}

	@Override
	public void awaitQueuedTasks() {
		try {
			this.loop.submit(() -> {
			}).awaitUninterruptibly();
		}
		catch (RejectedExecutionException ex) {
			// One of the tasks has failed the member, and the loop has terminated.
		}
	}

	TimerQueue timers() {
		return this.timers;
	}

	/** Returns how many tasks are queued that the event loop itself has submitted. */
	int followUpTasks() {
		return this.followUpTasks;
	}

	boolean isClosed() {
		return this.closed;
	}

	/** Drops all tasks from now on, including queued ones. Thread-safe. */
	void close() {
		this.closed = true;
	}

	private void runUnlessClosed(Runnable task) {
		if (!this.closed) {
			this.boundary.runCatching(task);
		}
	}

}
