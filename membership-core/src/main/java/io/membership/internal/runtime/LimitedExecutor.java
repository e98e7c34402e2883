package io.membership.internal.runtime;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the concurrency of its tasks on another executor. Excess tasks wait in an
 * unbounded queue.
 * <p>
 * A transport gives each member such a share of its threads, so that no member starves
 * another. A member gives application code a smaller, separate share, so that callbacks
 * that block for minutes leave threads for name resolution and for encoding frames.
 * Thread-safe.
 */
public final class LimitedExecutor implements Executor {

	private static final Logger logger = LoggerFactory.getLogger(LimitedExecutor.class);

	private final Executor delegate;

	private final int maxConcurrency;

	private final Queue<Runnable> queuedTasks = new ArrayDeque<>();

	private int runningCount;

	/**
	 * Creates a share.
	 * @param delegate runs the tasks; tasks that it rejects are dropped
	 * @param maxConcurrency number of tasks that run at the same time
	 */
	public LimitedExecutor(Executor delegate, int maxConcurrency) {
		this.delegate = delegate;
		this.maxConcurrency = maxConcurrency;
	}

	@Override
	public void execute(Runnable task) {
		synchronized (this.queuedTasks) {
			if (this.runningCount == this.maxConcurrency) {
				this.queuedTasks.add(task);
				return;
			}
			this.runningCount++;
		}
		try {
			this.delegate.execute(() -> runUntilQueueEmpty(task));
		}
		catch (RejectedExecutionException ex) {
			// The threads have ended, so no caller waits for the result.
			releasePermit();
		}
		catch (Throwable ex) {
			// for example, there is no memory for another thread
			releasePermit();
			throw ex;
		}
	}

	private void releasePermit() {
		synchronized (this.queuedTasks) {
			this.runningCount--;
		}
	}

	private void runUntilQueueEmpty(Runnable first) {
		Runnable task = first;
		while (task != null) {
			runCatching(task);
			task = pollOrReleasePermit();
		}
	}

	/**
	 * Runs a task and catches everything it throws, so that its permit is not lost.
	 */
	private static void runCatching(Runnable task) {
		try {
			task.run();
		}
		catch (Throwable ex) {
			logger.error("Unexpected error in a blocking task", ex);
		}
	}

	private @Nullable Runnable pollOrReleasePermit() {
		synchronized (this.queuedTasks) {
			Runnable task = this.queuedTasks.poll();
			if (task == null) {
				this.runningCount--;
			}
			return task;
		}
	}

}
