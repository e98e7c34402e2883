package io.membership.cluster.internal.config;

import io.membership.ConfigException;
import io.membership.cluster.EventsConfig;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link EventsConfig}. */
@Value.Immutable
public abstract class DefaultEventsConfig implements EventsConfig, SettingRules.Group {

	/** Highest size limit that can be configured. */
	public static final int MAX_SIZE_LIMIT_BYTES = 9216;

	/** Limited because the buffer travels in every push/pull. */
	static final int MAX_BUFFER_SLOTS = 1 << 16;

	public static EventsConfig defaults() {
		return ImmutableEventsConfig.builder()
			.sizeLimit(512)
			.buffer(512)
			.replayOnJoin(false)
			.queueCapacity(16384)
			.coalescing(DefaultCoalescing.off())
			.build();
	}

	@Override
	public void check() {
		if (sizeLimit() > MAX_SIZE_LIMIT_BYTES) {
			throw new ConfigException("events.size-limit",
					"it is " + sizeLimit() + " bytes, which is too large for a gossiped event.",
					"Use at most " + MAX_SIZE_LIMIT_BYTES + " bytes. Send larger data reliably.");
		}
		SettingRules.requireBetween("events.size-limit", sizeLimit(), 1, MAX_SIZE_LIMIT_BYTES);
		SettingRules.requireBetween("events.buffer", buffer(), 1, MAX_BUFFER_SLOTS);
		SettingRules.requireBetween("events.queue-capacity", queueCapacity(), 16, 100_000_000);
		SettingRules.check(coalescing());
	}

}
