package io.membership.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Reads values from a buffer, one after the other. As lenient as go-msgpack: accepts
 * every integer width, raw or bin for text, and raw, bin or an array of integers for
 * bytes. Trusts no length: {@link #nextType()} checks each one against the remaining
 * bytes, so a peer can make the reader neither allocate for missing bytes nor read past
 * the end. Not thread-safe.
 */
final class MsgpackReader {

	/** Most elements of a list and entries of a map: as many as nodes in a push/pull. */
	private static final int MAX_ENTRIES = MessageLimits.MAX_NODES;

	private static final byte[] NO_BYTES = {};

	private static final byte NIL = (byte) 0xc0;

	private static final int FIXED_RAW = 0xa0;

	private static final int FIXED_RAW_LENGTH = 0x1f;

	byte[] buf;

	/** Reads the names of members. */
	Form.ValueReader<String> names = MsgpackReader::text;

	private int position;

	private int end;

	/** Skips unknown fields; exists once there was one. */
	private @Nullable MsgpackScanner scanner;

	/** An unused row of field values. */
	private @Nullable Object @Nullable [] spareRow;

	/** The last boxed number: most members of a cluster have the same port. */
	private Integer lastNumber = 0;

	/** The last result of {@link #repeatedBytes()}. */
	private byte[] lastRepeated = NO_BYTES;

	/** Creates a reader without bytes, for {@link #over}. */
	MsgpackReader() {
		this(NO_BYTES, 0, 0);
	}

	MsgpackReader(byte[] buf, int start, int end) {
		this.buf = buf;
		this.position = start;
		this.end = end;
	}

	/** Continues with other bytes, so that a series of messages needs only one reader. */
	MsgpackReader over(byte[] bytes, int from, int to) {
		this.buf = bytes;
		this.position = from;
		this.end = to;
		return this;
	}

	/** Lets go of the bytes and of the values that were read. */
	void release() {
		over(NO_BYTES, 0, 0);
		if (this.spareRow != null) {
			Arrays.fill(this.spareRow, null);
		}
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
		return this.position;
	}

	/** Returns the number of unread bytes. */
	int remaining() {
		return this.end - this.position;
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

	/** Returns whether the next value is nil; if so, reads it. */
	boolean skippedNil() {
		if (this.position >= this.end || this.buf[this.position] != NIL) {
			return false;
		}
		this.position++;
		return true;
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
		this.position = next;
	}

	/**
	 * Returns the type of the next value. Must precede each call of {@link #header()}.
	 * @throws WireException if the value declares more bytes or elements than remain
	 */
	MsgpackType nextType() throws WireException {
		return nextFormat().type;
	}

	private MsgpackFormat nextFormat() throws WireException {
		int at = position();
		int left = this.end - at;
		if (left > 0) {
			MsgpackFormat format = MsgpackFormat.of(this.buf[at]);
			if (left > format.lengthBytes && format.leastSize(this.buf, at) <= left) {
				return format;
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
	 * Reads the next bytes if they are the expected ones. For a few bytes, a loop is
	 * faster than {@link Arrays#equals}.
	 * @return whether they were read
	 */
	boolean skipped(byte[] expected) {
		int from = this.position;
		if (expected.length > remaining()) {
			return false;
		}
		byte[] bytes = this.buf;
		for (int i = 0; i < expected.length; i++) {
			if (bytes[from + i] != expected[i]) {
				return false;
			}
		}
		this.position = from + expected.length;
		return true;
	}

	/** Reads the length or count of a value that {@link #nextType()} has checked. */
	private int header() {
		MsgpackFormat format = MsgpackFormat.of(this.buf[this.position]);
		int declared = (int) format.declared(this.buf, this.position);
		this.position += 1 + format.lengthBytes;
		return declared;
	}

	/**
	 * Reads the header of the usual short text or bytes. Returns -1, and reads nothing,
	 * if the value is another or truncated.
	 */
	private int shortRawHeader() {
		if (this.position < this.end) {
			int length = (this.buf[this.position] & 0xff) ^ FIXED_RAW;
			if (length <= FIXED_RAW_LENGTH && length < remaining()) {
				this.position++;
				return length;
			}
		}
		return -1;
	}

	/** Reads the header of a struct, whose type {@link #nextType()} has checked. */
	int fields(int max) throws WireException {
		int fields = header();
		if (fields > max) {
			throw malformed("too many fields");
		}
		return fields;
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
		return header();
	}

	void stepOver(int length) {
		this.position += length;
	}

	/** Reads the header of a list or a map, and returns the number of its entries. */
	int entries(MsgpackType type) throws WireException {
		expect(nextType() == type);
		int entries = header();
		if (entries > MAX_ENTRIES) {
			throw new WireException(WireDrop.TOO_LARGE, "list or map is larger than limit (" + entries + ")");
		}
		return entries;
	}

	long integer() throws WireException {
		if (this.position < this.end && this.buf[this.position] >= 0) {
			return this.buf[this.position++];
		}
		MsgpackFormat format = nextFormat();
		expect(format.type == MsgpackType.INTEGER && !format.isAboveLong(this.buf, this.position));
		return format.integer(this.buf, take(format));
	}

	/** Steps over a value of a fixed size, and returns its offset. */
	private int take(MsgpackFormat format) {
		this.position += format.fixedSize;
		return this.position - format.fixedSize;
	}

	/** Reads an integer between 0 and a maximum. */
	Integer unsigned(int max) throws WireException {
		long value = integer();
		expect(value >= 0 && value <= max);
		if (value <= Byte.MAX_VALUE) {
			// the JDK has a box for it
			return (int) value;
		}
		if (this.lastNumber != value) {
			this.lastNumber = (int) value;
		}
		return this.lastNumber;
	}

	/** Reads all 64 bits of an unsigned integer. */
	long unsigned64() throws WireException {
		MsgpackFormat format = nextFormat();
		if (format.isAboveLong(this.buf, this.position)) {
			return format.integer(this.buf, take(format));
		}
		long value = integer();
		expect(value >= 0);
		return value;
	}

	double decimal() throws WireException {
		MsgpackFormat format = nextFormat();
		if (format.type == MsgpackType.INTEGER) {
			return integer();
		}
		expect(format.type == MsgpackType.DECIMAL);
		return format.decimal(this.buf, take(format));
	}

	/** Reads a boolean. Like go-msgpack, takes the numbers 0 and 1 for one. */
	boolean bool() throws WireException {
		MsgpackFormat format = nextFormat();
		byte first = this.buf[this.position];
		expect(first == 0 || first == 1 || format.type == MsgpackType.BOOLEAN);
		this.position++;
		return first == 1 || format == MsgpackFormat.TRUE;
	}

	String text() throws WireException {
		int length = textHeader();
		if (length == 0) {
			return "";
		}
		String text = new String(this.buf, position(), length, StandardCharsets.UTF_8);
		stepOver(length);
		return text;
	}

	/** Reads text, which is valid only until the next use of the view. */
	CharSequence text(TextView view) throws WireException {
		int length = textHeader();
		stepOver(length);
		return view.over(this.buf, this.position - length, length);
	}

	private int textHeader() throws WireException {
		int length = shortRawHeader();
		if (length >= 0) {
			return length;
		}
		expect(nextType() == MsgpackType.BYTES);
		return header();
	}

	byte[] bytes() throws WireException {
		int length = shortRawHeader();
		if (length < 0) {
			MsgpackType type = nextType();
			if (type == MsgpackType.ARRAY) {
				return byteArray(header());
			}
			if (type == MsgpackType.MAP) {
				return byteArray(2 * header());
			}
			expect(type == MsgpackType.BYTES);
			length = header();
		}
		stepOver(length);
		return (length != 0) ? Arrays.copyOfRange(this.buf, this.position - length, this.position) : NO_BYTES;
	}

	/** Reads bytes, usually without a copy: the result shares the reader's buffer. */
	ByteBuffer bytesInPlace() throws WireException {
		if (nextType() != MsgpackType.BYTES) {
			return ByteBuffer.wrap(bytes());
		}
		int length = header();
		stepOver(length);
		return ByteBuffer.wrap(this.buf, this.position - length, length);
	}

	/** Reads a few bytes that most structs have in common; equal ones share an array. */
	byte[] repeatedBytes() throws WireException {
		int from = this.position;
		int length = shortRawHeader();
		if (length == this.lastRepeated.length && skipped(this.lastRepeated)) {
			return this.lastRepeated;
		}
		this.position = from;
		byte[] bytes = bytes();
		if (length > 0) {
			this.lastRepeated = bytes;
		}
		return bytes;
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

	static void expect(boolean condition) throws WireException {
		if (!condition) {
			throw malformed("field has the wrong type or range");
		}
	}

	static WireException malformed(String what) {
		return new WireException(WireDrop.MALFORMED, "malformed message: " + what);
	}

}
