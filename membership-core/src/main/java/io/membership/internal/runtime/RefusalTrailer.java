package io.membership.internal.runtime;

import java.nio.ByteBuffer;

/**
 * The plaintext bytes after a reply that describe its sender to a peer that cannot read
 * the reply. Other implementations stop reading before them.
 */
public final class RefusalTrailer {

	private static final int MARKER = 0xc1617070;

	private static final int BYTES = Integer.BYTES + Short.BYTES;

	private RefusalTrailer() {
	}

	/**
	 * Appends the trailer, unless the application is unknown.
	 * @param application as in {@link FrameRefusedException#application()}
	 */
	public static byte[] append(byte[] reply, int application) {
		if (application == 0) {
			return reply;
		}
		int value = (application != FrameRefusedException.SEARCHING) ? application : 0;
		return ByteBuffer.allocate(reply.length + BYTES).put(reply).putInt(MARKER).putShort((short) value).array();
	}

	/**
	 * Reads the trailer at the end of the remaining bytes, without consuming them.
	 * @return as in {@link FrameRefusedException#application()}
	 */
	public static int read(ByteBuffer received) {
		if (received.remaining() < BYTES || received.getInt(received.limit() - BYTES) != MARKER) {
			return 0;
		}
		int value = Short.toUnsignedInt(received.getShort(received.limit() - Short.BYTES));
		return (value != 0) ? value : FrameRefusedException.SEARCHING;
	}

}
