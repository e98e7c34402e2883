package io.membership.internal.runtime.dns;

import java.io.IOException;
import java.io.Serial;

/**
 * A failed lookup that may only mean that the name or file does not exist yet. A new
 * member waits as after any failure, but then starts.
 */
public final class InconclusiveLookupException extends IOException {

	@Serial
	private static final long serialVersionUID = 1L;

	public InconclusiveLookupException(IOException failure) {
		super(failure.getMessage(), failure);
	}

}
