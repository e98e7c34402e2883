package io.membership.internal.wire;

import io.membership.internal.spi.WireException;
import io.membership.testing.GoldenVectors;

/** The golden vectors of the protocol extensions. */
public final class ExtensionVectors {

	/** The run id that the vectors use. */
	public static final long RUN = 1_700_000_000_000L;

	private ExtensionVectors() {
	}

	public static byte[] bytes(String name) {
		return GoldenVectors.bytes("extensions", name);
	}

	/** Decodes a vector in its packet form. */
	public static Message packet(String name) throws WireException {
		byte[] bytes = bytes(name);
		return MessageCodec.decode(bytes, 0, bytes.length);
	}

	/** Decodes a vector in its stream form. */
	public static Message stream(String name) throws WireException {
		byte[] bytes = bytes(name);
		return MessageCodec.decodeStream(bytes, 0, bytes.length);
	}

}
