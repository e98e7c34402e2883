package io.membership.cluster.internal.query;

import java.util.concurrent.CompletableFuture;

import io.membership.cluster.PendingQuery;
import io.membership.cluster.QueryResult;
import org.jspecify.annotations.Nullable;

/**
 * A query that was not sent because it is invalid, this member is not running, or too
 * many are open.
 *
 * @param cause fails its futures
 */
public record RefusedQuery(RuntimeException cause) implements PendingQuery {

	@Override
	public CompletableFuture<@Nullable Void> sent() {
		return CompletableFuture.failedFuture(this.cause);
	}

	@Override
	public CompletableFuture<QueryResult> result() {
		return CompletableFuture.failedFuture(this.cause);
	}

	@Override
	public void cancel() {
		// Nothing was sent, so there is nothing to cancel.
	}

}
