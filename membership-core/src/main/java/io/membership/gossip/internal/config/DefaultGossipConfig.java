package io.membership.gossip.internal.config;

import java.time.Duration;

import io.membership.ConfigException;
import io.membership.gossip.GossipConfig;
import io.membership.internal.spi.SettingRules;
import org.immutables.value.Value;

/** The values of {@link GossipConfig}. */
@Value.Immutable
public abstract class DefaultGossipConfig implements GossipConfig, SettingRules.Group {

	public static GossipConfig defaults() {
		return ImmutableGossipConfig.builder()
			.interval(Duration.ofMillis(200))
			.nodes(3)
			.toTheDeadTime(Duration.ofSeconds(30))
			.retransmitMultiplier(4)
			.immediate(true)
			.udpBufferSize(1200)
			.userBroadcastShare(25)
			.maxBroadcasts(4096)
			.direct(true)
			.build();
	}

	@Override
	public void check() {
		SettingRules.requirePositive("gossip.interval", interval());
		SettingRules.requireBetween("gossip.nodes", nodes(), 0, 1000);
		SettingRules.requireNotNegative("gossip.to-the-dead-time", toTheDeadTime());
		SettingRules.requireBetween("gossip.retransmit-multiplier", retransmitMultiplier(), 1, 1000);
		SettingRules.requireBetween("gossip.udp-buffer-size", udpBufferSize(), 1000, 65507);
		SettingRules.requireBetween("GossipConfig.userBroadcastShare", userBroadcastShare(), 0, 90);
		SettingRules.requireBetween("gossip.max-broadcasts", maxBroadcasts(), 1, 10_000_000);
		Long bandwidth = bandwidth();
		if (bandwidth != null && bandwidth < 0) {
			throw new ConfigException("gossip.bandwidth", bandwidth + " is negative.",
					"Use a size such as 128KB, or 0 to keep the gossip interval.");
		}
	}

}
