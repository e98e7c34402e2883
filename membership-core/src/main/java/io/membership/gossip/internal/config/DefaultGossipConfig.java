package io.membership.gossip.internal.config;

import java.time.Duration;

import io.membership.ConfigException;
import io.membership.gossip.GossipConfig;
import io.membership.internal.SettingRules;
import org.jspecify.annotations.Nullable;

/** The values of {@link GossipConfig}. */
public record DefaultGossipConfig(Duration interval, int nodes, Duration toTheDeadTime, int retransmitMultiplier,
		boolean immediate, int udpBufferSize, int userBroadcastShare, int maxBroadcasts, boolean direct,
		@Nullable Long bandwidth) implements GossipConfig, SettingRules.Group {

	public static final GossipConfig DEFAULT = new DefaultGossipConfig(Duration.ofMillis(200), 3,
			Duration.ofSeconds(30), 4, true, 1200, 25, 4096, true, null);

	@Override
	public void check() {
		SettingRules.positive("gossip.interval", this.interval);
		SettingRules.between("gossip.nodes", this.nodes, 0, 1000);
		SettingRules.notNegative("gossip.to-the-dead-time", this.toTheDeadTime);
		SettingRules.between("gossip.retransmit-multiplier", this.retransmitMultiplier, 1, 1000);
		SettingRules.between("gossip.udp-buffer-size", this.udpBufferSize, 1000, 65507);
		SettingRules.between("GossipConfig.userBroadcastShare", this.userBroadcastShare, 0, 90);
		SettingRules.between("gossip.max-broadcasts", this.maxBroadcasts, 1, 10_000_000);
		if (this.bandwidth != null && this.bandwidth < 0) {
			throw new ConfigException("gossip.bandwidth", this.bandwidth + " is negative.",
					"Use a size such as 128KB, or 0 to keep the gossip interval.");
		}
	}

}
