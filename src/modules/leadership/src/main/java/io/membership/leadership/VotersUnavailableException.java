package io.membership.leadership;

/**
 * Thrown when the voters do not respond because they have no reachable leader, for
 * example when this member is on the minority side of a partition.
 *
 * @since 0.1.0
 */
public final class VotersUnavailableException extends RuntimeException {

	/**
	 * Creates the exception.
	 * @param message the problem
	 * @param cause the cause
	 */
	public VotersUnavailableException(String message, Throwable cause) {
		super(message, cause);
	}

}
