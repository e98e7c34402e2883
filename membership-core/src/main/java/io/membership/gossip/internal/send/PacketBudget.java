package io.membership.gossip.internal.send;

import java.time.Duration;

/**
 * Permits a number of packets in each period of 100 ms. Confined to the event loop.
 */
final class PacketBudget {

	private static final long PERIOD_NANOS = Duration.ofMillis(100).toNanos();

	private final int packetsPerPeriod;

	private long periodEndNanos;

	private int remainingPackets;

	PacketBudget(int packetsPerPeriod, long now) {
		this.packetsPerPeriod = packetsPerPeriod;
		this.periodEndNanos = now;
	}

	/** Returns the nanoseconds until a packet may be sent; 0 if one may be sent now. */
	long nanosUntilPermit(long now) {
		if (now - this.periodEndNanos >= 0) {
			this.periodEndNanos = now + PERIOD_NANOS;
			this.remainingPackets = this.packetsPerPeriod;
		}
		return (this.remainingPackets > 0) ? 0 : this.periodEndNanos - now;
	}

	void consumePermit() {
		this.remainingPackets--;
	}

}
