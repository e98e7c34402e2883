package io.membership.cluster;

import io.membership.internal.SettingRules;

/**
 * Limits and timeouts of queries.
 *
 * @param sizeLimit largest query in bytes when encoded. It must fit into one packet.
 * Raise it together with the size of packets, on all members. A query for one member is
 * exempt
 * @param responseSizeLimit largest answer in bytes when encoded. An answer is a single
 * UDP packet, so large ones are lost more often. Raise it on all members
 * @param streamResponseSizeLimit largest answer or direct query in bytes that this member
 * sends on a stream, because it is too large for a packet. Only members that run this
 * library do so. Raise it for larger answers, on all members; the querying member keeps
 * all answers in memory until the query ends. 0 disables such answers
 * @param timeoutMultiplier multiplier for the default query timeout, which is gossip
 * interval * multiplier * ceil(log10(n + 1)) for n members. Raise it if handlers are slow
 * or answers get lost; callers that wait for all members then wait longer when one is
 * missing
 * @param buffer number of Lamport times for which the member remembers queries, to answer
 * each only once. Raise it if members send very many concurrent queries; each takes some
 * memory
 * @since 0.1.0
 */
public record QueryLimits(int sizeLimit, int responseSizeLimit, int streamResponseSizeLimit, int timeoutMultiplier,
		int buffer) {

	/** The limits of Serf, and 1 MiB on a stream. */
	static final QueryLimits DEFAULT = new QueryLimits(1024, 1024, 1024 * 1024, 16, 512);

	/** Less than the size of a UDP packet: gossip adds some bytes. */
	private static final int MAX_PACKET_BYTES = 60_000;

	/** Less than the largest message of memberlist on a stream. */
	private static final int MAX_STREAM_BYTES = 19 * 1024 * 1024;

	/** Returns a copy with another {@link #sizeLimit()}. */
	public QueryLimits withSizeLimit(int value) {
		return new QueryLimits(value, this.responseSizeLimit, this.streamResponseSizeLimit, this.timeoutMultiplier,
				this.buffer);
	}

	/** Returns a copy with another {@link #responseSizeLimit()}. */
	public QueryLimits withResponseSizeLimit(int value) {
		return new QueryLimits(this.sizeLimit, value, this.streamResponseSizeLimit, this.timeoutMultiplier,
				this.buffer);
	}

	/** Returns a copy with another {@link #streamResponseSizeLimit()}. */
	public QueryLimits withStreamResponseSizeLimit(int value) {
		return new QueryLimits(this.sizeLimit, this.responseSizeLimit, value, this.timeoutMultiplier, this.buffer);
	}

	/** Returns a copy with another {@link #timeoutMultiplier()}. */
	public QueryLimits withTimeoutMultiplier(int value) {
		return new QueryLimits(this.sizeLimit, this.responseSizeLimit, this.streamResponseSizeLimit, value,
				this.buffer);
	}

	/** Returns a copy with another {@link #buffer()}. */
	public QueryLimits withBuffer(int value) {
		return new QueryLimits(this.sizeLimit, this.responseSizeLimit, this.streamResponseSizeLimit,
				this.timeoutMultiplier, value);
	}

	/** Checks the settings. */
	void check() {
		SettingRules.between("queries.size-limit", this.sizeLimit, 1, MAX_PACKET_BYTES);
		SettingRules.between("queries.response-size-limit", this.responseSizeLimit, 1, MAX_PACKET_BYTES);
		SettingRules.between("queries.stream-response-size-limit", this.streamResponseSizeLimit, 0, MAX_STREAM_BYTES);
		SettingRules.between("queries.timeout-multiplier", this.timeoutMultiplier, 1, 1_000_000);
		SettingRules.between("queries.buffer", this.buffer, 1, EventsConfig.MAX_BUFFER);
	}

}
