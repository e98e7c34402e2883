package io.membership.internal.wire;

/**
 * LZW as in Go's {@code compress/lzw}, least significant bits first and with literals of
 * 8 bits, which is memberlist's compression. Codes are 9 bits wide at first, and one bit
 * wider when the next code to be defined needs it, up to 12. The encoder starts with a
 * clear code, and sends another when all codes are used.
 */
final class Lzw {

	static final int CLEAR_CODE = 256;

	static final int END_CODE = 257;

	static final int FIRST_DICTIONARY_CODE = 258;

	static final int MIN_WIDTH = 9;

	static final int MAX_WIDTH = 12;

	static final int MAX_CODE = (1 << MAX_WIDTH) - 1;

	private Lzw() {
	}

}
