package io.membership.spring;

/**
 * Thrown when the handler of the member that was asked certainly did not run, so a retry
 * is safe even if the call is not idempotent. The member has no handler for the query, or
 * has rejected the call because the handler is overloaded or the application is shutting
 * down. The message names the reason.
 *
 * @since 0.1.0
 */
public final class QueryRejectedException extends QueryHandlerException {

	/**
	 * Creates an exception.
	 * @param message the detail message
	 */
	public QueryRejectedException(String message) {
		super(message);
	}

}
