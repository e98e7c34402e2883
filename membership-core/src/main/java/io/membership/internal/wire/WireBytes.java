package io.membership.internal.wire;

import org.jspecify.annotations.Nullable;

/** Reads optional bytes of a message. */
public final class WireBytes {

	private static final byte[] EMPTY = new byte[0];

	private WireBytes() {
	}

	/**
	 * Returns the bytes of a field; treats an absent field as empty.
	 * @param bytes the field, {@code null} if it is absent
	 * @return the same array, or an empty one
	 */
	public static byte[] orEmpty(byte @Nullable [] bytes) {
		return (bytes != null) ? bytes : EMPTY;
	}

}
