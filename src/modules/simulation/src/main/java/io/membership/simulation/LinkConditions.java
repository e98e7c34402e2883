package io.membership.simulation;

import java.time.Duration;

/**
 * How one direction of a link behaves. Immutable; start from {@link #GOOD} and change
 * what matters.
 * <p>
 * All faults apply to packets. Streams are reliable, as TCP is: loss delays them by
 * retransmissions, blocking stalls them until it ends or they time out, and they are
 * neither duplicated nor corrupted.
 *
 * @param loss probability that a packet or a segment of a stream is lost
 * @param duplication probability that a packet arrives twice
 * @param corruption probability that a packet arrives with some bytes changed
 * @param minLatency shortest latency
 * @param maxLatency longest latency; a wide range reorders packets
 * @param maxDatagramBytes larger packets are dropped
 * @param packetsPerSecond how many packets an address may send in each second, to all
 * others together; any more are dropped. 0 for no limit
 * @param packetsBlocked whether all packets are dropped
 * @param streamsBlocked whether nothing of a stream gets through
 * @param unreachable whether writing a packet and connecting fail immediately
 * @since 0.1.0
 */
public record LinkConditions(double loss, double duplication, double corruption, Duration minLatency,
		Duration maxLatency, int maxDatagramBytes, int packetsPerSecond, boolean packetsBlocked, boolean streamsBlocked,
		boolean unreachable) {

	/** Largest payload of a UDP datagram over IPv4. */
	public static final int MAX_UDP_PAYLOAD = 65507;

	/** A quiet local network: 0.2 to 1 ms, no faults. */
	public static final LinkConditions GOOD = new LinkConditions(0, 0, 0, Duration.ofNanos(200_000),
			Duration.ofMillis(1), MAX_UDP_PAYLOAD, 0, false, false, false);

	/**
	 * Checks the values.
	 */
	public LinkConditions {
		requireProbability("loss", loss);
		requireProbability("duplication", duplication);
		requireProbability("corruption", corruption);
		if (minLatency.isNegative() || maxLatency.compareTo(minLatency) < 0) {
			throw new IllegalArgumentException(
					"latency must satisfy 0 <= min <= max, but is " + minLatency + " to " + maxLatency);
		}
		if (maxDatagramBytes < 0) {
			throw new IllegalArgumentException("maxDatagramBytes must not be negative, but is " + maxDatagramBytes);
		}
		if (packetsPerSecond < 0) {
			throw new IllegalArgumentException("packetsPerSecond must not be negative, but is " + packetsPerSecond);
		}
	}

	private static void requireProbability(String name, double value) {
		if (!(value >= 0 && value <= 1)) {
			throw new IllegalArgumentException(name + " must be a probability from 0 to 1, but is " + value);
		}
	}

	/**
	 * Returns a copy with the given packet loss.
	 * @param probability that a packet or a segment of a stream is lost
	 * @return the changed conditions
	 */
	public LinkConditions withLoss(double probability) {
		return new LinkConditions(probability, this.duplication, this.corruption, this.minLatency, this.maxLatency,
				this.maxDatagramBytes, this.packetsPerSecond, this.packetsBlocked, this.streamsBlocked,
				this.unreachable);
	}

	/**
	 * Returns a copy with the given duplication rate.
	 * @param probability that a packet arrives twice
	 * @return the changed conditions
	 */
	public LinkConditions withDuplication(double probability) {
		return new LinkConditions(this.loss, probability, this.corruption, this.minLatency, this.maxLatency,
				this.maxDatagramBytes, this.packetsPerSecond, this.packetsBlocked, this.streamsBlocked,
				this.unreachable);
	}

	/**
	 * Returns a copy with the given corruption rate.
	 * @param probability that a packet arrives with some bytes changed
	 * @return the changed conditions
	 */
	public LinkConditions withCorruption(double probability) {
		return new LinkConditions(this.loss, this.duplication, probability, this.minLatency, this.maxLatency,
				this.maxDatagramBytes, this.packetsPerSecond, this.packetsBlocked, this.streamsBlocked,
				this.unreachable);
	}

	/**
	 * Returns a copy with the given latency range.
	 * @param min shortest latency
	 * @param max longest latency
	 * @return the changed conditions
	 */
	public LinkConditions withLatency(Duration min, Duration max) {
		return new LinkConditions(this.loss, this.duplication, this.corruption, min, max, this.maxDatagramBytes,
				this.packetsPerSecond, this.packetsBlocked, this.streamsBlocked, this.unreachable);
	}

	/**
	 * Returns a copy with the given maximum datagram size.
	 * @param bytes largest packet that gets through
	 * @return the changed conditions
	 */
	public LinkConditions withMaxDatagramBytes(int bytes) {
		return new LinkConditions(this.loss, this.duplication, this.corruption, this.minLatency, this.maxLatency, bytes,
				this.packetsPerSecond, this.packetsBlocked, this.streamsBlocked, this.unreachable);
	}

	/**
	 * Returns a copy with the given rate limit.
	 * @param packets how many packets an address may send in each second; 0 for no limit
	 * @return the changed conditions
	 */
	public LinkConditions withPacketsPerSecond(int packets) {
		return new LinkConditions(this.loss, this.duplication, this.corruption, this.minLatency, this.maxLatency,
				this.maxDatagramBytes, packets, this.packetsBlocked, this.streamsBlocked, this.unreachable);
	}

	/**
	 * Returns a copy that drops all packets but allows streams.
	 * @return the changed conditions
	 */
	public LinkConditions withPacketsBlocked() {
		return new LinkConditions(this.loss, this.duplication, this.corruption, this.minLatency, this.maxLatency,
				this.maxDatagramBytes, this.packetsPerSecond, true, this.streamsBlocked, this.unreachable);
	}

	/**
	 * Returns a copy that blocks streams but allows packets.
	 * @return the changed conditions
	 */
	public LinkConditions withStreamsBlocked() {
		return new LinkConditions(this.loss, this.duplication, this.corruption, this.minLatency, this.maxLatency,
				this.maxDatagramBytes, this.packetsPerSecond, this.packetsBlocked, true, this.unreachable);
	}

	/**
	 * Returns a copy in which sending and connecting fail immediately, as if there were
	 * no route.
	 * @return the changed conditions
	 */
	public LinkConditions withoutRoute() {
		return new LinkConditions(this.loss, this.duplication, this.corruption, this.minLatency, this.maxLatency,
				this.maxDatagramBytes, this.packetsPerSecond, this.packetsBlocked, this.streamsBlocked, true);
	}

}
