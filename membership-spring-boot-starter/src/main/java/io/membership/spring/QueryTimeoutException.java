package io.membership.spring;

/**
 * Thrown when a member does not answer in time. Its handler may or may not have run.
 *
 * @since 0.1.0
 */
public final class QueryTimeoutException extends QueryException {

	/**
	 * Creates an exception.
	 * @param message the detail message
	 */
	public QueryTimeoutException(String message) {
		super(message, null);
	}

}
