package io.membership.internal.netty;

/**
 * Limits the total bytes that a member's connections hold. Confined to the event loop.
 */
final class ByteBudget {

	private long availableBytes;

	ByteBudget(long bytes) {
		this.availableBytes = bytes;
	}

	boolean tryReserve(long bytes) {
		if (bytes > this.availableBytes) {
			return false;
		}
		this.availableBytes -= bytes;
		return true;
	}

	void release(long bytes) {
		this.availableBytes += bytes;
	}

	long availableBytes() {
		return this.availableBytes;
	}

}
