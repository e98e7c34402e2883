package io.membership.catalog.internal.local;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * Performs the syncs that a syncer schedules. Called on the event loop; syncs may
 * overlap.
 */
public interface SyncTarget {

	CompletableFuture<@Nullable Void> reconcile();

	CompletableFuture<@Nullable Void> sendPending();

	/** Renews the entries in the catalog, and sends the changes that it lacks. */
	CompletableFuture<@Nullable Void> sendHeartbeats();

	/** Returns the time between two heartbeats, or zero if entries do not expire. */
	long heartbeatIntervalNanos();

	/** Called when no more syncs follow, so that failed calls are not retried. */
	default void onStopped() {
	}

}
