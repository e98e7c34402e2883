package io.membership.wire;

import java.util.Arrays;

import io.membership.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Writes a series of values into a buffer that grows, in memberlist's msgpack dialect.
 * Writers of other dialects use its {@link #number} and {@link #raw}. Not thread-safe.
 */
@Internal
public final class MsgpackWriter {

	private static final int PACKET_BYTES = 256;

	/** The bytes written, and room for more. */
	private byte[] buf;

	private int length;

	private MsgpackWriter(int capacity) {
		this.buf = new byte[capacity];
	}

	/**
	 * Returns a writer for small values without a type in front of them.
	 * @return an empty writer
	 */
	public static MsgpackWriter forRecord() {
		return new MsgpackWriter(PACKET_BYTES);
	}

	/** Returns a writer for a message that fits into a packet. */
	static MsgpackWriter forPacket(int firstByte) {
		return forRecord().put(firstByte);
	}

	/**
	 * Returns a writer for a message whose size the caller can estimate.
	 * @param capacity the likely size of the message
	 */
	static MsgpackWriter withCapacity(int firstByte, int capacity) {
		return new MsgpackWriter(capacity).put(firstByte);
	}

	/** Writes a value in its form. */
	<V extends @Nullable Object> MsgpackWriter value(Form<V> form, V value) {
		return value(form, value, form.size(value));
	}

	/**
	 * Writes a value without the time that it takes to find its exact size.
	 * @param maxSize at least the size of the value
	 */
	<V extends @Nullable Object> MsgpackWriter value(Form<V> form, V value, int maxSize) {
		makeRoom(maxSize);
		this.length = form.write(this.buf, this.length, value);
		return this;
	}

	/**
	 * Writes the header of a map; the entries follow.
	 * @param entries their number
	 */
	public void mapHeader(int entries) {
		makeRoom(MsgpackOutput.MAX_NUMBER_BYTES);
		this.length = MsgpackOutput.mapHeader(this.buf, this.length, entries);
	}

	/**
	 * Writes the header of an array; the elements follow.
	 * @param elements their number
	 */
	public void arrayHeader(int elements) {
		makeRoom(MsgpackOutput.MAX_NUMBER_BYTES);
		this.length = MsgpackOutput.arrayHeader(this.buf, this.length, elements);
	}

	/** Writes nil. */
	public void nil() {
		makeRoom(MsgpackOutput.MAX_NUMBER_BYTES);
		this.length = MsgpackOutput.nil(this.buf, this.length);
	}

	/**
	 * Writes an unsigned integer.
	 * @param value all 64 bits
	 */
	public void unsigned64(long value) {
		makeRoom(MsgpackOutput.MAX_NUMBER_BYTES);
		this.length = MsgpackOutput.unsigned64(this.buf, this.length, value);
	}

	/**
	 * Writes an integer in its shortest form, unsigned unless it is negative.
	 * @param value the integer
	 */
	public void integer(long value) {
		makeRoom(MsgpackOutput.MAX_NUMBER_BYTES);
		this.length = MsgpackOutput.integer(this.buf, this.length, value);
	}

	/**
	 * Writes a floating-point number.
	 * @param value the number
	 */
	public void decimal(double value) {
		makeRoom(MsgpackOutput.MAX_NUMBER_BYTES);
		this.length = MsgpackOutput.decimal(this.buf, this.length, value);
	}

	/**
	 * Writes a boolean.
	 * @param value the boolean
	 */
	public void bool(boolean value) {
		makeRoom(MsgpackOutput.MAX_NUMBER_BYTES);
		this.length = MsgpackOutput.bool(this.buf, this.length, value);
	}

	/**
	 * Writes bytes as they are, without a header.
	 * @param bytes the bytes
	 * @return this
	 */
	public MsgpackWriter raw(byte[] bytes) {
		makeRoom(bytes.length);
		this.length = MsgpackOutput.raw(this.buf, this.length, bytes);
		return this;
	}

	/**
	 * Returns the bytes written.
	 * @return a copy of the bytes
	 */
	public byte[] toByteArray() {
		return Arrays.copyOf(this.buf, this.length);
	}

	/** Returns the number of bytes written. */
	int length() {
		return this.length;
	}

	/** Passes the bytes written to an encoder, and forgets them. */
	void drainTo(LzwEncoder encoder) {
		encoder.add(this.buf, 0, this.length);
		this.length = 0;
	}

	/**
	 * Writes the first byte of a value, and a number in the bytes after it.
	 * @param format the first byte
	 * @param value the number, or the length of what follows
	 * @param bytes how many bytes the number takes, highest first
	 */
	public void number(int format, long value, int bytes) {
		makeRoom(MsgpackOutput.MAX_NUMBER_BYTES);
		this.length = MsgpackOutput.number(this.buf, this.length, format, value, bytes);
	}

	private MsgpackWriter put(int value) {
		makeRoom(1);
		this.buf[this.length++] = (byte) value;
		return this;
	}

	private void makeRoom(int bytes) {
		if (bytes > this.buf.length - this.length) {
			this.buf = Arrays.copyOf(this.buf, Math.max(2 * this.buf.length, this.length + bytes));
		}
	}

}
