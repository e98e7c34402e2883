package io.membership.cluster.internal.config;

import java.time.Duration;

import io.membership.cluster.BroadcastLimits;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link BroadcastLimits}. */
@Value.Immutable
public abstract class DefaultBroadcastLimits implements BroadcastLimits, SettingRules.Group {

	/** The limits of Serf. */
	public static BroadcastLimits defaults() {
		return ImmutableBroadcastLimits.builder()
			.checkInterval(Duration.ofSeconds(30))
			.depthWarning(128)
			.maxDepth(4096)
			.minDepth(0)
			.build();
	}

	@Override
	public void check() {
		SettingRules.requirePositive("BroadcastLimits.checkInterval", checkInterval());
		SettingRules.requireBetween("BroadcastLimits.depthWarning", depthWarning(), 1, Integer.MAX_VALUE);
		SettingRules.requireBetween("BroadcastLimits.maxDepth", maxDepth(), 1, Integer.MAX_VALUE);
		SettingRules.requireBetween("BroadcastLimits.minDepth", minDepth(), 0, Integer.MAX_VALUE);
	}

}
