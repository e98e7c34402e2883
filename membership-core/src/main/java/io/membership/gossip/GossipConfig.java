package io.membership.gossip;

import java.time.Duration;

import io.membership.ConfigException;
import io.membership.internal.SettingRules;
import org.jspecify.annotations.Nullable;

/**
 * Dissemination of changes and broadcasts.
 *
 * @param interval time between gossip rounds. Lower it to spread changes faster, raise it
 * to send less. Traffic and CPU time grow as it shrinks. Query timeouts are a multiple of
 * it
 * @param nodes number of random members that receive gossip in each round. Raise it to
 * spread changes faster and to survive more packet loss; the traffic grows in proportion.
 * 0 disables gossip rounds
 * @param toTheDeadTime how long failed members still receive gossip, which gives them the
 * chance to refute. Raise it if members are often unreachable for longer; each round
 * spends some of its packets on them
 * @param retransmitMultiplier multiplier for the number of times that a member transmits
 * a broadcast, which is multiplier * ceil(log10(n + 1)) for n members. Raise it where
 * packets are lost, so that more changes arrive without waiting for a push/pull. Each
 * broadcast then costs more traffic
 * @param immediate whether a new broadcast is sent immediately, within a budget of two
 * early rounds, rather than in the next round. Changes arrive sooner at the cost of small
 * bursts. Set it to false for the timing of memberlist
 * @param udpBufferSize size in bytes of the largest UDP packet that the member sends,
 * which also limits the size of broadcasts, user events and queries. Raise it only where
 * the path carries larger packets, because IP drops a packet if a single fragment is
 * lost. The default, as in QUIC, fits the smallest MTU of IPv6
 * @param userBroadcastShare share of each packet, in percent, that is reserved for
 * application broadcasts when membership traffic would fill it. Raise it if broadcasts
 * must arrive in time even while many members come and go; membership changes then spread
 * more slowly
 * @param maxBroadcasts maximum number of queued application broadcasts. Beyond it, the
 * member drops the most often transmitted ones. Raise it for bursts; each queued
 * broadcast takes memory
 * @param direct whether this member sends each member one unacknowledged copy of its own
 * joins, leaves, detected process exits, tag changes, user events and queries, in
 * addition to gossiping them. They then arrive within one network delay. Clusters of more
 * than 512 members use only gossip. Set it to false for the traffic of memberlist
 * @param bandwidth bytes per second up to which gossip rounds speed up while more
 * broadcasts are queued than one round carries. Raise it to clear bursts sooner; all
 * members then receive more packets during a burst. 0 keeps the interval, as memberlist
 * does; {@code null} means 4 MB with up to 32 members, and 128 KB with more
 * @since 0.1.0
 */
public record GossipConfig(Duration interval, int nodes, Duration toTheDeadTime, int retransmitMultiplier,
		boolean immediate, int udpBufferSize, int userBroadcastShare, int maxBroadcasts, boolean direct,
		@Nullable Long bandwidth) {

	static final GossipConfig DEFAULT = new GossipConfig(Duration.ofMillis(200), 3, Duration.ofSeconds(30), 4, true,
			1200, 25, 4096, true, null);

	/** Returns a copy with another {@link #interval()}. */
	public GossipConfig withInterval(Duration value) {
		return new GossipConfig(value, this.nodes, this.toTheDeadTime, this.retransmitMultiplier, this.immediate,
				this.udpBufferSize, this.userBroadcastShare, this.maxBroadcasts, this.direct, this.bandwidth);
	}

	/** Returns a copy with another {@link #nodes()}. */
	public GossipConfig withNodes(int value) {
		return new GossipConfig(this.interval, value, this.toTheDeadTime, this.retransmitMultiplier, this.immediate,
				this.udpBufferSize, this.userBroadcastShare, this.maxBroadcasts, this.direct, this.bandwidth);
	}

	/** Returns a copy with another {@link #toTheDeadTime()}. */
	public GossipConfig withToTheDeadTime(Duration value) {
		return new GossipConfig(this.interval, this.nodes, value, this.retransmitMultiplier, this.immediate,
				this.udpBufferSize, this.userBroadcastShare, this.maxBroadcasts, this.direct, this.bandwidth);
	}

	/** Returns a copy with another {@link #retransmitMultiplier()}. */
	public GossipConfig withRetransmitMultiplier(int value) {
		return new GossipConfig(this.interval, this.nodes, this.toTheDeadTime, value, this.immediate,
				this.udpBufferSize, this.userBroadcastShare, this.maxBroadcasts, this.direct, this.bandwidth);
	}

	/** Returns a copy with another {@link #immediate()}. */
	public GossipConfig withImmediate(boolean value) {
		return new GossipConfig(this.interval, this.nodes, this.toTheDeadTime, this.retransmitMultiplier, value,
				this.udpBufferSize, this.userBroadcastShare, this.maxBroadcasts, this.direct, this.bandwidth);
	}

	/** Returns a copy with another {@link #udpBufferSize()}. */
	public GossipConfig withUdpBufferSize(int value) {
		return new GossipConfig(this.interval, this.nodes, this.toTheDeadTime, this.retransmitMultiplier,
				this.immediate, value, this.userBroadcastShare, this.maxBroadcasts, this.direct, this.bandwidth);
	}

	/** Returns a copy with another {@link #userBroadcastShare()}. */
	public GossipConfig withUserBroadcastShare(int value) {
		return new GossipConfig(this.interval, this.nodes, this.toTheDeadTime, this.retransmitMultiplier,
				this.immediate, this.udpBufferSize, value, this.maxBroadcasts, this.direct, this.bandwidth);
	}

	/** Returns a copy with another {@link #maxBroadcasts()}. */
	public GossipConfig withMaxBroadcasts(int value) {
		return new GossipConfig(this.interval, this.nodes, this.toTheDeadTime, this.retransmitMultiplier,
				this.immediate, this.udpBufferSize, this.userBroadcastShare, value, this.direct, this.bandwidth);
	}

	/** Returns a copy with another {@link #direct()}. */
	public GossipConfig withDirect(boolean value) {
		return new GossipConfig(this.interval, this.nodes, this.toTheDeadTime, this.retransmitMultiplier,
				this.immediate, this.udpBufferSize, this.userBroadcastShare, this.maxBroadcasts, value, this.bandwidth);
	}

	/** Returns a copy with another {@link #bandwidth()}. */
	public GossipConfig withBandwidth(@Nullable Long value) {
		return new GossipConfig(this.interval, this.nodes, this.toTheDeadTime, this.retransmitMultiplier,
				this.immediate, this.udpBufferSize, this.userBroadcastShare, this.maxBroadcasts, this.direct, value);
	}

	/** Checks the settings. */
	void check() {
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
