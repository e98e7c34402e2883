package io.membership.internal.spi.msgpack;

import org.jspecify.annotations.Nullable;

/**
 * Writes the fields of a Go struct as a msgpack map. To produce the same bytes as
 * go-msgpack, callers must write the fields in the ASCII order of their names. Not
 * thread-safe.
 */
public final class StructWriter {

	private final MsgpackWriter out;

	private final int headerOffset;

	StructWriter(MsgpackWriter out, int headerOffset) {
		this.out = out;
		this.headerOffset = headerOffset;
	}

	/**
	 * Writes the name of a field. The caller must write exactly one value next.
	 * @return the writer for the value
	 */
	public MsgpackWriter field(String name) {
		this.out.incrementFieldCount(this.headerOffset);
		return this.out.fieldName(name);
	}

	/**
	 * Writes an unsigned 8-bit integer.
	 * @throws IllegalArgumentException if it is out of range
	 */
	public StructWriter u8(String name, int value) {
		return writeUnsigned(name, value, 0xff);
	}

	/**
	 * Writes an unsigned 16-bit integer.
	 * @throws IllegalArgumentException if it is out of range
	 */
	public StructWriter u16(String name, int value) {
		return writeUnsigned(name, value, 0xffff);
	}

	/**
	 * Writes an unsigned 32-bit integer.
	 * @throws IllegalArgumentException if it is out of range
	 */
	public StructWriter u32(String name, long value) {
		return writeUnsigned(name, value, 0xffff_ffffL);
	}

	public StructWriter u64(String name, long value) {
		field(name).unsigned64(value);
		return this;
	}

	public StructWriter i64(String name, long value) {
		field(name).integer(value);
		return this;
	}

	public StructWriter decimal(String name, double value) {
		field(name).decimal(value);
		return this;
	}

	public StructWriter bool(String name, boolean value) {
		field(name).bool(value);
		return this;
	}

	public StructWriter text(String name, String value) {
		field(name).text(value);
		return this;
	}

	/** Writes bytes, or nil for {@code null}. */
	public StructWriter bytes(String name, byte @Nullable [] value) {
		field(name).bytes(value);
		return this;
	}

	/** Writes an unsigned 64-bit field, unless it is 0. */
	public StructWriter optionalU64(String name, long value) {
		return (value != 0) ? u64(name, value) : this;
	}

	/**
	 * Writes an unsigned 16-bit integer unless it is zero.
	 * @throws IllegalArgumentException if it is out of range
	 */
	public StructWriter optionalU16(String name, int value) {
		return (value != 0) ? u16(name, value) : this;
	}

	/** Writes text unless it is empty. */
	public StructWriter optionalText(String name, String value) {
		return value.isEmpty() ? this : text(name, value);
	}

	/** Writes bytes unless they are {@code null} or empty. */
	public StructWriter optionalBytes(String name, byte @Nullable [] value) {
		return (value == null || value.length == 0) ? this : bytes(name, value);
	}

	private StructWriter writeUnsigned(String name, long value, long max) {
		if (value < 0 || value > max) {
			throw new IllegalArgumentException(name + " " + value + " is not between 0 and " + max);
		}
		return i64(name, value);
	}

}
