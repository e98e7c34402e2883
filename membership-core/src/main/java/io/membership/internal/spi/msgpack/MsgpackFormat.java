package io.membership.internal.spi.msgpack;

/**
 * The formats of msgpack. The first byte of a value selects one; the length of bytes and
 * the number of elements are in that byte too, or in the bytes after it.
 */
enum MsgpackFormat {

	POSITIVE_FIXINT(0x00, 0x7f, MsgpackType.INTEGER),

	FIXMAP(0x80, 0x8f, MsgpackType.MAP),

	FIXARRAY(0x90, 0x9f, MsgpackType.ARRAY),

	FIXSTR(0xa0, 0xbf, MsgpackType.BYTES),

	NIL(0xc0, MsgpackType.NIL, 0, 0),

	RESERVED(0xc1, MsgpackType.EXTENSION, 0, 0),

	FALSE(0xc2, MsgpackType.BOOLEAN, 0, 0),

	TRUE(0xc3, MsgpackType.BOOLEAN, 0, 0),

	BIN8(0xc4, MsgpackType.BYTES, 1, 0),

	BIN16(0xc5, MsgpackType.BYTES, 2, 0),

	BIN32(0xc6, MsgpackType.BYTES, 4, 0),

	EXT8(0xc7, MsgpackType.EXTENSION, 1, 1),

	EXT16(0xc8, MsgpackType.EXTENSION, 2, 1),

	EXT32(0xc9, MsgpackType.EXTENSION, 4, 1),

	FLOAT32(0xca, MsgpackType.DECIMAL, 0, 4),

	FLOAT64(0xcb, MsgpackType.DECIMAL, 0, 8),

	UINT8(0xcc, MsgpackType.INTEGER, 0, 1),

	UINT16(0xcd, MsgpackType.INTEGER, 0, 2),

	UINT32(0xce, MsgpackType.INTEGER, 0, 4),

	UINT64(0xcf, MsgpackType.INTEGER, 0, 8),

	INT8(0xd0, MsgpackType.INTEGER, 0, 1),

	INT16(0xd1, MsgpackType.INTEGER, 0, 2),

	INT32(0xd2, MsgpackType.INTEGER, 0, 4),

	INT64(0xd3, MsgpackType.INTEGER, 0, 8),

	FIXEXT1(0xd4, MsgpackType.EXTENSION, 0, 2),

	FIXEXT2(0xd5, MsgpackType.EXTENSION, 0, 3),

	FIXEXT4(0xd6, MsgpackType.EXTENSION, 0, 5),

	FIXEXT8(0xd7, MsgpackType.EXTENSION, 0, 9),

	FIXEXT16(0xd8, MsgpackType.EXTENSION, 0, 17),

	STR8(0xd9, MsgpackType.BYTES, 1, 0),

	STR16(0xda, MsgpackType.BYTES, 2, 0),

	STR32(0xdb, MsgpackType.BYTES, 4, 0),

	ARRAY16(0xdc, MsgpackType.ARRAY, 2, 0),

	ARRAY32(0xdd, MsgpackType.ARRAY, 4, 0),

	MAP16(0xde, MsgpackType.MAP, 2, 0),

	MAP32(0xdf, MsgpackType.MAP, 4, 0),

	NEGATIVE_FIXINT(0xe0, 0xff, MsgpackType.INTEGER);

	private static final MsgpackFormat[] BY_FIRST_BYTE = new MsgpackFormat[256];

	static {
		for (MsgpackFormat format : values()) {
			for (int first = format.minFormatByte; first <= format.maxFormatByte; first++) {
				BY_FIRST_BYTE[first] = format;
			}
		}
	}

	private final int minFormatByte;

	private final int maxFormatByte;

	final MsgpackType type;

	/** Number of bytes after the first one that hold a length or count. */
	final int lengthBytes;

	/** Number of payload bytes that do not depend on the declared length. */
	final int fixedPayloadBytes;

	/** Size of the format byte, the length bytes and the fixed payload together. */
	final int fixedSize;

	/** Payload bytes per unit of declared length: 1 for bytes and extensions, else 0. */
	final int payloadBytesPerElement;

	/** Number of nested values for each declared element or entry. */
	final int nestedValuesPerElement;

	/** A format with a number in its first byte. */
	MsgpackFormat(int minFormatByte, int maxFormatByte, MsgpackType type) {
		this(minFormatByte, maxFormatByte, type, 0, 0);
	}

	MsgpackFormat(int minFormatByte, MsgpackType type, int lengthBytes, int fixedPayloadBytes) {
		this(minFormatByte, minFormatByte, type, lengthBytes, fixedPayloadBytes);
	}

	MsgpackFormat(int minFormatByte, int maxFormatByte, MsgpackType type, int lengthBytes, int fixedPayloadBytes) {
		this.minFormatByte = minFormatByte;
		this.maxFormatByte = maxFormatByte;
		this.type = type;
		this.lengthBytes = lengthBytes;
		this.fixedPayloadBytes = fixedPayloadBytes;
		this.fixedSize = 1 + lengthBytes + fixedPayloadBytes;
		this.payloadBytesPerElement = (type == MsgpackType.BYTES || type == MsgpackType.EXTENSION) ? 1 : 0;
		this.nestedValuesPerElement = (type == MsgpackType.MAP) ? 2 : (type == MsgpackType.ARRAY) ? 1 : 0;
	}

	/** Returns the format of a value. */
	static MsgpackFormat of(byte first) {
		return BY_FIRST_BYTE[first & 0xff];
	}

	/**
	 * Returns the declared length of bytes, or number of elements or entries.
	 * @param buf holds the value at least as far as its length
	 * @param offset offset of the value
	 */
	long declaredLength(byte[] buf, int offset) {
		return (this.lengthBytes == 0) ? (buf[offset] & 0xff) - this.minFormatByte
				: readUnsigned(buf, offset + 1, this.lengthBytes);
	}

	/**
	 * Returns the least size of a value: each nested one takes at least a byte.
	 * @param buf holds the value at least as far as its length
	 * @param offset offset of the value
	 */
	long minEncodedSize(byte[] buf, int offset) {
		return this.fixedSize
				+ (this.payloadBytesPerElement + this.nestedValuesPerElement) * declaredLength(buf, offset);
	}

	/** Returns whether a complete value is an integer of 2^63 or more. */
	boolean exceedsSignedLong(byte[] buf, int offset) {
		return this == UINT64 && buf[offset + 1] < 0;
	}

	/**
	 * Reads an integer that is entirely in the buffer. An unsigned value of 2^63 or more
	 * becomes negative.
	 */
	long readInteger(byte[] buf, int offset) {
		if (this.fixedPayloadBytes == 0) {
			return buf[offset];
		}
		long bits = readUnsigned(buf, offset + 1, this.fixedPayloadBytes);
		int unused = Long.SIZE - Byte.SIZE * this.fixedPayloadBytes;
		return (this.minFormatByte >= INT8.minFormatByte) ? bits << unused >> unused : bits;
	}

	/** Reads a complete floating-point number of either width. */
	double readDecimal(byte[] buf, int offset) {
		long bits = readUnsigned(buf, offset + 1, this.fixedPayloadBytes);
		return (this == FLOAT32) ? Float.intBitsToFloat((int) bits) : Double.longBitsToDouble(bits);
	}

	/** Reads an unsigned number, highest byte first. */
	static long readUnsigned(byte[] buf, int offset, int bytes) {
		long value = 0;
		for (int i = 0; i < bytes; i++) {
			value = value << 8 | buf[offset + i] & 0xff;
		}
		return value;
	}

}
