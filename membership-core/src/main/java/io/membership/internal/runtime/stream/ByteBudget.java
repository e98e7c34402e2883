package io.membership.internal.runtime.stream;

/**
 * Limits the total bytes that a member's connections hold. Confined to the event loop.
 */
public final class ByteBudget {

	private long availableBytes;

	public ByteBudget(long bytes) {
		this.availableBytes = bytes;
	}

	public boolean tryReserve(long bytes) {
		if (bytes > this.availableBytes) {
			return false;
		}
		this.availableBytes -= bytes;
		return true;
	}

	public void release(long bytes) {
		this.availableBytes += bytes;
	}

	public long availableBytes() {
		return this.availableBytes;
	}

}
