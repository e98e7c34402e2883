package io.membership.testing;

import java.lang.management.ManagementFactory;

import com.sun.management.ThreadMXBean;

/** Counts the bytes that the current thread allocates. */
public final class Allocations {

	private static final ThreadMXBean THREAD_BEAN = (ThreadMXBean) ManagementFactory.getThreadMXBean();

	private Allocations() {
	}

	/**
	 * Runs an action twice, because its first run loads classes.
	 * @return the bytes that the second run allocated
	 */
	public static long of(Action action) {
		try {
			action.run();
			long before = THREAD_BEAN.getCurrentThreadAllocatedBytes();
			action.run();
			return THREAD_BEAN.getCurrentThreadAllocatedBytes() - before;
		}
		catch (Exception ex) {
			throw new AssertionError(ex);
		}
	}

	/** An action that may throw. */
	@FunctionalInterface
	public interface Action {

		/**
		 * Runs the action.
		 * @throws Exception any failure, which fails the test
		 */
		void run() throws Exception;

	}

}
