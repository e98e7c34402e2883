package io.membership.internal.runtime;

import java.io.IOException;

/**
 * A stream frame is malformed or over its limit, or the stream is not protected as
 * required; the stream must be closed.
 */
public class FrameRefusedException extends IOException {

	private static final long serialVersionUID = 1L;

	private final DropReason reason;

	private final int application;

	public FrameRefusedException(DropReason reason, String message) {
		this(reason, message, 0);
	}

	/** Creates the exception for a peer's refusal that identifies its application. */
	public FrameRefusedException(DropReason reason, String message, int application) {
		super(message);
		this.reason = reason;
		this.application = application;
	}

	/** Returns the hash of the refusing member's application, or 0 if it sent none. */
	public int application() {
		return this.application;
	}

	public DropReason reason() {
		return this.reason;
	}

}
