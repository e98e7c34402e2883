package io.membership.leadership.internal.session;

import java.time.Duration;
import java.util.function.Supplier;

import io.membership.internal.runtime.DaemonThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that repeats one task. Can be restarted after it has stopped. */
public final class Worker {

	private static final Duration DELAY_AFTER_ERROR = Duration.ofSeconds(1);

	private static final long JOIN_TIMEOUT_MILLIS = 10_000;

	private static final Logger logger = LoggerFactory.getLogger(Worker.class);

	private final String name;

	private final Supplier<Duration> step;

	private @Nullable Thread thread;

	/**
	 * Creates the worker.
	 * @param name name of the thread
	 * @param step does the work once, and returns the pause until the next time
	 */
	public Worker(String name, Supplier<Duration> step) {
		this.name = name;
		this.step = step;
	}

	/** Starts the thread, unless it runs. */
	public synchronized void start() {
		if (this.thread == null) {
			Thread started = DaemonThreads.create(this.name, this::runLoop);
			started.start();
			this.thread = started;
		}
	}

	/** Whether the thread should keep running. */
	public synchronized boolean isRunning() {
		return this.thread != null;
	}

	/**
	 * Stops the thread after the current step.
	 * @return waits for the end, ten seconds at most
	 */
	public synchronized Runnable requestStop() {
		Thread stopped = this.thread;
		this.thread = null;
		notifyAll();
		return () -> joinThread(stopped);
	}

	/** Stops the thread after the current step, and waits at most ten seconds. */
	public void stop() {
		requestStop().run();
	}

	private static void joinThread(@Nullable Thread stopped) {
		if (stopped != null && stopped != Thread.currentThread()) {
			try {
				stopped.join(JOIN_TIMEOUT_MILLIS);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/** Waits until the time has passed, or {@link #stop()} is called. */
	public synchronized void pause(Duration pause) {
		long end = System.nanoTime() + pause.toNanos();
		try {
			long left = pause.toMillis();
			while (this.thread != null && left > 0) {
				wait(left);
				left = (end - System.nanoTime()) / 1_000_000;
			}
		}
		catch (InterruptedException ex) {
			logger.debug("Ignoring an unexpected interrupt of thread {}", this.name, ex);
		}
	}

	private void runLoop() {
		while (isWorkerThread()) {
			Duration pause = DELAY_AFTER_ERROR;
			try {
				pause = this.step.get();
			}
			catch (RuntimeException | Error ex) {
				logger.warn("The periodic task of thread {} failed; retrying", this.name, ex);
			}
			pause(pause);
		}
	}

	private synchronized boolean isWorkerThread() {
		return this.thread == Thread.currentThread();
	}

}
