package io.membership.channel.internal.state;

import java.util.concurrent.atomic.AtomicLong;

import io.membership.internal.spi.MemoryBudget;

/**
 * The memory that one channel's calls hold in the share of all channels. A channel may
 * hold only as much as is still free, so a stuck or flooded one leaves room for the
 * others, although not always enough for a large difference. Thread-safe.
 */
final class ChannelMemory {

	private final MemoryBudget.Share share;

	private final long maxMessageBytes;

	private final AtomicLong heldBytes = new AtomicLong();

	ChannelMemory(MemoryBudget budget) {
		this.share = budget.share(MemoryBudget.Use.STATE_CALLS);
		this.maxMessageBytes = budget.share(MemoryBudget.Use.STREAMS).limit();
	}

	/** An unused share has room for any call, because a change can exceed a tiny one. */
	boolean hasRoomFor(long bytes) {
		return this.share.used() == 0 || this.heldBytes.get() + bytes <= freeBytes();
	}

	boolean isHalfFull() {
		return this.heldBytes.get() > freeBytes() / 2;
	}

	boolean isEmpty() {
		return this.heldBytes.get() == 0;
	}

	private long freeBytes() {
		return this.share.limit() - this.share.used();
	}

	/** The memory of one call, which is empty at first. */
	final class Reservation {

		private final AtomicLong reservedBytes = new AtomicLong();

		/** Sets the size, even beyond the limit. */
		void resize(long bytes) {
			long change = bytes - this.reservedBytes.getAndSet(bytes);
			ChannelMemory.this.heldBytes.addAndGet(change);
			ChannelMemory.this.share.adjustUsed(change);
		}

		/**
		 * Adds to the size if the share has room. It grows at most to that of the largest
		 * message, so that it always fits while the other channels are idle.
		 */
		boolean tryGrow(long bytes) {
			long added = Math.min(bytes, Math.max(0, ChannelMemory.this.maxMessageBytes - this.reservedBytes.get()));
			boolean fits = added == 0 || ChannelMemory.this.share.tryReserve(added);
			if (fits) {
				this.reservedBytes.addAndGet(added);
				ChannelMemory.this.heldBytes.addAndGet(added);
			}
			return fits;
		}

		boolean isHeld() {
			return this.reservedBytes.get() > 0;
		}

		/** Returns the memory. Idempotent. */
		void release() {
			resize(0);
		}

	}

}
