package io.membership.cluster.internal.config;

import io.membership.cluster.QueryLimits;
import io.membership.internal.SettingRules;

/** The values of {@link QueryLimits}. */
public record DefaultQueryLimits(int sizeLimit, int responseSizeLimit, int streamResponseSizeLimit,
		int timeoutMultiplier, int buffer) implements QueryLimits, SettingRules.Group {

	/** The limits of Serf, and 1 MiB on a stream. */
	public static final QueryLimits DEFAULT = new DefaultQueryLimits(1024, 1024, 1024 * 1024, 16, 512);

	/** Less than the size of a UDP packet: gossip adds some bytes. */
	private static final int MAX_PACKET_BYTES = 60_000;

	/** Less than the largest message of memberlist on a stream. */
	private static final int MAX_STREAM_BYTES = 19 * 1024 * 1024;

	@Override
	public void check() {
		SettingRules.between("queries.size-limit", this.sizeLimit, 1, MAX_PACKET_BYTES);
		SettingRules.between("queries.response-size-limit", this.responseSizeLimit, 1, MAX_PACKET_BYTES);
		SettingRules.between("queries.stream-response-size-limit", this.streamResponseSizeLimit, 0, MAX_STREAM_BYTES);
		SettingRules.between("queries.timeout-multiplier", this.timeoutMultiplier, 1, 1_000_000);
		SettingRules.between("queries.buffer", this.buffer, 1, DefaultEventsConfig.MAX_BUFFER);
	}

}
