package io.membership.internal.runtime.stream;

import java.nio.ByteBuffer;
import java.util.Arrays;

import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.TransportDrop;
import org.jspecify.annotations.Nullable;

/**
 * Collects the bytes of one stream until its scanner finds the end of the frame. The
 * buffer grows to at most 1.5 times the bytes that have arrived, regardless of the length
 * that the frame declares. It counts against the byte budget, and then its frame does,
 * until it is released.
 */
final class FrameBuffer {

	private static final byte[] NO_BYTES = {};

	private final FrameScanner scanner;

	private final ByteBudget budget;

	private final int maxFrameBytes;

	private byte[] bytes = NO_BYTES;

	private int length;

	private long reservedBytes;

	FrameBuffer(FrameScanner scanner, ByteBudget budget, int maxFrameBytes) {
		this.scanner = scanner;
		this.budget = budget;
		this.maxFrameBytes = maxFrameBytes;
	}

	/**
	 * Adds received bytes.
	 * @param read the bytes
	 * @return the whole frame once it has arrived; trailing bytes are ignored
	 * @throws FrameRefusedException if the frame is malformed, over its limit, over the
	 * byte budget of all streams, or from a peer with another transport
	 */
	byte @Nullable [] add(ByteBuffer read) throws FrameRefusedException {
		int count = read.remaining();
		if (this.length == 0) {
			ForeignProtocols.refuse(read);
		}
		ensureCapacity(count);
		read.get(this.bytes, this.length, count);
		this.length += count;
		int end = this.scanner.scan(this.bytes, this.length);
		boolean needsMore = end == FrameScanner.NEED_MORE;
		if (needsMore ? this.length >= this.maxFrameBytes : end > this.maxFrameBytes) {
			throw new FrameRefusedException(TransportDrop.TOO_LARGE,
					"the frame is longer than " + this.maxFrameBytes + " bytes");
		}
		if (needsMore) {
			return null;
		}
		byte[] frame = (end == this.bytes.length) ? this.bytes : Arrays.copyOf(this.bytes, end);
		this.bytes = NO_BYTES;
		this.budget.release(this.reservedBytes - end);
		this.reservedBytes = end;
		return frame;
	}

	/** Returns the number of bytes received. */
	int length() {
		return this.length;
	}

	/** Returns the charged bytes to the budget. Idempotent. */
	void release() {
		this.bytes = NO_BYTES;
		this.budget.release(this.reservedBytes);
		this.reservedBytes = 0;
	}

	private void ensureCapacity(int count) throws FrameRefusedException {
		// An int is enough: the frame limit is an int, and a read is much smaller.
		int needed = Math.addExact(this.length, count);
		if (needed <= this.bytes.length) {
			return;
		}
		// Reserve nothing beyond the end of the frame, or frames that fit into the budget
		// together could refuse each other.
		int max = Math.min(this.scanner.declaredLength(), this.maxFrameBytes);
		int capacity = Math.max(needed, (int) Math.min(needed + (long) this.length / 2, max));
		if (!this.budget.tryReserve(capacity - this.reservedBytes)) {
			capacity = needed;
			if (!this.budget.tryReserve(capacity - this.reservedBytes)) {
				throw new FrameRefusedException(TransportDrop.BYTE_BUDGET,
						"cannot buffer " + needed + " bytes: the memory budget for streams is exhausted");
			}
		}
		this.reservedBytes = capacity;
		this.bytes = Arrays.copyOf(this.bytes, capacity);
	}

}
