package io.membership.gossip;

import io.membership.ConfigException;

/**
 * Limits the memory that remote nodes can cause a member to use.
 *
 * @param memory budget in bytes for all data received from peers: members, events,
 * queries, broadcasts, partially received messages, and events pending for listeners.
 * When it is exceeded, the member rejects new data or evicts the oldest. The service
 * catalog has a separate budget of the same size. Zero means a quarter of the heap. Raise
 * it for a large cluster on a small heap; a member takes between 2 and 8 KB
 * @since 0.1.0
 */
public record LimitsConfig(long memory) {

	static final LimitsConfig DEFAULT = new LimitsConfig(0);

	/** A smaller budget could not hold a single message of the maximum size. */
	private static final long LEAST = 4 * 1024 * 1024;

	/** Returns a copy with another {@link #memory()}. */
	public LimitsConfig withMemory(long value) {
		return new LimitsConfig(value);
	}

	/** Checks the settings. */
	void check() {
		if (this.memory != 0 && this.memory < LEAST) {
			throw new ConfigException("limits.memory", this.memory + " bytes is too little.",
					"Set at least 4MB, or 0 for a quarter of the heap.");
		}
	}

}
