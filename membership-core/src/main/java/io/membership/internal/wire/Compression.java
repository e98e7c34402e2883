package io.membership.internal.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;

import io.membership.internal.spi.WireException;
import io.membership.internal.spi.msgpack.MsgpackReader;
import io.membership.internal.spi.msgpack.MsgpackWriter;
import io.membership.internal.spi.msgpack.StructReader;
import org.jspecify.annotations.Nullable;

/**
 * The compress layer: a message whose body holds another message, compressed. Confined to
 * one thread.
 */
final class Compression {

	/**
	 * The shortest input that compression can shrink. Even the best case of 24 identical
	 * bytes becomes a message of 24 bytes: 13 of framing, and 11 for nine 9-bit codes
	 * (the clear code, seven data codes and the end code).
	 */
	static final int MIN_COMPRESSIBLE_BYTES = 25;

	private static final int LZW_ALGORITHM_ID = 0;

	private final LzwEncoder encoder = new LzwEncoder();

	private final LzwDecoder decoder = new LzwDecoder();

	/** Compresses, even if the result is longer. */
	byte[] compress(byte[] in) {
		return buildCompressMessage(this.encoder.encode(in, 0, in.length, Integer.MAX_VALUE));
	}

	/**
	 * Compresses if the whole compress message is shorter than the input.
	 * @return the message, or {@code null} if it is not shorter
	 */
	byte @Nullable [] compressIfShorter(byte[] in) {
		if (in.length < MIN_COMPRESSIBLE_BYTES) {
			return null;
		}
		int length = this.encoder.encode(in, 0, in.length, in.length);
		if (length < 0) {
			return null;
		}
		byte[] message = buildCompressMessage(length);
		return (message.length < in.length) ? message : null;
	}

	/**
	 * Decompresses a compress message.
	 * @param off offset of its type byte
	 * @param max most bytes of output
	 * @throws WireException if it is malformed, of an unknown algorithm, or over the
	 * limit
	 */
	byte[] decompress(byte[] buf, int off, int len, int max) throws WireException {
		StructReader fields = new MsgpackReader(buf, off + 1, off + len).struct();
		int algorithm = fields.u8("Algo");
		ByteBuffer codes = fields.field("Buf", MsgpackReader::bytesInPlace, ByteBuffer.allocate(0));
		if (algorithm != LZW_ALGORITHM_ID) {
			throw new WireException(WireDrop.COMPRESSION_INVALID, "only LZW is supported, not method " + algorithm);
		}
		return this.decoder.decode(codes.array(), codes.arrayOffset() + codes.position(), codes.remaining(), max);
	}

	private byte[] buildCompressMessage(int length) {
		MsgpackWriter out = MsgpackWriter.forType(MessageType.COMPRESS.code());
		out.struct().u8("Algo", LZW_ALGORITHM_ID).bytes("Buf", Arrays.copyOf(this.encoder.output(), length));
		return out.toByteArray();
	}

}
