package io.membership.wire;

import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

/**
 * Puts values into an array, in memberlist's msgpack dialect: text and bytes both as raw
 * (never str8 or bin), nil for bytes that are {@code null}, and integers in the shortest
 * form, unsigned unless they are negative.
 * <p>
 * The caller asks for the size of a value and provides the room. Each method that writes
 * takes the offset of the value and returns the offset after it.
 */
final class MsgpackOutput {

	/** Size of a floating-point number, and the largest of any number or header. */
	static final int MAX_NUMBER_BYTES = 1 + Long.BYTES;

	private static final int MAX_FIXED_RAW = 31;

	private static final int MAX_FIXED_COUNT = 15;

	private MsgpackOutput() {
	}

	static int nil(byte[] buf, int at) {
		return put(buf, at, 0xc0);
	}

	static int bool(byte[] buf, int at, boolean value) {
		return put(buf, at, value ? 0xc3 : 0xc2);
	}

	static int decimal(byte[] buf, int at, double value) {
		return number(buf, at, 0xcb, Double.doubleToRawLongBits(value), Double.BYTES);
	}

	static int decimals(byte[] buf, int at, double[] values) {
		int next = arrayHeader(buf, at, values.length);
		for (double value : values) {
			next = decimal(buf, next, value);
		}
		return next;
	}

	static int integerSize(long value) {
		if (value >= -32 && value < 0x80) {
			return 1;
		}
		// a negative number needs a bit for its sign
		long bits = (value < 0) ? ~value << 1 : value;
		return (bits >>> 8 == 0) ? 2 : (bits >>> 16 == 0) ? 3 : (bits >>> 32 == 0) ? 5 : MAX_NUMBER_BYTES;
	}

	static int integer(byte[] buf, int at, long value) {
		int bytes = integerSize(value) - 1;
		if (bytes == 0) {
			return put(buf, at, (int) value);
		}
		// the formats for 1, 2, 4 and 8 bytes follow each other
		return number(buf, at, ((value < 0) ? 0xd0 : 0xcc) + Integer.numberOfTrailingZeros(bytes), value, bytes);
	}

	static int unsigned64Size(long value) {
		return (value < 0) ? MAX_NUMBER_BYTES : integerSize(value);
	}

	static int unsigned64(byte[] buf, int at, long value) {
		return (value < 0) ? number(buf, at, 0xcf, value, Long.BYTES) : integer(buf, at, value);
	}

	static int textSize(String value) {
		int length = value.length();
		for (int i = 0; i < length; i++) {
			if (value.charAt(i) >= 0x80) {
				return bytesSize(value.getBytes(StandardCharsets.UTF_8));
			}
		}
		return rawHeaderSize(length) + length;
	}

	/** Writes text; ASCII without a copy of its bytes. */
	static int text(byte[] buf, int at, String value) {
		int length = value.length();
		int from = rawHeader(buf, at, length);
		for (int i = 0; i < length; i++) {
			char next = value.charAt(i);
			if (next >= 0x80) {
				return bytes(buf, at, value.getBytes(StandardCharsets.UTF_8));
			}
			buf[from + i] = (byte) next;
		}
		return from + length;
	}

	static int bytesSize(byte @Nullable [] value) {
		return (value != null) ? rawHeaderSize(value.length) + value.length : 1;
	}

	static int bytes(byte[] buf, int at, byte @Nullable [] value) {
		return (value != null) ? raw(buf, rawHeader(buf, at, value.length), value) : nil(buf, at);
	}

	static int rawHeaderSize(int length) {
		return (length <= MAX_FIXED_RAW) ? 1 : sizedSize(length);
	}

	/** Writes the header of text or bytes. */
	static int rawHeader(byte[] buf, int at, int length) {
		return (length <= MAX_FIXED_RAW) ? put(buf, at, 0xa0 | length) : sized(buf, at, 0xda, length);
	}

	/** Returns the size of the header of an array or a map. */
	static int headerSize(int count) {
		return (count <= MAX_FIXED_COUNT) ? 1 : sizedSize(count);
	}

	static int arrayHeader(byte[] buf, int at, int elements) {
		return (elements <= MAX_FIXED_COUNT) ? put(buf, at, 0x90 | elements) : sized(buf, at, 0xdc, elements);
	}

	static int mapHeader(byte[] buf, int at, int entries) {
		return (entries <= MAX_FIXED_COUNT) ? put(buf, at, 0x80 | entries) : sized(buf, at, 0xde, entries);
	}

	/** Writes bytes as they are, without a header. */
	static int raw(byte[] buf, int at, byte[] bytes) {
		System.arraycopy(bytes, 0, buf, at, bytes.length);
		return at + bytes.length;
	}

	/** Writes the first byte of a value, and a number after it, highest byte first. */
	static int number(byte[] buf, int at, int format, long value, int bytes) {
		int next = put(buf, at, format);
		for (int shift = Byte.SIZE * (bytes - 1); shift >= 0; shift -= Byte.SIZE) {
			buf[next++] = (byte) (value >>> shift);
		}
		return next;
	}

	private static int sizedSize(int size) {
		return 1 + ((size <= 0xffff) ? Short.BYTES : Integer.BYTES);
	}

	/** Writes a size in 16 bits, or in 32 with the format after the given one. */
	private static int sized(byte[] buf, int at, int format16, int size) {
		return (size <= 0xffff) ? number(buf, at, format16, size, Short.BYTES)
				: number(buf, at, format16 + 1, size, Integer.BYTES);
	}

	private static int put(byte[] buf, int at, int value) {
		buf[at] = (byte) value;
		return at + 1;
	}

}
