package io.membership.internal.spi;

import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.wire.WireDrop;

/**
 * Bytes from the network that cannot be used. The message is safe to log and to send
 * back: it holds no secrets, and text from the wire only in escaped form.
 * <p>
 * It has no stack trace: it describes a peer's bytes rather than a fault of this code,
 * and a sender of packets must not be able to make the receiver pay for stack traces.
 */
public final class WireException extends FrameRefusedException {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates the exception. Modules use the factory methods.
	 * @param reason the reason for refusing the bytes
	 * @param message details, without secrets
	 */
	public WireException(DropReason reason, String message) {
		super(reason, message);
	}

	/** Creates the exception for bytes that cannot be decoded. */
	public static WireException malformed(String message) {
		return new WireException(WireDrop.MALFORMED, message);
	}

	/** Creates the exception for a size or number that is over its limit. */
	public static WireException tooLarge(String message) {
		return new WireException(WireDrop.TOO_LARGE, message);
	}

	/** Creates the exception for a version that this member does not support. */
	public static WireException invalidVersion(String message) {
		return new WireException(WireDrop.VERSION_INVALID, message);
	}

	/** Creates the exception for a type of message that this member does not know. */
	public static WireException unknownType(String message) {
		return new WireException(WireDrop.UNKNOWN_TYPE, message);
	}

	/** Returns whether the bytes were refused because they are over a limit. */
	public boolean isTooLarge() {
		return reason() == WireDrop.TOO_LARGE;
	}

	/**
	 * Does nothing, so that an exception is cheap: a peer can cause any number of them.
	 */
	@Override
	@SuppressWarnings("UnsynchronizedOverridesSynchronized")
	public Throwable fillInStackTrace() {
		return this;
	}

}
