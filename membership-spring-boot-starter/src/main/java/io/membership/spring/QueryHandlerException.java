package io.membership.spring;

/**
 * Thrown when the handler of the member that was asked has thrown an exception, or has
 * produced an answer that could not be sent. The details are in that member's log.
 *
 * @since 0.1.0
 */
public final class QueryHandlerException extends QueryException {

	/**
	 * Creates an exception.
	 * @param message the detail message
	 */
	public QueryHandlerException(String message) {
		super(message, null);
	}

}
