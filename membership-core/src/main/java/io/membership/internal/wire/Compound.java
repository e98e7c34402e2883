package io.membership.internal.wire;

import java.nio.ByteBuffer;
import java.util.List;

/** Several messages in one packet: a count, a table of lengths, and the parts. */
final class Compound {

	/** Maximum number of parts; the count is one byte. */
	static final int MAX_PARTS = 255;

	private static final int MAX_PART_BYTES = 0xffff;

	private Compound() {
	}

	/**
	 * Joins messages.
	 * @param parts 1 to {@value #MAX_PARTS} encoded messages
	 * @return a compound message
	 */
	static byte[] join(List<byte[]> parts) {
		int length = 2 + 2 * parts.size();
		for (byte[] part : parts) {
			if (part.length > MAX_PART_BYTES) {
				throw new IllegalArgumentException("A message of " + part.length + " bytes does not fit into a packet");
			}
			length += part.length;
		}
		ByteBuffer compound = ByteBuffer.allocate(length);
		compound.put((byte) MessageType.COMPOUND.code()).put((byte) parts.size());
		parts.forEach((part) -> compound.putShort((short) part.length));
		parts.forEach(compound::put);
		return compound.array();
	}

	/**
	 * Splits a compound message into its parts.
	 * @param off offset of its type byte
	 * @param len its length
	 * @param sink receives the parts in order
	 * @return whether all parts were complete; if not, the parts before the first
	 * truncated one were delivered, or none if the table of lengths is truncated
	 */
	static boolean split(byte[] buf, int off, int len, PartSink sink) {
		int end = off + len;
		if (len < 2) {
			return false;
		}
		int count = buf[off + 1] & 0xff;
		int at = off + 2 + 2 * count;
		if (at > end) {
			return false;
		}
		for (int i = 0; i < count; i++) {
			int entry = off + 2 + 2 * i;
			int length = (buf[entry] & 0xff) << 8 | buf[entry + 1] & 0xff;
			if (length > end - at) {
				return false;
			}
			sink.onPart(at, length);
			at += length;
		}
		return true;
	}

	/** Receives the parts of a compound message. */
	@FunctionalInterface
	interface PartSink {

		void onPart(int off, int len);

	}

}
