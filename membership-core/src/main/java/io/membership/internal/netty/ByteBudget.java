package io.membership.internal.netty;

/**
 * Limits the total bytes that a member's streams hold in buffers. Confined to the event
 * loop.
 */
final class ByteBudget {

	private long left;

	ByteBudget(long bytes) {
		this.left = bytes;
	}

	boolean take(long bytes) {
		if (bytes > this.left) {
			return false;
		}
		this.left -= bytes;
		return true;
	}

	void giveBack(long bytes) {
		this.left += bytes;
	}

	long left() {
		return this.left;
	}

}
