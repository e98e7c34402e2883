package io.membership.cluster;

import java.time.Duration;

import io.membership.internal.SettingRules;

/**
 * Settings for leaving the cluster.
 *
 * @param broadcastTimeout longest time that a leaving member waits until its earlier user
 * events have been gossiped, and that a forced leave waits until it has been sent. Raise
 * it if a member may have many unsent events when it stops
 * @param propagateDelay longest time that a leaving member waits until its leave has been
 * gossiped. A member that is alone does not wait. Raise it on networks that lose many
 * packets. With zero, the member does not wait, and peers that miss its leave see a
 * failure
 * @since 0.1.0
 */
public record LeaveConfig(Duration broadcastTimeout, Duration propagateDelay) {

	static final LeaveConfig DEFAULT = new LeaveConfig(Duration.ofSeconds(5), Duration.ofSeconds(1));

	/** Returns a copy with another {@link #broadcastTimeout()}. */
	public LeaveConfig withBroadcastTimeout(Duration value) {
		return new LeaveConfig(value, this.propagateDelay);
	}

	/** Returns a copy with another {@link #propagateDelay()}. */
	public LeaveConfig withPropagateDelay(Duration value) {
		return new LeaveConfig(this.broadcastTimeout, value);
	}

	/** Checks the settings. */
	void check() {
		SettingRules.positive("LeaveConfig.broadcastTimeout", this.broadcastTimeout);
		SettingRules.notNegative("LeaveConfig.propagateDelay", this.propagateDelay);
	}

}
