package io.membership.internal.wire;

import java.util.Arrays;

import io.membership.internal.spi.WireException;

/** Compresses and decompresses with a new encoder or decoder for each call. */
final class LzwCodec {

	private LzwCodec() {
	}

	static byte[] compress(byte[] in, int off, int len) {
		LzwEncoder encoder = new LzwEncoder();
		int length = encoder.encode(in, off, len, Integer.MAX_VALUE);
		return Arrays.copyOf(encoder.output(), length);
	}

	static byte[] decompress(byte[] in, int off, int len, int maxBytes) throws WireException {
		return new LzwDecoder().decode(in, off, len, maxBytes);
	}

}
