package io.membership.wire;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Reads values from a buffer, one after the other. As lenient as go-msgpack: accepts
 * every integer width, raw or bin for text, and raw, bin or an array of integers for
 * bytes. Trusts no length: {@link #nextType()} checks each one against the remaining
 * bytes, so a peer can make the reader neither allocate for missing bytes nor read past
 * the end.
 */
final class MsgpackReader {

	/** Most elements of a list and entries of a map: as many as nodes in a push/pull. */
	private static final int MAX_ENTRIES = MessageLimits.MAX_NODES;

	private static final byte[] NO_BYTES = {};

	final byte[] buf;

	private final int end;

	/** Skips unknown fields; exists once there was one. */
	private @Nullable MsgpackScanner scanner;

	private final MsgpackInput in;

	/** An unused row of field values. */
	private @Nullable Object @Nullable [] spareRow;

	/** The last boxed number: most members of a cluster have the same port. */
	private Integer lastNumber = 0;

	MsgpackReader(byte[] buf, int start, int end) {
		this.buf = buf;
		this.end = end;
		this.in = new MsgpackInput(buf, start);
	}

	/**
	 * Reads the next value, with all nested ones.
	 * @throws WireException if it is truncated or malformed
	 */
	<V extends @Nullable Object> V read(Form<V> form) throws WireException {
		return skippedNil() ? form.zero() : form.read(this);
	}

	/** Returns the offset of the first unread byte. */
	int position() {
		return this.in.position();
	}

	/**
	 * Returns the next bytes.
	 * @throws WireException if there are fewer
	 */
	byte[] tail(int length) throws WireException {
		int from = position();
		if (length > this.end - from) {
			throw malformed("truncated");
		}
		return Arrays.copyOfRange(this.buf, from, from + length);
	}

	/** Returns all remaining bytes. */
	byte[] rest() {
		return Arrays.copyOfRange(this.buf, position(), this.end);
	}

	/** Returns whether the next value is nil; if so, reads it. */
	boolean skippedNil() {
		return position() < this.end && this.in.skippedNil();
	}

	/** Skips the value of an unknown field. */
	void skipValue() throws WireException {
		if (this.scanner == null) {
			this.scanner = new MsgpackScanner(Long.MAX_VALUE);
		}
		this.scanner.startAtField(position());
		int next = this.scanner.scan(this.buf, this.end);
		if (next == MsgpackScanner.NEED_MORE) {
			throw malformed("truncated");
		}
		this.in.moveTo(next);
	}

	/**
	 * Returns the type of the next value. Must precede each use of the input.
	 * @throws WireException if the value declares more bytes or elements than remain
	 */
	MsgpackType nextType() throws WireException {
		int at = position();
		int left = this.end - at;
		if (left > 0) {
			MsgpackFormat format = MsgpackFormat.of(this.buf[at]);
			if (left > format.lengthBytes && format.leastSize(this.buf, at) <= left) {
				return format.type;
			}
		}
		throw malformed("truncated");
	}

	/**
	 * Returns a row with the zero values of a struct, to be filled with its fields and
	 * given back.
	 */
	@Nullable Object[] takeRow(@Nullable Object[] zeros) {
		@Nullable Object[] row = this.spareRow;
		if (row == null || row.length < zeros.length) {
			return zeros.clone();
		}
		this.spareRow = null;
		System.arraycopy(zeros, 0, row, 0, zeros.length);
		return row;
	}

	void giveBack(@Nullable Object[] row) {
		this.spareRow = row;
	}

	/**
	 * Reads the name of a field if it is the expected one.
	 * @param key the encoded name
	 * @return whether it was read
	 */
	boolean skippedKey(byte[] key) {
		int from = position();
		int to = from + key.length;
		if (to > this.end || !Arrays.equals(key, 0, key.length, this.buf, from, to)) {
			return false;
		}
		this.in.moveTo(to);
		return true;
	}

	/** Reads the header of a map with a limited number of entries. */
	int mapHeader(int max) throws WireException {
		int entries = this.in.header();
		expectFields(entries <= max);
		return entries;
	}

	/** Reads the header of an array with a limited number of elements. */
	int arrayHeader(int max) throws WireException {
		int elements = this.in.header();
		expectFields(elements <= max);
		return elements;
	}

	/**
	 * Reads the header of a field's name. Like go-msgpack, takes nil for an empty one.
	 */
	int nameHeader() throws WireException {
		if (skippedNil()) {
			return 0;
		}
		if (nextType() != MsgpackType.BYTES) {
			throw malformed("field name is not a string");
		}
		return this.in.header();
	}

	void stepOver(int length) {
		this.in.moveTo(position() + length);
	}

	/** Reads a list. It grows with the elements read, not by the declared count. */
	<E extends @Nullable Object> List<E> list(Form<E> element) throws WireException {
		expect(nextType() == MsgpackType.ARRAY);
		int entries = limited(this.in.header());
		if (entries == 0) {
			return List.of();
		}
		List<E> list = new ArrayList<>();
		for (int i = 0; i < entries; i++) {
			list.add(read(element));
		}
		return Collections.unmodifiableList(list);
	}

	/** Reads a map in the order of the wire; the last of equal keys wins. */
	<E> Map<String, E> map(Form<E> element) throws WireException {
		expect(nextType() == MsgpackType.MAP);
		int entries = limited(this.in.header());
		if (entries == 0) {
			return Map.of();
		}
		Map<String, E> map = new LinkedHashMap<>();
		for (int i = 0; i < entries; i++) {
			map.put(text(), read(element));
		}
		return Collections.unmodifiableMap(map);
	}

	/** Reads floating-point numbers; nil is read as 0. */
	double[] decimals() throws WireException {
		expect(nextType() == MsgpackType.ARRAY);
		double[] decimals = new double[limited(this.in.header())];
		for (int i = 0; i < decimals.length; i++) {
			decimals[i] = skippedNil() ? 0 : decimal();
		}
		return decimals;
	}

	long integer() throws WireException {
		expect(nextType() == MsgpackType.INTEGER && !this.in.isAboveLong());
		return this.in.integer();
	}

	/** Reads an integer between 0 and a maximum. */
	Integer unsigned(int max) throws WireException {
		long value = integer();
		expect(value >= 0 && value <= max);
		if (this.lastNumber != value) {
			this.lastNumber = (int) value;
		}
		return this.lastNumber;
	}

	/** Reads an unsigned integer of 32 bits. */
	long unsigned32() throws WireException {
		long value = integer();
		expect(value >>> 32 == 0);
		return value;
	}

	/** Reads all 64 bits of an unsigned integer. */
	long unsigned64() throws WireException {
		if (nextType() == MsgpackType.INTEGER && this.in.isAboveLong()) {
			return this.in.integer();
		}
		long value = integer();
		expect(value >= 0);
		return value;
	}

	/** Reads an integer, and returns the nearest one of 32 bits. */
	int nearest32() throws WireException {
		return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, integer()));
	}

	double decimal() throws WireException {
		MsgpackType type = nextType();
		if (type == MsgpackType.INTEGER) {
			return integer();
		}
		expect(type == MsgpackType.DECIMAL);
		return this.in.decimal();
	}

	/** Reads a boolean. Like go-msgpack, takes the numbers 0 and 1 for one. */
	boolean bool() throws WireException {
		MsgpackType type = nextType();
		byte first = this.buf[position()];
		if (first == 0 || first == 1) {
			return this.in.integer() == 1;
		}
		expect(type == MsgpackType.BOOLEAN);
		return this.in.bool();
	}

	String text() throws WireException {
		expect(nextType() == MsgpackType.BYTES);
		int length = this.in.header();
		if (length == 0) {
			return "";
		}
		String text = new String(this.buf, position(), length, StandardCharsets.UTF_8);
		stepOver(length);
		return text;
	}

	byte[] bytes() throws WireException {
		MsgpackType type = nextType();
		if (type == MsgpackType.ARRAY) {
			return byteArray(this.in.header());
		}
		if (type == MsgpackType.MAP) {
			return byteArray(2 * this.in.header());
		}
		expect(type == MsgpackType.BYTES);
		int length = this.in.header();
		return (length != 0) ? this.in.payload(length) : NO_BYTES;
	}

	/**
	 * Reads bytes encoded as an array of integers, or, like go-msgpack, as the keys and
	 * values of a map.
	 */
	private byte[] byteArray(int length) throws WireException {
		byte[] bytes = new byte[length];
		for (int i = 0; i < bytes.length; i++) {
			long value = integer();
			expect(value >= 0 && value <= 0xff);
			bytes[i] = (byte) value;
		}
		return bytes;
	}

	private static int limited(int entries) throws WireException {
		if (entries > MAX_ENTRIES) {
			throw new WireException(WireDrop.TOO_LARGE, "list or map is larger than limit (" + entries + ")");
		}
		return entries;
	}

	private static void expectFields(boolean condition) throws WireException {
		if (!condition) {
			throw malformed("too many fields");
		}
	}

	private static void expect(boolean condition) throws WireException {
		if (!condition) {
			throw malformed("field has the wrong type or range");
		}
	}

	static WireException malformed(String what) {
		return new WireException(WireDrop.MALFORMED, "malformed message: " + what);
	}

}
