package io.membership.internal.runtime;

import java.io.IOException;

/**
 * A stream frame is malformed or over its limit, or the stream is not protected as
 * required; the stream must be closed.
 */
public class FrameRefusedException extends IOException {

	/** The {@link #application()} of a peer that has not found its cluster. */
	public static final int SEARCHING = -1;

	/** An {@link #application()} that is only known to differ from this member's. */
	public static final int OTHER_APPLICATION = -2;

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

	/**
	 * Returns the hash of the refusing member's application, {@link #SEARCHING},
	 * {@link #OTHER_APPLICATION}, or 0 if the peer has sent nothing about itself.
	 */
	public int application() {
		return this.application;
	}

	/** Returns a copy with the given {@link #application()}, or this exception for 0. */
	public FrameRefusedException withApplication(int application) {
		if (application == 0) {
			return this;
		}
		FrameRefusedException copy = new FrameRefusedException(this.reason, String.valueOf(getMessage()), application);
		copy.initCause(getCause());
		return copy;
	}

	public DropReason reason() {
		return this.reason;
	}

}
