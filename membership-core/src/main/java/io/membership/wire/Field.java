package io.membership.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.ToLongFunction;

import org.jspecify.annotations.Nullable;

/**
 * A field of a struct: its name on the wire, its form, and the component of the record
 * that holds it.
 *
 * @param <T> the record
 * @param <V> the type of the component
 */
final class Field<T, V extends @Nullable Object> {

	private static final int FIXED_RAW = 0xa0;

	/** Longest name with a header of one byte. */
	private static final int MAX_NAME = 31;

	/** The encoded name: a header of one byte, and the name in ASCII. */
	private final byte[] key;

	private final V zero;

	private final Form.ValueReader<V> reader;

	private final FieldWriter<T> writer;

	private final boolean optional;

	private Field(String name, V zero, Form.ValueReader<V> reader, FieldWriter<T> writer) {
		this(key(name), zero, reader, writer, false);
	}

	private Field(byte[] key, V zero, Form.ValueReader<V> reader, FieldWriter<T> writer, boolean optional) {
		this.key = key;
		this.zero = zero;
		this.reader = reader;
		this.writer = writer;
		this.optional = optional;
	}

	/** An integer of 8 bits, unsigned. */
	static <T> Field<T, Integer> u8(String name, ToLongFunction<T> getter) {
		return new Field<>(name, 0, (in) -> in.unsigned(0xff), new FieldWriter.OfNumber<>(name, getter, 0, 0xff));
	}

	/** An integer of 16 bits, unsigned. */
	static <T> Field<T, Integer> u16(String name, ToLongFunction<T> getter) {
		return new Field<>(name, 0, (in) -> in.unsigned(0xffff), new FieldWriter.OfNumber<>(name, getter, 0, 0xffff));
	}

	/** An integer of 32 bits, unsigned. */
	static <T> Field<T, Long> u32(String name, ToLongFunction<T> getter) {
		return new Field<>(name, 0L, Field::unsigned32, new FieldWriter.OfNumber<>(name, getter, 0, 0xffff_ffffL));
	}

	/** An integer of 64 bits, unsigned: values of 2^63 and more are negative here. */
	static <T> Field<T, Long> u64(String name, Function<T, Long> getter) {
		return value(name, Form.U64, getter);
	}

	/** An integer of 64 bits, signed. */
	static <T> Field<T, Long> i64(String name, ToLongFunction<T> getter) {
		return new Field<>(name, 0L, MsgpackReader::integer,
				new FieldWriter.OfNumber<>(name, getter, Long.MIN_VALUE, Long.MAX_VALUE));
	}

	/**
	 * A signed integer; a value that does not fit into 32 bits becomes the nearest one
	 * that does.
	 */
	static <T> Field<T, Integer> i32(String name, ToLongFunction<T> getter) {
		return new Field<>(name, 0, Field::nearest32,
				new FieldWriter.OfNumber<>(name, getter, Long.MIN_VALUE, Long.MAX_VALUE));
	}

	static <T> Field<T, Double> decimal(String name, Function<T, Double> getter) {
		return value(name, Form.DECIMAL, getter);
	}

	static <T> Field<T, Boolean> bool(String name, Function<T, Boolean> getter) {
		return value(name, Form.BOOLEAN, getter);
	}

	static <T> Field<T, String> text(String name, Function<T, String> getter) {
		return new Field<>(name, "", MsgpackReader::text, new FieldWriter.OfText<>(getter));
	}

	/** The name of a member; the reader may know it already. */
	static <T> Field<T, String> memberName(String name, Function<T, String> getter) {
		return new Field<>(name, "", (in) -> in.names.read(in), new FieldWriter.OfText<>(getter));
	}

	/** Bytes, or {@code null} for nil. */
	static <T> Field<T, byte @Nullable []> bytes(String name, Function<T, byte @Nullable []> getter) {
		return new Field<>(name, Form.NULLABLE_BYTES.zero(), MsgpackReader::bytes, new FieldWriter.OfBytes<>(getter));
	}

	/** Like {@link #bytes}, for a few bytes that most members have in common. */
	static <T> Field<T, byte @Nullable []> repeatedBytes(String name, Function<T, byte @Nullable []> getter) {
		return new Field<>(name, Form.NULLABLE_BYTES.zero(), MsgpackReader::repeatedBytes,
				new FieldWriter.OfBytes<>(getter));
	}

	/** A value of any form. */
	static <T, V extends @Nullable Object> Field<T, V> value(String name, Form<V> form, Function<T, V> getter) {
		return new Field<>(name, form.zero(), form::read, new FieldWriter.OfForm<>(form, getter));
	}

	private static long unsigned32(MsgpackReader in) throws WireException {
		long value = in.integer();
		MsgpackReader.expect(value >>> 32 == 0);
		return value;
	}

	private static int nearest32(MsgpackReader in) throws WireException {
		return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, in.integer()));
	}

	private static byte[] key(String name) {
		byte[] ascii = name.getBytes(StandardCharsets.US_ASCII);
		if (ascii.length > MAX_NAME) {
			throw new IllegalArgumentException(name + " is longer than " + MAX_NAME + " bytes");
		}
		byte[] key = new byte[1 + ascii.length];
		key[0] = (byte) (FIXED_RAW | ascii.length);
		System.arraycopy(ascii, 0, key, 1, ascii.length);
		return key;
	}

	/** Returns a copy that is omitted when it is zero or empty. */
	Field<T, V> omitEmpty() {
		return new Field<>(this.key, this.zero, this.reader, this.writer, true);
	}

	/** Returns the number of bytes of name and value; 0 if the field is omitted. */
	int size(T struct) {
		int size = FieldWriter.sizeInline(this.writer, struct, this.optional);
		return (size != 0) ? this.key.length + size : 0;
	}

	/** Writes name and value unless the field is omitted, and returns the next offset. */
	int write(byte[] buf, int at, T struct) {
		int valueAt = at + this.key.length;
		int next = FieldWriter.writeInline(this.writer, buf, valueAt, struct, this.optional);
		if (next == valueAt) {
			return at;
		}
		MsgpackOutput.raw(buf, at, this.key);
		return next;
	}

	/** Reads the value of the field. */
	V read(MsgpackReader in) throws WireException {
		return in.skippedNil() ? this.zero : this.reader.read(in);
	}

	V zero() {
		return this.zero;
	}

	/** Reads the name of the next field if it is that of this one. */
	boolean skippedName(MsgpackReader in) {
		return in.skipped(this.key);
	}

	/** Returns whether the field has this name. Case-sensitive, as in the peers. */
	boolean isNamed(byte[] buf, int offset, int length) {
		return this.key.length == 1 + length
				&& Arrays.equals(this.key, 1, this.key.length, buf, offset, offset + length);
	}

	/** Compares by the names' bytes, which is the order of fields on the wire. */
	static int byName(Field<?, ?> one, Field<?, ?> other) {
		return Arrays.compareUnsigned(one.key, 1, one.key.length, other.key, 1, other.key.length);
	}

}
