package io.membership.gossip.internal.direct;

import java.time.Duration;

/** Limits packets to a rate, which a short burst may exceed. */
final class Pacer {

	private static final long BURST_NANOS = Duration.ofMillis(10).toNanos();

	private final long packetNanos;

	/** When the rate allows for all packets that were sent so far. */
	private long even;

	/**
	 * Creates a limit.
	 * @param packetsPerSecond the rate
	 * @param now the monotonic time
	 */
	Pacer(int packetsPerSecond, long now) {
		this.packetNanos = Duration.ofSeconds(1).toNanos() / packetsPerSecond;
		this.even = now;
	}

	/** Whether a packet may be sent. */
	boolean allows(long now) {
		return this.even - now <= BURST_NANOS;
	}

	/** Notes that packets were sent. */
	void sent(int packets, long now) {
		this.even = now + Math.max(0, this.even - now) + packets * this.packetNanos;
	}

	/** Returns the nanoseconds until about half a burst may be sent. */
	long delay(long now) {
		return this.even - now - BURST_NANOS / 2;
	}

}
