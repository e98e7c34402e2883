package io.membership.internal.spi.msgpack;

/** The types of msgpack values that a peer's decoder distinguishes. */
public enum MsgpackType {

	/** A missing value. */
	NIL,
	/** {@code true} or {@code false}. */
	BOOLEAN,
	/** An integer of any width. */
	INTEGER,
	/** A floating-point number. */
	DECIMAL,
	/** Text or bytes: every peer accepts either format for both. */
	BYTES,
	/** An array. */
	ARRAY,
	/** A map. */
	MAP,
	/** An extension, which no peer sends. */
	EXTENSION;

	/**
	 * Returns the type of a value.
	 * @param first the first byte of the value
	 */
	public static MsgpackType of(byte first) {
		return MsgpackFormat.of(first).type;
	}

}
