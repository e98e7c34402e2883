package io.membership.catalog.internal.local;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * Performs the syncs that a syncer schedules. Called on the event loop, one at a time.
 */
public interface SyncTarget {

	CompletableFuture<@Nullable Void> syncFull();

	CompletableFuture<@Nullable Void> syncChanges();

	/** Returns the maximum time between two full syncs. */
	default long longestPauseNanos() {
		return Long.MAX_VALUE;
	}

}
