package io.membership.internal.wire;

import io.membership.internal.spi.WireException;

/** memberlist's limits for messages on streams. */
public final class MessageLimits {

	/** Maximum number of nodes in a push/pull. */
	static final int MAX_NODES = 1024 * 1024;

	/**
	 * Maximum size of the user state in a push/pull, and of a user message on a stream.
	 */
	public static final int MAX_USER_BYTES = 20 * 1024 * 1024;

	/** Maximum payload in a user message, which leaves room for the sender's headers. */
	public static final int MAX_PAYLOAD_BYTES = MAX_USER_BYTES - 1024 * 1024;

	private MessageLimits() {
	}

	/** Checks a length or count that a peer has declared. */
	static int checkInbound(String what, long value, int limit) throws WireException {
		if (value < 0) {
			throw new WireException(WireDrop.MALFORMED, what + " is negative");
		}
		if (value > limit) {
			throw new WireException(WireDrop.TOO_LARGE, what + " is " + value + ", but may be at most " + limit);
		}
		return (int) value;
	}

	/** Checks a length or count before it is sent. */
	static int checkOutbound(String what, int value, int limit) {
		if (value > limit) {
			throw new IllegalArgumentException(what + " " + value + " is over the limit of " + limit);
		}
		return value;
	}

}
