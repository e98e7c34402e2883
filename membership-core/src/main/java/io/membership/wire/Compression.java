package io.membership.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import static io.membership.wire.Field.u8;
import static io.membership.wire.Field.value;
import static io.membership.wire.Schema.schema;

/**
 * The compress layer: a message whose body holds another message, compressed. Confined to
 * one thread.
 */
final class Compression {

	/**
	 * Shorter input never gets shorter: there are 13 bytes around the codes, and even 24
	 * equal bytes take 7 codes, the clear code and the end code, of 9 bits each.
	 */
	static final int MIN_COMPRESSIBLE = 25;

	private static final int LZW = 0;

	/** Reads the codes in place, and writes none: {@link #message} appends them. */
	private static final Form<ByteBuffer> CODES = new Form.OfFunctions<>(ByteBuffer.allocate(0), (codes) -> true,
			MsgpackReader::bytesInPlace, (codes) -> MsgpackOutput.rawHeaderSize(0),
			(buf, at, codes) -> MsgpackOutput.rawHeader(buf, at, 0));

	private static final Schema<Body> BODY = schema(Body::new, u8("Algo", Body::algo), value("Buf", CODES, Body::buf));

	/** All bytes before the length of the codes. */
	private static final byte[] HEADER = header();

	private final LzwEncoder encoder = new LzwEncoder();

	private final LzwDecoder decoder = new LzwDecoder();

	/** Compresses, even if the result is longer. */
	byte[] compress(byte[] in) {
		return message(this.encoder.encode(in, 0, in.length, Integer.MAX_VALUE));
	}

	/**
	 * Compresses an input of unknown length, even if the result is longer.
	 * @param input adds its pieces to the encoder
	 */
	byte[] compressPieces(Consumer<LzwEncoder> input) {
		this.encoder.begin(Integer.MAX_VALUE, Integer.MAX_VALUE);
		input.accept(this.encoder);
		return message(this.encoder.finish());
	}

	/**
	 * Compresses if the whole compress message is shorter than the input.
	 * @return the message, or {@code null} if it is not shorter
	 */
	byte @Nullable [] compressIfShorter(byte[] in) {
		if (in.length < MIN_COMPRESSIBLE) {
			return null;
		}
		int length = this.encoder.encode(in, 0, in.length, in.length - HEADER.length - 2);
		if (length < 0 || HEADER.length + MsgpackOutput.rawHeaderSize(length) + length >= in.length) {
			return null;
		}
		return message(length);
	}

	/**
	 * Decompresses a compress message.
	 * @param off offset of its type byte
	 * @param max most bytes of output
	 * @throws WireException if it is malformed, of an unknown algorithm, or over the
	 * limit
	 */
	byte[] decompress(byte[] buf, int off, int len, int max) throws WireException {
		Body body = new MsgpackReader(buf, off + 1, off + len).read(BODY);
		if (body.algo() != LZW) {
			throw new WireException(WireDrop.COMPRESSION_INVALID, "cannot decompress unknown algorithm " + body.algo());
		}
		ByteBuffer codes = body.buf();
		return this.decoder.decode(codes.array(), codes.arrayOffset() + codes.position(), codes.remaining(), max);
	}

	private byte[] message(int length) {
		byte[] message = Arrays.copyOf(HEADER, HEADER.length + MsgpackOutput.rawHeaderSize(length) + length);
		int at = MsgpackOutput.rawHeader(message, HEADER.length, length);
		System.arraycopy(this.encoder.output(), 0, message, at, length);
		return message;
	}

	/** A message without codes ends with their length, which takes one byte. */
	private static byte[] header() {
		byte[] empty = BODY.encode(MessageType.COMPRESS.code(), new Body(LZW, CODES.zero()));
		return Arrays.copyOf(empty, empty.length - 1);
	}

	/**
	 * The body of a compress message.
	 *
	 * @param algo the algorithm
	 * @param buf the compressed message
	 */
	private record Body(int algo, ByteBuffer buf) {
	}

}
