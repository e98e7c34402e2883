package io.membership.internal.spi.msgpack;

import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.WireDrop;

/**
 * Finds the end of one msgpack value without decoding it, to split a stream into frames
 * or to skip a field. A value that passes the scan is complete, at most
 * {@value #MAX_DEPTH} levels deep, and declares no length or count that exceeds its
 * bytes.
 * <p>
 * The scan goes from token to token, with an explicit stack of the number of open values
 * on each level. It allocates nothing and can be continued when more bytes have arrived;
 * a token is never read twice, unless it was incomplete.
 */
public final class MsgpackScanner {

	/** Result of {@link #scan} when the value is not complete yet. */
	public static final int NEED_MORE = FrameScanner.NEED_MORE;

	static final int MAX_DEPTH = 16;

	private final long maxOffset;

	/** Number of values to come on the current level. */
	private long remainingValues;

	/** Numbers of values to come on the levels above. */
	private final long[] remainingValuesByDepth = new long[MAX_DEPTH];

	private int depth;

	private int position;

	/**
	 * Creates a scanner.
	 * @param maxOffset offset that no value may extend beyond, even if its bytes have not
	 * arrived yet
	 */
	public MsgpackScanner(long maxOffset) {
		this.maxOffset = maxOffset;
	}

	/**
	 * Starts to look for the end of the value at an offset.
	 * @param offset offset of the first byte of the value
	 */
	public void start(int offset) {
		this.position = offset;
		this.depth = 0;
		this.remainingValues = 1;
	}

	/** Starts at the value of a field, whose struct counts as one level. */
	void startAtField(int offset) {
		start(offset);
		this.remainingValuesByDepth[this.depth++] = 0;
	}

	/**
	 * Continues the scan.
	 * @param buf the buffer, always filled from the same offset
	 * @param end end of the filled part
	 * @return offset of the byte after the value, or {@link #NEED_MORE}
	 * @throws WireException if the value is malformed, too deep, or over the limit
	 */
	public int scan(byte[] buf, int end) throws WireException {
		while (true) {
			while (this.remainingValues == 0) {
				if (this.depth == 0) {
					return this.position;
				}
				this.remainingValues = this.remainingValuesByDepth[--this.depth];
			}
			if (this.position >= end) {
				return NEED_MORE;
			}
			MsgpackFormat format = MsgpackFormat.of(buf[this.position]);
			if (format == MsgpackFormat.RESERVED) {
				throw new WireException(WireDrop.MALFORMED, "reserved msgpack byte");
			}
			if (end - this.position <= format.lengthBytes) {
				return NEED_MORE;
			}
			long declared = format.declaredLength(buf, this.position);
			long children = format.nestedValuesPerElement * declared;
			long size = format.fixedSize + format.payloadBytesPerElement * declared;
			if (size + children > this.maxOffset - this.position) {
				throw new WireException(WireDrop.TOO_LARGE, "a value needs more bytes than the message may have");
			}
			if (size > end - this.position) {
				return NEED_MORE;
			}
			this.remainingValues--;
			this.position += (int) size;
			if (children > 0) {
				if (this.depth == MAX_DEPTH) {
					throw new WireException(WireDrop.NESTING, "msgpack value is nested too deep");
				}
				this.remainingValuesByDepth[this.depth++] = this.remainingValues;
				this.remainingValues = children;
			}
		}
	}

}
