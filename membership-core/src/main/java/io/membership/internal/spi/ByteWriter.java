package io.membership.internal.spi;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes numbers, text and bytes in a plain format for this library's own messages.
 * Numbers are unsigned, in groups of seven bits, lowest first (LEB128); text and byte
 * arrays are preceded by their length. Not thread-safe.
 */
public final class ByteWriter {

	/** Not a {@code ByteArrayOutputStream}, which locks for each byte. */
	private byte[] buffer;

	private int size;

	public ByteWriter() {
		this(128);
	}

	/** Creates a writer that needs no copy if exactly that many bytes are written. */
	public ByteWriter(int expectedBytes) {
		this.buffer = new byte[expectedBytes];
	}

	/**
	 * Writes one byte.
	 * @param value the byte; only its lowest eight bits count
	 */
	public ByteWriter u8(int value) {
		ensureCapacity(1);
		this.buffer[this.size++] = (byte) value;
		return this;
	}

	/**
	 * Writes a number.
	 * @param value all 64 bits, unsigned
	 */
	public ByteWriter varint(long value) {
		long left = value;
		while ((left & ~0x7fL) != 0) {
			u8((int) (left & 0x7f) | 0x80);
			left >>>= 7;
		}
		return u8((int) left);
	}

	/** Returns the number of bytes that {@link #varint} writes. */
	public static int varintSize(long value) {
		return Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(value | 1), 7);
	}

	/**
	 * Writes bytes, preceded by their length.
	 * @param value the bytes
	 */
	public ByteWriter bytes(byte[] value) {
		varint(value.length);
		return raw(value);
	}

	/**
	 * Writes bytes without their length.
	 * @param value the bytes
	 */
	public ByteWriter raw(byte[] value) {
		return raw(value, 0, value.length);
	}

	/** Writes a range of an array without its length. */
	public ByteWriter raw(byte[] value, int offset, int length) {
		ensureCapacity(length);
		System.arraycopy(value, offset, this.buffer, this.size, length);
		this.size += length;
		return this;
	}

	/**
	 * Writes text.
	 * @param value the text
	 */
	public ByteWriter text(String value) {
		return bytes(value.getBytes(StandardCharsets.UTF_8));
	}

	public int size() {
		return this.size;
	}

	/** Returns the bytes written, which later writes do not change. */
	public byte[] toByteArray() {
		return (this.size == this.buffer.length) ? this.buffer : Arrays.copyOf(this.buffer, this.size);
	}

	private void ensureCapacity(int bytes) {
		if (bytes > this.buffer.length - this.size) {
			this.buffer = Arrays.copyOf(this.buffer, Math.max(2 * this.buffer.length, this.size + bytes));
		}
	}

}
