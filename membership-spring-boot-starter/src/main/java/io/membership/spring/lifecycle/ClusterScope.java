package io.membership.spring.lifecycle;

import java.util.concurrent.Executor;

import org.slf4j.MDC;

/**
 * Identifies, in log lines and thread dumps, the cluster that a thread is working for.
 * Within the scope, the thread is named {@code membership-<cluster>}, and the logging
 * context (MDC) has the entry {@value #KEY}.
 *
 * @param cluster name of the cluster within the application
 */
public record ClusterScope(String cluster) {

	/** Key of the cluster's name in the logging context. */
	public static final String KEY = "cluster";

	/**
	 * Runs a task in this scope.
	 * @param task the task
	 */
	public void run(Runnable task) {
		Thread thread = Thread.currentThread();
		String threadName = thread.getName();
		String outer = MDC.get(KEY);
		MDC.put(KEY, this.cluster);
		thread.setName("membership-" + this.cluster);
		try {
			task.run();
		}
		finally {
			thread.setName(threadName);
			if (outer != null) {
				MDC.put(KEY, outer);
			}
			else {
				MDC.remove(KEY);
			}
		}
	}

	/**
	 * Returns an executor whose tasks run in this scope.
	 * @param executor runs the tasks
	 * @return the executor
	 */
	public Executor on(Executor executor) {
		return (task) -> executor.execute(() -> run(task));
	}

}
