package io.membership.cluster.internal.config;

import io.membership.cluster.QueryLimits;
import io.membership.internal.spi.SettingRules;
import io.membership.internal.wire.MessageLimits;
import org.immutables.value.Value;

/** The values of {@link QueryLimits}. */
@Value.Immutable
public abstract class DefaultQueryLimits implements QueryLimits, SettingRules.Group {

	/** Stays below the maximum UDP payload, to leave room for gossip's headers. */
	private static final int MAX_PACKET_BYTES = 60_000;

	/** The limits of Serf, and 1 MiB on a stream. */
	public static QueryLimits defaults() {
		return ImmutableQueryLimits.builder()
			.sizeLimit(1024)
			.responseSizeLimit(1024)
			.streamResponseSizeLimit(1024 * 1024)
			.timeoutMultiplier(16)
			.buffer(512)
			.build();
	}

	@Override
	public void check() {
		SettingRules.requireBetween("queries.size-limit", sizeLimit(), 1, MAX_PACKET_BYTES);
		SettingRules.requireBetween("queries.response-size-limit", responseSizeLimit(), 1, MAX_PACKET_BYTES);
		SettingRules.requireBetween("queries.stream-response-size-limit", streamResponseSizeLimit(), 0,
				MessageLimits.MAX_PAYLOAD_BYTES);
		SettingRules.requireBetween("queries.timeout-multiplier", timeoutMultiplier(), 1, 1_000_000);
		SettingRules.requireBetween("queries.buffer", buffer(), 1, DefaultEventsConfig.MAX_BUFFER_SLOTS);
	}

}
