package io.membership.gossip.internal.send;

import java.time.Duration;

/**
 * Permits a number of packets in each period of 100 ms. Confined to the event loop.
 */
final class PacketBudget {

	private static final long PERIOD_NANOS = Duration.ofMillis(100).toNanos();

	private final int packets;

	private long periodEnd;

	private int left;

	PacketBudget(int packets, long now) {
		this.packets = packets;
		this.periodEnd = now;
	}

	/** Returns the nanoseconds until a packet may be sent; 0 if one may be sent now. */
	long delay(long now) {
		if (now - this.periodEnd >= 0) {
			this.periodEnd = now + PERIOD_NANOS;
			this.left = this.packets;
		}
		return (this.left > 0) ? 0 : this.periodEnd - now;
	}

	void spend() {
		this.left--;
	}

}
