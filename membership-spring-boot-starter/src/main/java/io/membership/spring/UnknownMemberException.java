package io.membership.spring;

/**
 * Thrown when the member that was asked is unknown, has left, or has failed. If it went
 * away during the call, its handler may have run.
 *
 * @since 0.1.0
 */
public final class UnknownMemberException extends QueryException {

	/**
	 * Creates an exception.
	 * @param message the detail message
	 */
	public UnknownMemberException(String message) {
		super(message, null);
	}

}
