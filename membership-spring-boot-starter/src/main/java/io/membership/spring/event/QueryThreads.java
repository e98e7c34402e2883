package io.membership.spring.event;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import org.springframework.boot.thread.Threading;
import org.springframework.core.env.Environment;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Runs the application's query handlers concurrently, because a handler may send a query
 * whose answer depends on another handler of the same member. While all threads are busy,
 * the caller blocks and new queries wait in its mailbox.
 */
final class QueryThreads {

	/** Number of handlers that run at the same time. */
	private static final int LIMIT = 16;

	private static final String PREFIX = "membership-query-";

	private static final long IDLE_SECONDS = 10;

	private final Semaphore permits = new Semaphore(LIMIT);

	private final Executor threads;

	/**
	 * Creates the executor, which starts threads on demand.
	 * @param environment decides whether the threads are virtual
	 */
	QueryThreads(Environment environment) {
		this.threads = Threading.VIRTUAL.isActive(environment) ? new VirtualThreadTaskExecutor(PREFIX) : pool();
	}

	/** Starting a platform thread takes longer than most handlers do. */
	private static Executor pool() {
		CustomizableThreadFactory factory = new CustomizableThreadFactory(PREFIX);
		factory.setDaemon(true);
		// a query that races with close() runs on the caller's thread
		return new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(),
				factory, (handler, closed) -> handler.run());
	}

	void run(Runnable handler) {
		this.permits.acquireUninterruptibly();
		try {
			this.threads.execute(() -> runAndRelease(handler));
		}
		catch (OutOfMemoryError ex) {
			// no thread could be started
			this.permits.release();
			throw ex;
		}
	}

	private void runAndRelease(Runnable handler) {
		try {
			handler.run();
		}
		finally {
			this.permits.release();
		}
	}

	/** Ends the idle threads. Running handlers are not interrupted. */
	void close() {
		if (this.threads instanceof ExecutorService pool) {
			pool.shutdown();
		}
	}

}
