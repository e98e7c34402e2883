package io.membership.gossip;

import java.io.IOException;

import io.membership.internal.spi.SafeText;

/**
 * Thrown when a member does not answer a ping in time.
 *
 * @since 0.1.0
 */
public class PingTimeoutException extends IOException {

	private static final long serialVersionUID = 1L;

	/** Creates an exception for the member that did not respond. */
	public PingTimeoutException(String member) {
		super("Member '" + SafeText.of(member) + "' did not answer the ping within the probe timeout");
	}

}
