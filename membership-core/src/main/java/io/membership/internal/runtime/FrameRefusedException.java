package io.membership.internal.runtime;

import java.io.IOException;

/**
 * A stream frame is malformed or over its limit, or the stream is not protected as
 * required; the stream must be closed.
 */
public class FrameRefusedException extends IOException {

	private static final long serialVersionUID = 1L;

	private final DropReason reason;

	public FrameRefusedException(DropReason reason, String message) {
		super(message);
		this.reason = reason;
	}

	public DropReason reason() {
		return this.reason;
	}

}
