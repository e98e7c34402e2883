package io.membership.internal.spi;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tracks the calls of a member's listeners and handlers that are in progress, so that a
 * shutdown can wait for them. They run on daemon threads, which the JVM would otherwise
 * end without notice. Thread-safe.
 */
public final class RunningListeners {

	/**
	 * The wait for a call that has outlasted an earlier one. It may be about to return,
	 * because the shutdown has since failed its future or killed its script.
	 */
	private static final Duration OVERDUE_WAIT = Duration.ofMillis(200);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

	private final Set<Call> calls = ConcurrentHashMap.newKeySet();

	/** Runs a listener on the calling thread. */
	public void run(Runnable listener) {
		call(() -> {
			listener.run();
			return true;
		});
	}

	/** Runs a handler on the calling thread, and returns its result. */
	public <T> T call(Supplier<T> handler) {
		Call call = new Call();
		this.calls.add(call);
		try {
			return handler.get();
		}
		finally {
			this.calls.remove(call);
		}
	}

	/**
	 * Blocks until no call is in progress, except for those that have
	 * {@linkplain #isShuttingDown caused the shutdown}. Each call gets the full time only
	 * once, so a later step of the shutdown can wait again for those that began since.
	 * @param limit the longest time to wait
	 * @return the threads of the calls that are still in progress
	 */
	public List<Thread> await(Duration limit) {
		long start = System.nanoTime();
		List<Call> atStart = awaitedCalls();
		List<Call> running = atStart;
		while (!running.isEmpty() && System.nanoTime() - start < timeFor(running, limit).toNanos()) {
			LockSupport.parkNanos(POLL_INTERVAL.toNanos());
			running = awaitedCalls();
		}
		atStart.forEach((call) -> call.overdue = true);
		return running.stream().map((call) -> call.thread).toList();
	}

	/** Returns whether the current thread is in one of the calls. */
	public boolean includesCurrentThread() {
		return this.calls.stream().anyMatch((call) -> call.thread.equals(Thread.currentThread()));
	}

	private List<Call> awaitedCalls() {
		return this.calls.stream().filter((call) -> !isShuttingDown(call.thread)).toList();
	}

	private static Duration timeFor(List<Call> running, Duration limit) {
		return running.stream().allMatch((call) -> call.overdue) ? OVERDUE_WAIT : limit;
	}

	/**
	 * Returns whether a thread cannot continue until the caller's shutdown is complete:
	 * it is the caller, or it waits in {@link System#exit} for the shutdown hooks.
	 */
	public static boolean isShuttingDown(Thread thread) {
		return thread.equals(Thread.currentThread()) || Stream.of(thread.getStackTrace())
			.anyMatch((frame) -> frame.getClassName().equals("java.lang.Runtime")
					&& frame.getMethodName().equals("exit"));
	}

	private static final class Call {

		private final Thread thread = Thread.currentThread();

		private volatile boolean overdue;

	}

}
