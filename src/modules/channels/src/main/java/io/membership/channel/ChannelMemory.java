package io.membership.channel;

import java.util.concurrent.atomic.AtomicLong;

import io.membership.internal.runtime.MemoryBudget;

/**
 * The memory that one channel's calls hold in the share of all channels. A channel may
 * hold only as much as is still free, so a stuck or flooded one leaves room for the
 * others. Thread-safe.
 */
final class ChannelMemory {

	private final MemoryBudget.Share share;

	private final AtomicLong heldBytes = new AtomicLong();

	ChannelMemory(MemoryBudget budget) {
		this.share = budget.share(MemoryBudget.Use.STATE_CALLS);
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

		/** Returns the memory. Idempotent. */
		void release() {
			resize(0);
		}

	}

}
