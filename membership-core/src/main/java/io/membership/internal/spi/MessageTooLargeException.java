package io.membership.internal.spi;

/** Thrown when a user event or a query exceeds its size limit. */
public final class MessageTooLargeException extends IllegalArgumentException {

	private final String serfMessage;

	public MessageTooLargeException(String serfMessage, String advice) {
		super(serfMessage + ": " + advice);
		this.serfMessage = serfMessage;
	}

	/**
	 * Returns the error without the advice, as a Serf agent reports it to its clients.
	 */
	public String serfMessage() {
		return this.serfMessage;
	}

}
