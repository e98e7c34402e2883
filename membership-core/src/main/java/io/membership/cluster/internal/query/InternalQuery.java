package io.membership.cluster.internal.query;

import io.membership.cluster.QueryRequest;

/**
 * Handles one of Serf's internal queries, whose names begin with
 * {@value QueryRequest#INTERNAL_PREFIX}. The application never receives them.
 */
@FunctionalInterface
public interface InternalQuery {

	/**
	 * Called on the event loop when this member receives the query. The answer may be
	 * given later and on any thread.
	 * @param query the query
	 */
	void asked(IncomingQuery query);

}
