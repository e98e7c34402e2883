package io.membership.wire;

import java.util.Arrays;

import io.membership.Internal;

/**
 * Reads the parts of msgpack values, one after the other. The caller has checked that the
 * part is complete, and has looked at {@link #nextType()}: this class checks neither. Not
 * thread-safe.
 */
@Internal
public final class MsgpackInput {

	private final byte[] buf;

	private int position;

	/**
	 * Creates an input.
	 * @param buf the bytes; not changed by the input
	 * @param offset offset of the first value
	 */
	public MsgpackInput(byte[] buf, int offset) {
		this.buf = buf;
		this.position = offset;
	}

	/**
	 * Returns the offset of the next part.
	 * @return the offset of the first unread byte
	 */
	public int position() {
		return this.position;
	}

	/**
	 * Returns the type of the next value.
	 * @return its type
	 */
	public MsgpackType nextType() {
		return nextFormat().type;
	}

	private MsgpackFormat nextFormat() {
		return MsgpackFormat.of(this.buf[this.position]);
	}

	/**
	 * Reads the next value if it is nil.
	 * @return whether it was nil
	 */
	public boolean skippedNil() {
		if (nextFormat() != MsgpackFormat.NIL) {
			return false;
		}
		this.position++;
		return true;
	}

	/**
	 * Reads the header of text, bytes, an array or a map. Their content comes next.
	 * @return the number of bytes, elements or entries
	 */
	public int header() {
		MsgpackFormat format = nextFormat();
		int declared = (int) format.declared(this.buf, this.position);
		this.position += 1 + format.lengthBytes;
		return declared;
	}

	/**
	 * Reads the content of text or bytes.
	 * @param length their length, from the header
	 * @return a copy
	 */
	public byte[] payload(int length) {
		this.position += length;
		return Arrays.copyOfRange(this.buf, this.position - length, this.position);
	}

	/**
	 * Reads a boolean.
	 * @return the value
	 */
	public boolean bool() {
		return MsgpackFormat.of(this.buf[this.position++]) == MsgpackFormat.TRUE;
	}

	/**
	 * Returns whether the next value is an integer of 2^63 or more.
	 * @return whether {@link #integer()} will return a negative number for it
	 */
	public boolean isAboveLong() {
		return nextFormat().isAboveLong(this.buf, this.position);
	}

	/**
	 * Reads an integer.
	 * @return the value, or all 64 bits of a larger one
	 */
	public long integer() {
		MsgpackFormat format = nextFormat();
		this.position += format.fixedSize;
		return format.integer(this.buf, this.position - format.fixedSize);
	}

	/**
	 * Reads a floating-point number of either width.
	 * @return the value
	 */
	public double decimal() {
		MsgpackFormat format = nextFormat();
		this.position += format.fixedSize;
		return format.decimal(this.buf, this.position - format.fixedSize);
	}

}
