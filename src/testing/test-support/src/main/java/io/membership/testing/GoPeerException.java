package io.membership.testing;

/** An error of HashiCorp memberlist in a Go peer, in answer to a command. */
public final class GoPeerException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates the exception.
	 * @param peer name of the peer
	 * @param command the command that failed
	 * @param error memberlist's own message
	 */
	public GoPeerException(String peer, String command, String error) {
		super("peer " + peer + ", " + command + ": " + error);
	}

}
