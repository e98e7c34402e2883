package io.membership.internal.spi.msgpack;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

/**
 * Writes consecutive msgpack values to a growing buffer, in memberlist's dialect: text
 * and bytes are both raw (never str8 or bin), and integers take their shortest form.
 * Other dialects can be built on {@link #writeFormatAndNumber} and {@link #raw}. Arrays
 * must not change until {@link #toByteArray} has returned. Not thread-safe.
 */
public final class MsgpackWriter {

	private static final int MAX_FIXSTR_BYTES = 31;

	private static final int MAX_FIXMAP_OR_FIXARRAY_SIZE = 15;

	/** Shorter arrays are copied immediately. The header of a payload is shorter. */
	private static final int MIN_DEFERRED_BYTES = 256;

	private static final byte[] NO_BYTES = {};

	private byte[] buf = new byte[128];

	private int length;

	/**
	 * The first large array, which is usually a message's payload. It bypasses the
	 * buffer, so that it is copied only once.
	 */
	private byte[] deferred = NO_BYTES;

	/** Where in the buffer {@link #deferred} belongs. */
	private int deferredOffset;

	/**
	 * Creates a writer for a message that starts with a type byte.
	 * @param type the first byte
	 * @return a new writer
	 */
	public static MsgpackWriter forType(int type) {
		return new MsgpackWriter().writeByte(type);
	}

	/**
	 * Starts a struct.
	 * @return a writer for its fields
	 */
	public StructWriter struct() {
		mapHeader(0);
		return new StructWriter(this, this.length - 1);
	}

	/**
	 * Writes a list.
	 * @param <E> the type of the elements
	 * @param list the elements
	 * @param element writes one element
	 */
	public <E extends @Nullable Object> MsgpackWriter list(List<E> list, BiConsumer<MsgpackWriter, E> element) {
		arrayHeader(list.size());
		for (E value : list) {
			element.accept(this, value);
		}
		return this;
	}

	/**
	 * Writes a map with text keys, in iteration order.
	 * @param <V> the type of the values
	 * @param map the entries
	 * @param value writes one value
	 */
	public <V> MsgpackWriter map(Map<String, V> map, BiConsumer<MsgpackWriter, V> value) {
		mapHeader(map.size());
		for (Map.Entry<String, V> entry : map.entrySet()) {
			value.accept(text(entry.getKey()), entry.getValue());
		}
		return this;
	}

	/**
	 * Writes the header of a map.
	 * @param entries the number of entries that follow
	 */
	public MsgpackWriter mapHeader(int entries) {
		return (entries <= MAX_FIXMAP_OR_FIXARRAY_SIZE) ? writeByte(0x80 | entries) : writeSizeHeader(0xde, entries);
	}

	/**
	 * Writes the header of an array.
	 * @param elements the number of elements that follow
	 */
	public MsgpackWriter arrayHeader(int elements) {
		return (elements <= MAX_FIXMAP_OR_FIXARRAY_SIZE) ? writeByte(0x90 | elements) : writeSizeHeader(0xdc, elements);
	}

	public MsgpackWriter nil() {
		return writeByte(0xc0);
	}

	public MsgpackWriter bool(boolean value) {
		return writeByte(value ? 0xc3 : 0xc2);
	}

	/**
	 * Writes an integer in its shortest form, which is unsigned unless it is negative.
	 */
	public MsgpackWriter integer(long value) {
		if (value >= -32 && value < 0x80) {
			return writeByte((int) value);
		}
		// A negative number needs a bit for its sign.
		long bits = (value < 0) ? ~value << 1 : value;
		int bytes = (bits >>> 8 == 0) ? 1 : (bits >>> 16 == 0) ? 2 : (bits >>> 32 == 0) ? 4 : 8;
		// The format bytes for widths of 1, 2, 4 and 8 bytes are consecutive.
		return writeFormatAndNumber(((value < 0) ? 0xd0 : 0xcc) + Integer.numberOfTrailingZeros(bytes), value, bytes);
	}

