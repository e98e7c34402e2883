package io.membership.internal.spi.msgpack;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.internal.spi.WireException;
import io.membership.internal.wire.WireDrop;
import org.jspecify.annotations.Nullable;

/**
 * Reads consecutive msgpack values from untrusted bytes. Every declared length is checked
 * against the remaining input, so a peer can cause neither a large allocation nor a read
 * past the end.
 * <p>
 * The reader is as lenient as go-msgpack: it accepts every integer width, and both raw
 * and bin for text and bytes. Nil is read as the zero value of the requested type. Not
 * thread-safe.
 */
public final class MsgpackReader {

	/** Maximum size of a list or map: memberlist's limit for the nodes of a push/pull. */
	private static final int MAX_ENTRIES = 1024 * 1024;

	private static final byte[] NO_BYTES = {};

	private final byte[] buf;

	private final int end;

	private final MsgpackScanner scanner = new MsgpackScanner(Long.MAX_VALUE);

	private int position;

	/**
	 * Creates a reader for a range of a buffer.
	 * @param buf the bytes; not modified
	 * @param start offset of the first value
	 * @param end offset after the last byte
	 */
	public MsgpackReader(byte[] buf, int start, int end) {
		this.buf = buf;
		this.position = start;
		this.end = end;
	}

	public int remaining() {
		return this.end - this.position;
	}

	/**
	 * Reads bytes that are not msgpack, such as the payload after a header.
	 * @param length the number of bytes
	 * @return a copy
	 * @throws WireException if fewer bytes remain
	 */
	public byte[] raw(int length) throws WireException {
		if (length > remaining()) {
			throw malformed("truncated");
		}
		return (length != 0) ? Arrays.copyOfRange(this.buf, advance(length), this.position) : NO_BYTES;
	}

	/**
	 * Consumes the next value if it is nil.
	 * @return whether it was nil
	 */
	public boolean skipNil() {
		if (this.position >= this.end || MsgpackFormat.of(this.buf[this.position]) != MsgpackFormat.NIL) {
			return false;
		}
		this.position++;
		return true;
	}

	/**
	 * Reads a struct and continues after it.
	 * @return access to its fields
	 * @throws WireException if it is malformed, or neither a map nor an array
	 */
	public StructReader struct() throws WireException {
		if (skipNil()) {
			return StructReader.EMPTY;
		}
		MsgpackType type = peekFormat().type;
		if (type != MsgpackType.MAP && type != MsgpackType.ARRAY) {
			throw malformed("neither map nor array");
		}
		return StructReader.indexFields(this, readDeclaredLength(), type == MsgpackType.MAP);
	}

	/**
	 * Reads a list. It grows with the elements that are read, not with the declared size.
	 * @param <E> the type of the elements
	 * @param element reads one element
	 * @return an unmodifiable list
	 * @throws WireException if it is malformed or too large
	 */
	public <E extends @Nullable Object> List<E> list(Decoder<E> element) throws WireException {
		int size = readEntryCount(MsgpackType.ARRAY);
		if (size == 0) {
			return List.of();
		}
		List<E> list = new ArrayList<>();
		for (int i = 0; i < size; i++) {
			list.add(element.read(this));
		}
		return Collections.unmodifiableList(list);
	}

	/**
	 * Reads a map with text keys. If a key is repeated, the last value wins.
	 * @param <V> the type of the values
	 * @param value reads one value
	 * @return an unmodifiable map in wire order
	 * @throws WireException if it is malformed or too large
	 */
	public <V> Map<String, V> map(Decoder<V> value) throws WireException {
		int size = readEntryCount(MsgpackType.MAP);
		if (size == 0) {
			return Map.of();
		}
		Map<String, V> map = new LinkedHashMap<>();
		for (int i = 0; i < size; i++) {
			requireValidField(!skipNil());
			map.put(text(), value.read(this));
		}
		return Collections.unmodifiableMap(map);
	}

	/**
	 * Reads an unsigned 64-bit integer.
	 * @return the value; negative from 2^63 on
	 * @throws WireException if the value has another type or is negative
	 */
	public long unsigned64() throws WireException {
		MsgpackFormat format = peekFormat();
		if (format.exceedsSignedLong(this.buf, this.position)) {
			return format.readInteger(this.buf, advance(format.fixedSize));
		}
		long value = integer();
		requireValidField(value >= 0);
		return value;
	}

	/**
	 * Reads a floating-point number, or an integer as one.
	 * @throws WireException if the value has another type
	 */
	public double decimal() throws WireException {
		MsgpackFormat format = peekFormat();
		return (format.type == MsgpackType.DECIMAL) ? format.readDecimal(this.buf, advance(format.fixedSize))
				: integer();
	}

