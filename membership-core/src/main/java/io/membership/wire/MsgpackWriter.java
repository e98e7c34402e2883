package io.membership.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import io.membership.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Writes values in memberlist's msgpack dialect: text and bytes both as raw (never str8
 * or bin), nil for bytes that are {@code null}, and integers in the shortest form,
 * unsigned unless they are negative. Writers of other dialects use its {@link #number}
 * and {@link #raw}. Not thread-safe.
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
		form.write(this, value);
		return this;
	}

	/**
	 * Writes the header of a map; the entries follow.
	 * @param entries their number
	 */
	public void mapHeader(int entries) {
		if (entries < 16) {
			put(0x80 | entries);
		}
		else {
			sized(entries, 0xde, 0xdf);
		}
	}

	/**
	 * Leaves room for the header of a map with up to 15 entries.
	 * @return the offset for {@link #endSmallMap}
	 */
	int beginSmallMap() {
		put(0x80);
		return this.length - 1;
	}

	void endSmallMap(int header, int entries) {
		this.buf[header] = (byte) (0x80 | entries);
	}

	<E> void map(Form<E> element, Map<String, E> map) {
		mapHeader(map.size());
		map.forEach((key, value) -> {
			text(key);
			element.write(this, value);
		});
	}

	<E extends @Nullable Object> void list(Form<E> element, List<E> list) {
		arrayHeader(list.size());
		list.forEach((value) -> element.write(this, value));
	}

	void decimals(double[] decimals) {
		arrayHeader(decimals.length);
		for (double value : decimals) {
			decimal(value);
		}
	}

	/**
	 * Writes the header of an array; the elements follow.
	 * @param elements their number
	 */
	public void arrayHeader(int elements) {
		if (elements < 16) {
			put(0x90 | elements);
		}
		else {
			sized(elements, 0xdc, 0xdd);
		}
	}

	/** Writes nil. */
	public void nil() {
		put(0xc0);
	}

	/**
	 * Writes an unsigned integer.
	 * @param value all 64 bits
	 */
	public void unsigned64(long value) {
		if (value < 0) {
			number(0xcf, value, Long.BYTES);
		}
		else {
			integer(value);
		}
	}

	/**
	 * Writes an integer in its shortest form, unsigned unless it is negative.
	 * @param value the integer
	 */
	public void integer(long value) {
		if (value < 0) {
			negative(value);
		}
		else if (value < 0x80) {
			put((int) value);
		}
		else if (value <= 0xff) {
			number(0xcc, value, Byte.BYTES);
		}
		else if (value <= 0xffff) {
			number(0xcd, value, Short.BYTES);
		}
		else if (value <= 0xffff_ffffL) {
			number(0xce, value, Integer.BYTES);
		}
		else {
			number(0xcf, value, Long.BYTES);
		}
	}

	private void negative(long value) {
		if (value >= -32) {
			put((int) value);
		}
		else if (value >= Byte.MIN_VALUE) {
			number(0xd0, value, Byte.BYTES);
		}
		else if (value >= Short.MIN_VALUE) {
			number(0xd1, value, Short.BYTES);
		}
		else if (value >= Integer.MIN_VALUE) {
			number(0xd2, value, Integer.BYTES);
		}
		else {
			number(0xd3, value, Long.BYTES);
		}
	}

	/**
	 * Writes a floating-point number.
	 * @param value the number
	 */
	public void decimal(double value) {
		number(0xcb, Double.doubleToRawLongBits(value), Double.BYTES);
	}

	/**
	 * Writes a boolean.
	 * @param value the boolean
	 */
	public void bool(boolean value) {
		put(value ? 0xc3 : 0xc2);
	}

	void text(String value) {
		if (!wroteShortAscii(value)) {
			bytes(value.getBytes(StandardCharsets.UTF_8));
		}
	}

	/** Writes a usual name without a copy of its bytes. */
	private boolean wroteShortAscii(String value) {
		int count = value.length();
		if (count >= 32) {
			return false;
		}
		makeRoom(1 + count);
		int at = this.length;
		this.buf[at++] = (byte) (0xa0 | count);
		for (int i = 0; i < count; i++) {
			char next = value.charAt(i);
			if (next >= 0x80) {
				return false;
			}
			this.buf[at++] = (byte) next;
		}
		this.length = at;
		return true;
	}

	void bytes(byte @Nullable [] value) {
		if (value == null) {
			nil();
			return;
		}
		if (value.length < 32) {
			put(0xa0 | value.length);
		}
		else {
			sized(value.length, 0xda, 0xdb);
		}
		raw(value);
	}

	/**
	 * Writes bytes as they are, without a header.
	 * @param bytes the bytes
	 * @return this
	 */
	public MsgpackWriter raw(byte[] bytes) {
		makeRoom(bytes.length);
		System.arraycopy(bytes, 0, this.buf, this.length, bytes.length);
		this.length += bytes.length;
		return this;
	}

	/**
	 * Returns the bytes written.
	 * @return a copy of the bytes
	 */
	public byte[] toByteArray() {
		return Arrays.copyOf(this.buf, this.length);
	}

	/** Returns the bytes written as a compress message. */
	byte[] toCompressed() {
		return new Compression().compress(this.buf, this.length);
	}

	/** Writes a size in 16 or 32 bits. */
	private void sized(int size, int format16, int format32) {
		if (size <= 0xffff) {
			number(format16, size, Short.BYTES);
		}
		else {
			number(format32, size, Integer.BYTES);
		}
	}

	/**
	 * Writes the first byte of a value, and a number in the bytes after it.
	 * @param format the first byte
	 * @param value the number, or the length of what follows
	 * @param bytes how many bytes the number takes, highest first
	 */
	public void number(int format, long value, int bytes) {
		makeRoom(1 + bytes);
		this.buf[this.length++] = (byte) format;
		for (int shift = Byte.SIZE * (bytes - 1); shift >= 0; shift -= Byte.SIZE) {
			this.buf[this.length++] = (byte) (value >>> shift);
		}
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
