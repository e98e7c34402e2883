package io.membership.internal.spi;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

/**
 * Limits the concurrency of its tasks on another executor. Excess tasks wait in an
 * unbounded queue.
 * <p>
 * Use one for each kind of work that peers can trigger, or that must run in order. Never
 * share one between unrelated callbacks of the application. Thread-safe.
 */
public final class LimitedExecutor implements Executor {

	private final Executor delegate;

	private final int maxConcurrency;

	private final Queue<Runnable> queuedTasks = new ArrayDeque<>();

	private int runningCount;

	/**
	 * Creates an executor.
	 * @param delegate runs the tasks, and must not reject them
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
		submit(task);
	}

	private void submit(Runnable task) {
		this.delegate.execute(() -> {
			try {
				task.run();
			}
			finally {
				Runnable next = pollOrReleasePermit();
				if (next != null) {
					submit(next);
				}
			}
		});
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
