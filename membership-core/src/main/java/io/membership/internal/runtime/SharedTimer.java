package io.membership.internal.runtime;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.membership.internal.spi.WorkerPool;

/**
 * The timer for code outside the event loop. Its thread exists while a {@link WorkerPool}
 * has reserved it or a task is pending, so it does not outlive the application.
 * Thread-safe.
 */
public final class SharedTimer {

	private static final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(0,
			Thread.ofPlatform().daemon().name("membership-timer-", 1).factory());

	private static int reservations;

	static {
		timer.setRemoveOnCancelPolicy(true);
	}

	private SharedTimer() {
	}

	/**
	 * Runs a task after a delay. The task must neither block nor call application code.
	 */
	public static Future<?> schedule(Duration delay, Runnable task) {
		return timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
	}

	public static synchronized void adjustReservations(int change) {
		reservations += change;
		timer.setCorePoolSize(Math.min(1, reservations));
		timer.prestartCoreThread();
	}

}
