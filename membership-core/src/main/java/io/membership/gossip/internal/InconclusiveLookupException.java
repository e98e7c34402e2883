package io.membership.gossip.internal;

import java.io.IOException;
import java.io.Serial;

/**
 * A failed lookup that may only mean that the name does not exist yet.
 */
public final class InconclusiveLookupException extends IOException {

	@Serial
	private static final long serialVersionUID = 1L;

	public InconclusiveLookupException(IOException failure) {
		super(failure.getMessage(), failure);
	}

}
