package io.membership.internal.wire;

import io.membership.internal.spi.WireException;

/**
 * The decoder of {@link Lzw}. Confined to one thread; its table is reused.
 * <p>
 * Dictionary entry <i>n</i> consists of the output of the <i>n</i>th code that was read,
 * plus the next byte of output. The decoder therefore stores only the offset at which the
 * output of each code starts, and expands an entry by copying from earlier output.
 * <p>
 * The offsets alone determine the length of the output. So a first pass only counts, and
 * a second one decodes into an array of the exact size. A decompression bomb is refused
 * while counting.
 */
final class LzwDecoder {

	private static final byte[] NO_OUTPUT = {};

	/** One offset for the start of each dictionary entry, and one to end the last. */
	private static final int MAX_OFFSETS = Lzw.MAX_CODE - Lzw.FIRST_DICTIONARY_CODE + 2;

	/** The size of the fixed-length copy. Most dictionary entries are shorter. */
	private static final int COPY_BLOCK_BYTES = 32;

	private int[] codeOffsets = {};

	/**
	 * Decodes up to the end code; ignores any bytes after it.
	 * @param max most bytes of output
	 * @throws WireException if a code is invalid, the end code is missing, or the output
	 * would exceed the limit
	 */
	byte[] decode(byte[] in, int off, int len, int max) throws WireException {
		// Each code takes more than a byte, so there are fewer codes than input bytes.
		int codes = Math.min(len, MAX_OFFSETS);
		if (this.codeOffsets.length < codes) {
			this.codeOffsets = new int[codes];
		}
		byte[] out = new byte[decodeInto(in, off, off + len, max, NO_OUTPUT)];
		decodeInto(in, off, off + len, max, out);
		return out;
	}

	/**
	 * Decodes as much as fits into the output, and returns the length of the whole
	 * output.
	 */
	private int decodeInto(byte[] in, int off, int end, int max, byte[] out) throws WireException {
		int[] starts = this.codeOffsets;
		int at = off;
		int bits = 0;
		int bitCount = 0;
		int width = Lzw.MIN_WIDTH;
		int count = 0;
		int total = 0;
		while (true) {
			while (bitCount < width) {
				if (at == end) {
					throw new WireException(WireDrop.COMPRESSION_INVALID, "compressed data is truncated");
				}
				bits |= (in[at++] & 0xff) << bitCount;
				bitCount += 8;
			}
			int code = bits & (1 << width) - 1;
			bits >>>= width;
			bitCount -= width;
			if (code == Lzw.END_CODE) {
				return total;
			}
			if (code == Lzw.CLEAR_CODE) {
				width = Lzw.MIN_WIDTH;
				count = 0;
				continue;
			}
			if (count < MAX_OFFSETS) {
				if (Lzw.FIRST_DICTIONARY_CODE + count == 1 << width && width < Lzw.MAX_WIDTH) {
					width++;
				}
				starts[count++] = total;
			}
			int from = 0;
			int length = 1;
			if (code >= Lzw.FIRST_DICTIONARY_CODE) {
				int index = code - Lzw.FIRST_DICTIONARY_CODE;
				if (index + 1 >= count) {
					throw new WireException(WireDrop.COMPRESSION_INVALID, "compressed data has an invalid code");
				}
				from = starts[index];
				length += starts[index + 1] - from;
			}
			if (length > max - total) {
				throw new WireException(WireDrop.TOO_LARGE, "compressed data may expand to at most " + max + " bytes");
			}
			if (total + length <= out.length) {
				expandCode(out, total, code, length, from);
			}
			total += length;
		}
	}

	private static void expandCode(byte[] out, int to, int code, int length, int from) {
		if (code < Lzw.CLEAR_CODE) {
			out[to] = (byte) code;
			return;
		}
		if (length <= COPY_BLOCK_BYTES && from + length <= to && COPY_BLOCK_BYTES <= out.length - to) {
			// Copying a fixed length is faster. Later codes overwrite the surplus.
			System.arraycopy(out, from, out, to, COPY_BLOCK_BYTES);
			return;
		}
		// Copy the last byte separately. If the entry was defined by the previous code,
		// that byte is the first one that this call writes.
		System.arraycopy(out, from, out, to, length - 1);
		out[to + length - 1] = out[from + length - 1];
	}

}
