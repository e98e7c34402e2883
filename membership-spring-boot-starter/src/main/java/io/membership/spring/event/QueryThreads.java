package io.membership.spring.event;

import org.springframework.boot.thread.Threading;
import org.springframework.core.env.Environment;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/**
 * Runs the application's query handlers concurrently, because a handler may send a query
 * whose answer depends on another handler of the same member. While all threads are busy,
 * the caller blocks and new queries wait in its mailbox.
 */
final class QueryThreads {

	/** Number of handlers that run at the same time. */
	private static final int LIMIT = 16;

	private final SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("membership-query-");

	/**
	 * Creates the executor, which starts a thread for each handler.
	 * @param environment decides whether the threads are virtual
	 */
	QueryThreads(Environment environment) {
		this.threads.setVirtualThreads(Threading.VIRTUAL.isActive(environment));
		this.threads.setDaemon(true);
		this.threads.setConcurrencyLimit(LIMIT);
	}

	void run(Runnable handler) {
		this.threads.execute(handler);
	}

}