	/**
	 * Writes an unsigned 64-bit integer.
	 * @param value all 64 bits
	 */
	public MsgpackWriter unsigned64(long value) {
		return (value < 0) ? writeFormatAndNumber(0xcf, value, Long.BYTES) : integer(value);
	}

	public MsgpackWriter decimal(double value) {
		return writeFormatAndNumber(0xcb, Double.doubleToRawLongBits(value), Double.BYTES);
	}

	/** Writes text as UTF-8. */
	public MsgpackWriter text(String value) {
		return bytes(value.getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * Writes bytes.
	 * @param value the bytes, or {@code null} for nil
	 */
	public MsgpackWriter bytes(byte @Nullable [] value) {
		return (value != null) ? writeBytesHeader(value.length).raw(value) : nil();
	}

	/** Writes bytes without a header. */
	public MsgpackWriter raw(byte[] bytes) {
		if (bytes.length >= MIN_DEFERRED_BYTES && this.deferred.length == 0) {
			this.deferred = bytes;
			this.deferredOffset = this.length;
			return this;
		}
		ensureCapacity(bytes.length);
		System.arraycopy(bytes, 0, this.buf, this.length, bytes.length);
		this.length += bytes.length;
		return this;
	}

	/**
	 * Writes a format byte, followed by a big-endian number.
	 * @param format the first byte
	 * @param value the number, or the length of what follows
	 * @param bytes the width of the number
	 */
	public MsgpackWriter writeFormatAndNumber(int format, long value, int bytes) {
		writeByte(format);
		for (int shift = Byte.SIZE * (bytes - 1); shift >= 0; shift -= Byte.SIZE) {
			writeByte((int) (value >>> shift));
		}
		return this;
	}

	/**
	 * Returns the bytes written so far.
	 * @return a copy
	 */
	public byte[] toByteArray() {
		return toByteArray(0, size());
	}

	/** Returns a new array of a length that has the bytes written so far at an index. */
	public byte[] toByteArray(int at, int arrayLength) {
		int offset = this.deferredOffset;
		byte[] all = new byte[arrayLength];
		System.arraycopy(this.buf, 0, all, at, offset);
		System.arraycopy(this.deferred, 0, all, at + offset, this.deferred.length);
		System.arraycopy(this.buf, offset, all, at + offset + this.deferred.length, this.length - offset);
		return all;
	}

	/** Returns the number of bytes written so far. */
	public int size() {
		return this.length + this.deferred.length;
	}

	/** Writes the name of a field, which is ASCII, without allocating its bytes. */
	MsgpackWriter fieldName(String name) {
		writeBytesHeader(name.length());
		for (int i = 0; i < name.length(); i++) {
			writeByte(name.charAt(i));
		}
		return this;
	}

	/** Adds one to the number of fields in the one-byte header of a struct. */
	void incrementFieldCount(int header) {
		if ((this.buf[header] & MAX_FIXMAP_OR_FIXARRAY_SIZE) == MAX_FIXMAP_OR_FIXARRAY_SIZE) {
			throw new IllegalStateException("A struct can have at most " + MAX_FIXMAP_OR_FIXARRAY_SIZE + " fields");
		}
		this.buf[header]++;
	}

	private MsgpackWriter writeBytesHeader(int size) {
		return (size <= MAX_FIXSTR_BYTES) ? writeByte(0xa0 | size) : writeSizeHeader(0xda, size);
	}

	/** Writes a size in 16 bits, or in 32 bits with the next format. */
	private MsgpackWriter writeSizeHeader(int format16, int size) {
		return (size <= 0xffff) ? writeFormatAndNumber(format16, size, Short.BYTES)
				: writeFormatAndNumber(format16 + 1, size, Integer.BYTES);
	}

	private MsgpackWriter writeByte(int value) {
		ensureCapacity(1);
		this.buf[this.length++] = (byte) value;
		return this;
	}

	private void ensureCapacity(int bytes) {
		if (bytes > this.buf.length - this.length) {
			this.buf = Arrays.copyOf(this.buf, Math.max(2 * this.buf.length, this.length + bytes));
		}
	}

}
