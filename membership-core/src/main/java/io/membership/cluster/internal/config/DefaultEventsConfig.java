package io.membership.cluster.internal.config;

import io.membership.ConfigException;
import io.membership.cluster.EventsConfig;
import io.membership.internal.SettingRules;

/** The values of {@link EventsConfig}. */
public record DefaultEventsConfig(int sizeLimit, int buffer, boolean replayOnJoin, int queueCapacity,
		Coalescing coalescing) implements EventsConfig, SettingRules.Group {

	/** Highest size limit that can be configured. */
	public static final int SANE_SIZE_LIMIT = 9216;

	/** Limited because the buffer travels in every push/pull. */
	static final int MAX_BUFFER = 1 << 16;

	public static final EventsConfig DEFAULT = new DefaultEventsConfig(512, 512, false, 16384, DefaultCoalescing.OFF);

	@Override
	public void check() {
		if (this.sizeLimit > SANE_SIZE_LIMIT) {
			throw new ConfigException("events.size-limit",
					"user event size limit exceeds limit of " + SANE_SIZE_LIMIT + " bytes.",
					"Use at most " + SANE_SIZE_LIMIT + " bytes. Send larger data reliably.");
		}
		SettingRules.between("events.size-limit", this.sizeLimit, 1, SANE_SIZE_LIMIT);
		SettingRules.between("events.buffer", this.buffer, 1, MAX_BUFFER);
		SettingRules.between("events.queue-capacity", this.queueCapacity, 16, 100_000_000);
		SettingRules.check(this.coalescing);
	}

}
