package io.membership.cluster.internal.config;

import io.membership.ConfigException;
import io.membership.cluster.EventsConfig;
import io.membership.internal.SettingRules;
import org.immutables.value.Value;

/** The values of {@link EventsConfig}. */
@Value.Immutable
public abstract class DefaultEventsConfig implements EventsConfig, SettingRules.Group {

	/** Highest size limit that can be configured. */
	public static final int SANE_SIZE_LIMIT = 9216;

	/** Limited because the buffer travels in every push/pull. */
	static final int MAX_BUFFER = 1 << 16;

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
		if (sizeLimit() > SANE_SIZE_LIMIT) {
			throw new ConfigException("events.size-limit",
					"user event size limit exceeds limit of " + SANE_SIZE_LIMIT + " bytes.",
					"Use at most " + SANE_SIZE_LIMIT + " bytes. Send larger data reliably.");
		}
		SettingRules.between("events.size-limit", sizeLimit(), 1, SANE_SIZE_LIMIT);
		SettingRules.between("events.buffer", buffer(), 1, MAX_BUFFER);
		SettingRules.between("events.queue-capacity", queueCapacity(), 16, 100_000_000);
		SettingRules.check(coalescing());
	}

}
