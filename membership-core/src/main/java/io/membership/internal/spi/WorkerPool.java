package io.membership.internal.spi;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.internal.runtime.SharedTimer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks that may block, so that none waits for another: a worker that takes a task
 * first wakes or starts another worker for the rest of the queue. Workers are requested
 * one at a time, so the pool grows with the number of blocked tasks rather than with the
 * size of a burst.
 * <p>
 * The pool never rejects or drops a task. While the process cannot start a thread, tasks
 * wait for the existing workers. Thread-safe.
 */
public final class WorkerPool implements Executor, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(WorkerPool.class);

	private static final long KEEP_ALIVE_SECONDS = 10;

	private static final Duration RETRY_DELAY = Duration.ofMillis(100);

	private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

	/** Whether a worker has been requested, and has yet to look at the queue. */
	private final AtomicBoolean workerCalled = new AtomicBoolean();

	private final RateLimit warningLimit = new RateLimit(Duration.ofMinutes(1));

	private final ThreadPoolExecutor threads;

	/** Creates a pool of daemon threads, which start on demand. */
	public WorkerPool(String name) {
		this(Thread.ofPlatform().daemon().name(name + "-", 1).factory());
	}

	WorkerPool(ThreadFactory factory) {
		this.threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, KEEP_ALIVE_SECONDS, TimeUnit.SECONDS,
				new SynchronousQueue<>(), factory);
	}

	/** Runs a task on a new thread, as soon as the process can start one. */
	public static void runOnNewThread(String name, Runnable task) {
		try (WorkerPool pool = new WorkerPool(name)) {
			pool.execute(task);
		}
	}

	/**
	 * Keeps one worker and the {@link SharedTimer} running until {@link #close()}, so
	 * that tasks still run when the process cannot start another thread.
	 */
	public synchronized void reserveThreads() {
		if (this.threads.getCorePoolSize() == 0) {
			this.threads.setCorePoolSize(1);
			SharedTimer.adjustReservations(1);
			this.threads.prestartCoreThread();
		}
	}

	@Override
	public void execute(Runnable task) {
		this.tasks.add(task);
		callWorker();
	}

	private void callWorker() {
		if (this.tasks.isEmpty() || !this.workerCalled.compareAndSet(false, true)) {
			return;
		}
		try {
			this.threads.execute(this::runTasks);
		}
		catch (OutOfMemoryError ex) {
			try {
				SharedTimer.schedule(RETRY_DELAY, () -> {
					this.workerCalled.set(false);
					callWorker();
				});
				if (this.warningLimit.tryAcquire(System.nanoTime())) {
					logger.warn("Cannot start a thread, so cluster events and calls are delayed. Take a thread dump, "
							+ "or raise the thread limit of the process: {}", ex.toString());
				}
			}
			catch (Error heapIsFull) {
				// Scheduling may have failed. Clear the flag, or no later task would
				// request a worker.
				this.workerCalled.set(false);
			}
		}
	}

	private void runTasks() {
		this.workerCalled.set(false);
		for (Runnable task = this.tasks.poll(); task != null; task = this.tasks.poll()) {
			callWorker();
			try {
				task.run();
			}
			catch (Throwable ex) {
				logger.error("Unexpected error in a blocking task", ex);
			}
			Thread.interrupted();
		}
	}

	/**
	 * Lets each thread end as soon as it is idle. Interrupts no task, and later tasks
	 * still run.
	 */
	@Override
	public synchronized void close() {
		SharedTimer.adjustReservations(-this.threads.getCorePoolSize());
		this.threads.setCorePoolSize(0);
		this.threads.setKeepAliveTime(0, TimeUnit.SECONDS);
	}

}
