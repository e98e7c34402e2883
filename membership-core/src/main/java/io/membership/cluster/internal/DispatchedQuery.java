package io.membership.cluster.internal;

import io.membership.cluster.ReceivedQuery;
import io.membership.internal.spi.RunningListeners;

/**
 * The operations on a received query that the starter needs to schedule its handler.
 * Thread-safe.
 */
public interface DispatchedQuery extends ReceivedQuery {

	/** Returns whether the deadline has passed, in which case the query is skipped. */
	boolean skipIfExpired();

	/** Counts and logs that the query does not run. */
	void recordSkipped(String reason);

	/** Skips the query and notifies its sender. */
	default void reject(String reason) {
		recordSkipped(reason);
		refuse(reason);
	}

	/** Declines the query, as {@link #refuse(String)} does. */
	void refuse(Refusal refusal);

	/** Leaves open whether a handler ran, even if all listeners ignore the query. */
	void markPossiblyHandled();

	boolean isAnswered();

	/** Returns the size of the member's memory budget in bytes. */
	long memoryLimit();

	/** Returns the member's record of running listeners, to which its handler belongs. */
	RunningListeners runningListeners();

}
