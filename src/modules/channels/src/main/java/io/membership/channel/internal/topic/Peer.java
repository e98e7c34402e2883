package io.membership.channel.internal.topic;

import java.net.InetSocketAddress;

import io.membership.MemberStatus;
import io.membership.internal.runtime.StableHash;

/**
 * One run of another member that supports topics, and the path to it. Confined to the
 * event loop.
 */
final class Peer {

	private static final long MILLISECOND = 1_000_000;

	/** Limits the effect of a sample that includes a pause of either side. */
	private static final long MAX_SAMPLE_NANOS = 500 * MILLISECOND;

	/** How long to use a forwarder before trying the direct path again. */
	private static final long DETOUR_NANOS = 1000 * MILLISECOND;

	/** Identifies the run on the wire; never 0. */
	final long id;

	final String name;

	/** When the local member learned of this run. */
	final long since;

	InetSocketAddress address;

	/** Whether this run started before the local one, by the wall clocks. */
	boolean older;

	/** {@code LEFT} also stands for a run that a restart has replaced. */
	MemberStatus status = MemberStatus.LEFT;

	/** Whether it has sent a packet to the current run of the local member. */
	boolean knowsUs;

	long changed;

	private long roundTrip = 10 * MILLISECOND;

	private long variation = 5 * MILLISECOND;

	private boolean measured;

	private long detour;

	private long detourUntil;

	Peer(long id, String name, InetSocketAddress address, long since) {
		this.id = id;
		this.name = name;
		this.address = address;
		this.since = since;
	}

	static long idOf(String name, long run) {
		return StableHash.of(name + '\0' + run) | 1;
	}

	/** Updates the estimate of the round-trip time, as in RFC 6298, section 2. */
	void measured(long nanos) {
		long sample = Math.min(nanos, MAX_SAMPLE_NANOS);
		this.variation = this.measured ? (3 * this.variation + Math.abs(this.roundTrip - sample)) / 4 : sample / 4;
		this.roundTrip = this.measured ? (7 * this.roundTrip + sample) / 8 : sample;
		this.measured = true;
	}

	/**
	 * Returns the time after which a segment that a later one has overtaken counts as
	 * lost. The lower bound tolerates reordering on a fast network.
	 */
	long lossDelay() {
		return this.roundTrip + Math.max(4 * this.variation, 2 * MILLISECOND);
	}

	/** Returns the time to wait for an acknowledgment (RFC 9002, section 6.2.1). */
	long probeTimeout() {
		return lossDelay() + TopicPacket.ACK_DELAY_NANOS;
	}

	/**
	 * Records the forwarder through which the peer has responded; 0 for the direct path.
	 */
	void reachedVia(long forwarder, long now) {
		if (forwarder != via(now)) {
			this.detour = forwarder;
			this.detourUntil = now + DETOUR_NANOS;
		}
	}

	/** Returns the forwarder to use, or 0 for none. */
	long via(long now) {
		return (now - this.detourUntil < 0) ? this.detour : 0;
	}

}