	/**
	 * Reads UTF-8 text.
	 * @return the text; malformed characters are replaced
	 * @throws WireException if the value has another type
	 */
	public String text() throws WireException {
		int length = readTextLength();
		return (length != 0) ? new String(this.buf, advance(length), length, StandardCharsets.UTF_8) : "";
	}

	/**
	 * Reads bytes. Like go-msgpack, also accepts them as the integers of an array or map.
	 * @return a copy
	 * @throws WireException if the value has another type
	 */
	public byte[] bytes() throws WireException {
		MsgpackFormat format = peekFormat();
		if (format.nestedValuesPerElement == 0) {
			return raw(readTextLength());
		}
		byte[] bytes = new byte[format.nestedValuesPerElement * readDeclaredLength()];
		for (int i = 0; i < bytes.length; i++) {
			requireValidField(!skipNil());
			long value = integer();
			requireValidField(value >= 0 && value <= 0xff);
			bytes[i] = (byte) value;
		}
		return bytes;
	}

	/**
	 * Reads bytes without copying them, where the format allows it.
	 * @return a buffer that may share the reader's array
	 * @throws WireException if the value has another type
	 */
	public ByteBuffer bytesInPlace() throws WireException {
		if (peekFormat().type != MsgpackType.BYTES) {
			return ByteBuffer.wrap(bytes());
		}
		int length = readDeclaredLength();
		return ByteBuffer.wrap(this.buf, advance(length), length);
	}

	long integer() throws WireException {
		if (skipNil()) {
			return 0;
		}
		MsgpackFormat format = peekFormat();
		requireValidField(format.type == MsgpackType.INTEGER && !format.exceedsSignedLong(this.buf, this.position));
		return format.readInteger(this.buf, advance(format.fixedSize));
	}

	/** Reads a boolean. Like go-msgpack, also accepts the numbers 0 and 1. */
	boolean bool() throws WireException {
		MsgpackFormat format = peekFormat();
		byte first = this.buf[advance(1)];
		requireValidField(
				first == 0 || first == 1 || format.type == MsgpackType.BOOLEAN || format == MsgpackFormat.NIL);
		return first == 1 || format == MsgpackFormat.TRUE;
	}

	/** Reads the header of text and returns its length in bytes. */
	int readTextLength() throws WireException {
		if (skipNil()) {
			return 0;
		}
		requireValidField(peekFormat().type == MsgpackType.BYTES);
		return readDeclaredLength();
	}

	/** Skips the value of a field, including all nested values. */
	void skipField() throws WireException {
		this.scanner.startAtField(this.position);
		int next = this.scanner.scan(this.buf, this.end);
		if (next == MsgpackScanner.NEED_MORE) {
			throw malformed("truncated");
		}
		this.position = next;
	}

	/** Returns whether a range of the input equals an ASCII name. */
	boolean rangeEquals(int from, int to, String name) {
		boolean equal = to - from == name.length();
		for (int i = 0; equal && i < name.length(); i++) {
			equal = this.buf[from + i] == name.charAt(i);
		}
		return equal;
	}

	int position() {
		return this.position;
	}

	void seek(int offset) {
		this.position = offset;
	}

	/** Skips bytes that are known to exist and returns their offset. */
	int advance(int length) {
		this.position += length;
		return this.position - length;
	}

	/** Returns the format of the next value, after checking its declared size. */
	private MsgpackFormat peekFormat() throws WireException {
		int left = remaining();
		if (left > 0) {
			MsgpackFormat format = MsgpackFormat.of(this.buf[this.position]);
			if (left > format.lengthBytes && format.minEncodedSize(this.buf, this.position) <= left) {
				return format;
			}
		}
		throw malformed("truncated");
	}

	/** Reads the length or count of a value that {@link #peekFormat()} has checked. */
	private int readDeclaredLength() {
		MsgpackFormat format = MsgpackFormat.of(this.buf[this.position]);
		return (int) format.declaredLength(this.buf, advance(1 + format.lengthBytes));
	}

	private int readEntryCount(MsgpackType type) throws WireException {
		if (skipNil()) {
			return 0;
		}
		requireValidField(peekFormat().type == type);
		int entries = readDeclaredLength();
		if (entries > MAX_ENTRIES) {
			throw new WireException(WireDrop.TOO_LARGE, entries + " entries, but at most " + MAX_ENTRIES + " are read");
		}
		return entries;
	}

	static void requireValidField(boolean condition) throws WireException {
		if (!condition) {
			throw malformed("field has the wrong type or range");
		}
	}

	static WireException malformed(String what) {
		return new WireException(WireDrop.MALFORMED, "malformed message: " + what);
	}

	/**
	 * Reads one value, which may be nil.
	 *
	 */
	@FunctionalInterface
	public interface Decoder<V extends @Nullable Object> {

		/**
		 * Reads the next value.
		 * @param in the reader
		 * @throws WireException if it is malformed
		 */
		V read(MsgpackReader in) throws WireException;

	}

}
