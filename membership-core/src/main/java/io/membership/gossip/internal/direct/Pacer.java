package io.membership.gossip.internal.direct;

import java.time.Duration;

/** Limits the packet rate while allowing short bursts. */
final class Pacer {

	private static final long BURST_NANOS = Duration.ofMillis(10).toNanos();

	private final long packetNanos;

	/** The time at which all packets sent so far conform to the rate. */
	private long even;

	Pacer(int packetsPerSecond, long now) {
		this.packetNanos = Duration.ofSeconds(1).toNanos() / packetsPerSecond;
		this.even = now;
	}

	/** Whether a packet may be sent. */
	boolean allows(long now) {
		return this.even - now <= BURST_NANOS;
	}

	/** Records sent packets. */
	void sent(int packets, long now) {
		this.even = now + Math.max(0, this.even - now) + packets * this.packetNanos;
	}

	/** Returns the nanoseconds until about half a burst may be sent. */
	long delay(long now) {
		return this.even - now - BURST_NANOS / 2;
	}

}
