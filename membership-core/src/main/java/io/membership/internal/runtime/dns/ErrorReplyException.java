package io.membership.internal.runtime.dns;

import java.io.IOException;
import java.io.Serial;

/** A name server has replied, but with SERVFAIL or REFUSED. */
public final class ErrorReplyException extends IOException {

	@Serial
	private static final long serialVersionUID = 1L;

	private final boolean refusal;

	public ErrorReplyException(String message, boolean refusal, Throwable cause) {
		super(message, cause);
		this.refusal = refusal;
	}

	boolean isRefusal() {
		return this.refusal;
	}

}
