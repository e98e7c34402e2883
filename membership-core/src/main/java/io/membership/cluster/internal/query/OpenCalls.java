package io.membership.cluster.internal.query;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;

import io.membership.internal.runtime.Guarded;

/**
 * Limits this member's unanswered calls in number and in bytes. Without a limit, a caller
 * that outpaces a member fills its own heap and event loop, and every call is late.
 * Thread-safe.
 */
final class OpenCalls {

	private static final int MAX_CALLS_PER_MEMBER = 2000;

	private static final Load NONE = new Load(0, 0);

	private final Guarded<Map<String, Load>> loadByMember = new Guarded<>(new HashMap<>());

	private final long maxBytes;

	/** Guarded by {@link #loadByMember}. */
	private long totalBytes;

	OpenCalls(long memoryLimit) {
		this.maxBytes = memoryLimit / 2;
	}

	/**
	 * Counts a call. One member gets only three quarters of the bytes, so that calls to
	 * the others succeed while it is paused. A single call always fits.
	 * @throws RejectedExecutionException if a limit is reached
	 */
	void open(String member, int bytes) {
		this.loadByMember.withLock((loads) -> {
			Load load = loads.getOrDefault(member, NONE);
			if (load.calls() >= MAX_CALLS_PER_MEMBER) {
				throw new RejectedExecutionException(MAX_CALLS_PER_MEMBER
						+ " calls to that member are waiting for an answer. Wait for them before you make more");
			}
			if (this.totalBytes > 0
					&& (this.totalBytes + bytes > this.maxBytes || load.bytes() + bytes > this.maxBytes / 4 * 3)) {
				throw new RejectedExecutionException(
						"Calls of " + this.totalBytes + " bytes are waiting for an answer. "
								+ "Wait for them before you make more, or raise membership.limits.memory");
			}
			this.totalBytes += bytes;
			return loads.put(member, new Load(load.calls() + 1, load.bytes() + bytes));
		});
	}

	void close(String member, int bytes) {
		this.loadByMember.withLock((loads) -> {
			this.totalBytes -= bytes;
			return loads.computeIfPresent(member,
					(name, load) -> (load.calls() > 1) ? new Load(load.calls() - 1, load.bytes() - bytes) : null);
		});
	}

	private record Load(int calls, long bytes) {
	}

}
