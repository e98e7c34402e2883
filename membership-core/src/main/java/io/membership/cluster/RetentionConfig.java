package io.membership.cluster;

import java.time.Duration;

import io.membership.internal.SettingRules;

/**
 * Retention of members that failed or left.
 *
 * @param reapInterval time between checks for members that have been gone long enough to
 * be reaped. Lower it only if the other timeouts are that short, for example in tests
 * @param reconnectTimeout time after which a failed member is reaped. Lower it to a few
 * minutes where members come back under new names, as pods of a Deployment do
 * @param tombstoneTimeout time after which a member that left is reaped. Lower it to a
 * few minutes where members come back under new names, as pods of a Deployment do; until
 * then the member stays listed
 * @param recentIntentTimeout how long the member remembers announced joins and leaves of
 * members that it does not know yet, because gossip can arrive in any order. The default
 * suits nearly every cluster; a longer time only takes memory
 * @param nameConflictResolution whether the member asks the cluster which node is the
 * real one when another node uses its name. The member that loses the vote withdraws
 * until the other node is gone. Set it to false if it should only report the conflict
 * @param reconnectTimeoutOverride overrides the reconnect timeout for individual members
 * @since 0.1.0
 */
public record RetentionConfig(Duration reapInterval, Duration reconnectTimeout, Duration tombstoneTimeout,
		Duration recentIntentTimeout, boolean nameConflictResolution,
		ReconnectTimeoutOverride reconnectTimeoutOverride) {

	static final RetentionConfig DEFAULT = new RetentionConfig(Duration.ofSeconds(15), Duration.ofHours(24),
			Duration.ofHours(24), Duration.ofMinutes(5), true, ReconnectTimeoutOverride.NONE);

	/** Returns a copy with another {@link #reapInterval()}. */
	public RetentionConfig withReapInterval(Duration value) {
		return new RetentionConfig(value, this.reconnectTimeout, this.tombstoneTimeout, this.recentIntentTimeout,
				this.nameConflictResolution, this.reconnectTimeoutOverride);
	}

	/** Returns a copy with another {@link #reconnectTimeout()}. */
	public RetentionConfig withReconnectTimeout(Duration value) {
		return new RetentionConfig(this.reapInterval, value, this.tombstoneTimeout, this.recentIntentTimeout,
				this.nameConflictResolution, this.reconnectTimeoutOverride);
	}

	/** Returns a copy with another {@link #tombstoneTimeout()}. */
	public RetentionConfig withTombstoneTimeout(Duration value) {
		return new RetentionConfig(this.reapInterval, this.reconnectTimeout, value, this.recentIntentTimeout,
				this.nameConflictResolution, this.reconnectTimeoutOverride);
	}

	/** Returns a copy with another {@link #recentIntentTimeout()}. */
	public RetentionConfig withRecentIntentTimeout(Duration value) {
		return new RetentionConfig(this.reapInterval, this.reconnectTimeout, this.tombstoneTimeout, value,
				this.nameConflictResolution, this.reconnectTimeoutOverride);
	}

	/** Returns a copy with another {@link #nameConflictResolution()}. */
	public RetentionConfig withNameConflictResolution(boolean value) {
		return new RetentionConfig(this.reapInterval, this.reconnectTimeout, this.tombstoneTimeout,
				this.recentIntentTimeout, value, this.reconnectTimeoutOverride);
	}

	/** Returns a copy with another {@link #reconnectTimeoutOverride()}. */
	public RetentionConfig withReconnectTimeoutOverride(ReconnectTimeoutOverride value) {
		return new RetentionConfig(this.reapInterval, this.reconnectTimeout, this.tombstoneTimeout,
				this.recentIntentTimeout, this.nameConflictResolution, value);
	}

	/** Checks the settings. */
	void check() {
		SettingRules.positive("RetentionConfig.reapInterval", this.reapInterval);
		SettingRules.positive("members.reconnect-timeout", this.reconnectTimeout);
		SettingRules.positive("members.tombstone-timeout", this.tombstoneTimeout);
		SettingRules.positive("RetentionConfig.recentIntentTimeout", this.recentIntentTimeout);
	}

}
