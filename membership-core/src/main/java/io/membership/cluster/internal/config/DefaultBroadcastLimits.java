package io.membership.cluster.internal.config;

import java.time.Duration;

import io.membership.cluster.BroadcastLimits;
import io.membership.internal.SettingRules;

/** The values of {@link BroadcastLimits}. */
public record DefaultBroadcastLimits(Duration checkInterval, int depthWarning, int maxDepth,
		int minDepth) implements BroadcastLimits, SettingRules.Group {

	/** The limits of Serf. */
	public static final BroadcastLimits DEFAULT = new DefaultBroadcastLimits(Duration.ofSeconds(30), 128, 4096, 0);

	@Override
	public void check() {
		SettingRules.positive("BroadcastLimits.checkInterval", this.checkInterval);
		SettingRules.between("BroadcastLimits.depthWarning", this.depthWarning, 1, Integer.MAX_VALUE);
		SettingRules.between("BroadcastLimits.maxDepth", this.maxDepth, 1, Integer.MAX_VALUE);
		SettingRules.between("BroadcastLimits.minDepth", this.minDepth, 0, Integer.MAX_VALUE);
	}

}
