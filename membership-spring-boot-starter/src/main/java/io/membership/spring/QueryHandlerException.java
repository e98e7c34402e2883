package io.membership.spring;

/**
 * Thrown when the handler of the member that was asked is missing, has thrown an
 * exception, or has produced an answer that could not be sent. Also thrown when the
 * member rejects the call because it is overloaded, is shutting down, or has restarted.
 * The message names the reason.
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
