package io.membership.leadership;

/**
 * Thrown if the voters do not answer: there is no leader among them, for example because
 * this member is in the smaller part of a split network.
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
