package io.membership.internal.spi.msgpack;

import java.util.List;
import java.util.Map;

import io.membership.internal.spi.WireException;
import io.membership.internal.spi.msgpack.MsgpackReader.Decoder;
import io.membership.internal.wire.WireBytes;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a Go struct by name. A missing or nil field has its zero value, and
 * unknown fields are ignored. Names are case-sensitive.
 * <p>
 * Like go-msgpack, the reader also accepts a struct as an array without names. To support
 * that, callers must read each field once, in the order of the Go declaration. Not
 * thread-safe.
 */
public final class StructReader {

	/** Well above the size of any struct, and small enough to be harmless. */
	private static final int MAX_FIELDS = 64;

	/** A struct without fields. Unlike other instances, it is thread-safe. */
	public static final StructReader EMPTY = new StructReader(new MsgpackReader(new byte[0], 0, 0), new int[0], true);

	private final MsgpackReader in;

	/** Two offsets for each field: its name, and its value directly after the name. */
	private final int[] fieldOffsets;

	private final boolean hasFieldNames;

	/** The number of fields that have been read from an array. */
	private int fieldsRead;

	private StructReader(MsgpackReader in, int[] fieldOffsets, boolean hasFieldNames) {
		this.in = in;
		this.fieldOffsets = fieldOffsets;
		this.hasFieldNames = hasFieldNames;
	}

	/**
	 * Reads a request whose fields have names, so that they can be read in any order.
	 * @param value the bytes of one complete msgpack value
	 * @throws WireException if it is malformed, or neither a map nor nil
	 */
	public static StructReader ofMap(byte[] value) throws WireException {
		if (MsgpackType.of(value[0]) == MsgpackType.ARRAY) {
			throw WireException.malformed("malformed request: not a map");
		}
		return new MsgpackReader(value, 0, value.length).struct();
	}

	/** Locates the fields of a struct whose header has been read. */
	static StructReader indexFields(MsgpackReader in, int fields, boolean named) throws WireException {
		if (fields == 0) {
			return EMPTY;
		}
		if (fields > MAX_FIELDS) {
			throw MsgpackReader.malformed("too many fields");
		}
		int[] offsets = new int[2 * fields];
		for (int i = 0; i < offsets.length; i += 2) {
			offsets[i] = in.advance(named ? in.readTextLength() : 0);
			offsets[i + 1] = in.position();
			in.skipField();
		}
		return new StructReader(in, offsets, named);
	}

	/**
	 * Reads a field of any type. If its name is repeated, the last value wins.
	 * @param <V> the type of the value
	 * @param name the name of the field
	 * @param decoder reads a value that is not nil
	 * @param zero the value of a missing or nil field
	 * @throws WireException if it is malformed
	 */
	public <V extends @Nullable Object> V field(String name, Decoder<V> decoder, V zero) throws WireException {
		int element = this.hasFieldNames ? -1 : 2 * this.fieldsRead++;
		V value = zero;
		for (int i = 0; i < this.fieldOffsets.length; i += 2) {
			if (this.hasFieldNames ? this.in.rangeEquals(this.fieldOffsets[i], this.fieldOffsets[i + 1], name)
					: i == element) {
				int resume = this.in.position();
				this.in.seek(this.fieldOffsets[i + 1]);
				value = this.in.skipNil() ? zero : decoder.read(this.in);
				this.in.seek(resume);
			}
		}
		return value;
	}

	/**
	 * Reads a nested struct.
	 * @return access to its fields
	 * @throws WireException if it has another type
	 */
	public StructReader struct(String name) throws WireException {
		return field(name, MsgpackReader::struct, EMPTY);
	}

	/**
	 * Reads an integer within a range.
	 * @param name the name of the field
	 * @param min the smallest accepted value
	 * @param max the largest accepted value
	 * @throws WireException if it has another type or is out of range
	 */
	public long integer(String name, long min, long max) throws WireException {
		long value = i64(name);
		MsgpackReader.requireValidField(value >= min && value <= max);
		return value;
	}

	/**
	 * Reads an unsigned 8-bit integer.
	 * @throws WireException if it has another type or is out of range
	 */
	public int u8(String name) throws WireException {
		return (int) integer(name, 0, 0xff);
	}

	/**
	 * Reads an unsigned 16-bit integer.
	 * @throws WireException if it has another type or is out of range
	 */
	public int u16(String name) throws WireException {
		return (int) integer(name, 0, 0xffff);
	}

	/**
	 * Reads an unsigned 32-bit integer.
	 * @throws WireException if it has another type or is out of range
	 */
	public long u32(String name) throws WireException {
		return integer(name, 0, 0xffff_ffffL);
	}

	/**
	 * Reads an unsigned 64-bit integer.
	 * @return the value; negative from 2^63 on
	 * @throws WireException if it has another type or is out of range
	 */
	public long u64(String name) throws WireException {
		return field(name, MsgpackReader::unsigned64, 0L);
	}

	/**
	 * Reads a signed integer and clamps it to 32 bits.
	 * @throws WireException if it has another type
	 */
	public int i32(String name) throws WireException {
		return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, i64(name)));
	}

	/**
	 * Reads a signed 64-bit integer.
	 * @throws WireException if it has another type or is out of range
	 */
	public long i64(String name) throws WireException {
		return field(name, MsgpackReader::integer, 0L);
	}

	/**
	 * Reads a floating-point number.
	 * @throws WireException if it has another type
	 */
	public double decimal(String name) throws WireException {
		return field(name, MsgpackReader::decimal, 0.0);
	}

	/**
	 * Reads a boolean.
	 * @throws WireException if it has another type
	 */
	public boolean bool(String name) throws WireException {
		return field(name, MsgpackReader::bool, false);
	}

	/**
	 * Reads text.
	 * @throws WireException if it has another type
	 */
	public String text(String name) throws WireException {
		return field(name, MsgpackReader::text, "");
	}

	/**
	 * Reads bytes.
	 * @return the value, or {@code null} if it is missing or nil
	 * @throws WireException if it has another type
	 */
	@SuppressWarnings("NullAway") // NullAway ignores nullable type arguments.
	public byte @Nullable [] bytes(String name) throws WireException {
		return field(name, MsgpackReader::bytes, null);
	}

	/**
	 * Reads a list of texts.
	 * @return an unmodifiable list
	 * @throws WireException if it has another type
	 */
	public List<String> texts(String name) throws WireException {
		return field(name, (value) -> value.list(MsgpackReader::text), List.of());
	}

	/**
	 * Reads a map of texts.
	 * @return an unmodifiable map in wire order
	 * @throws WireException if it has another type
	 */
	public Map<String, String> textMap(String name) throws WireException {
		return field(name, (value) -> value.map(MsgpackReader::text), Map.of());
	}

	/** Returns the bytes of a field; treats an absent field as empty. */
	public byte[] bytesOrEmpty(String name) throws WireException {
		return WireBytes.orEmpty(bytes(name));
	}

}
