package io.membership.campaign;

import java.time.Duration;
import java.util.random.RandomGenerator;

import io.membership.cluster.ClusterConfig;
import io.membership.cluster.EventsConfig.Coalescing;
import io.membership.cluster.internal.config.DefaultCoalescing;
import io.membership.gossip.MemberlistConfig;

/**
 * The settings that all members of a cluster share.
 *
 * @param preset timing of the protocol
 * @param label label of the cluster, maybe empty
 * @param compression whether members compress
 * @param immediate whether gossip does not wait for its next round
 * @param packetBytes largest packet
 * @param pushPull time between exchanges of the whole state
 * @param seedsEvery time between looks at the seeds
 * @param coalescing whether members merge bursts of events
 * @param replay whether a newcomer receives earlier user events
 * @param encrypted whether the members have keys
 * @param snapshots whether the members have snapshot files
 * @param queueCapacity number of events that wait to be sent, or for a listener
 * @param memory the memory budget in bytes
 */
record Settings(Preset preset, String label, boolean compression, boolean immediate, int packetBytes, Duration pushPull,
		Duration seedsEvery, boolean coalescing, boolean replay, boolean encrypted, boolean snapshots,
		int queueCapacity, long memory) {

	/** The periods that the {@code serf} agent uses. */
	static final Coalescing AGENT_COALESCING = DefaultCoalescing.off()
		.withMemberPeriod(Duration.ofSeconds(3))
		.withMemberQuiescentPeriod(Duration.ofSeconds(1))
		.withUserPeriod(Duration.ofSeconds(3))
		.withUserQuiescentPeriod(Duration.ofSeconds(1));

	/** Timing of the protocol. */
	enum Preset {

		LAN, LOCAL, WAN

	}

	static Settings draw(RandomGenerator random) {
		int kind = random.nextInt(10);
		Preset preset = (kind == 0) ? Preset.WAN : (kind == 1) ? Preset.LOCAL : Preset.LAN;
		boolean plain = random.nextBoolean();
		return new Settings(preset, (random.nextInt(4) == 0) ? "swarm" : "", random.nextBoolean(),
				random.nextInt(4) > 0, (random.nextInt(3) == 0) ? 1000 : 1400,
				Duration.ofSeconds(plain ? 30 : random.nextInt(5, 60)),
				Duration.ofSeconds(plain ? 60 : random.nextInt(15, 90)), random.nextInt(4) == 0, random.nextInt(4) == 0,
				random.nextInt(4) == 0, random.nextBoolean(), random.nextBoolean() ? 512 : 16_384, Memory.BUDGET);
	}

	/** Returns the defaults of the library. */
	static Settings defaults() {
		return new Settings(Preset.LAN, "", false, true, 1400, Duration.ofSeconds(30), Duration.ofSeconds(60), false,
				false, false, false, 16_384, 256 << 20);
	}

	/** Whether the timing is that of the defaults. */
	boolean isTypical() {
		return this.preset == Preset.LAN && this.pushPull.toSeconds() <= 30 && this.seedsEvery.toSeconds() <= 60;
	}

	/** The settings of one member, without its own address and seeds. */
	ClusterConfig of(String name) {
		MemberlistConfig gossip = switch (this.preset) {
			case LAN -> MemberlistConfig.lan(name);
			case LOCAL -> MemberlistConfig.local(name);
			case WAN -> MemberlistConfig.wan(name);
		};
		return ClusterConfig
			.of(gossip.withLabel(this.label)
				.withLimits((limits) -> limits.withMemory(this.memory))
				.withTransport((transport) -> transport.withCompression(this.compression))
				.withGossip((spread) -> spread.withImmediate(this.immediate).withUdpBufferSize(this.packetBytes))
				.withPushPull((exchange) -> exchange.withInterval(this.pushPull))
				.withSeeds((seeds) -> seeds.withRetry((retry) -> retry.withInterval(this.seedsEvery))))
			.withEvents((events) -> events.withReplayOnJoin(this.replay)
				.withQueueCapacity(this.queueCapacity)
				.withCoalescing((none) -> this.coalescing ? AGENT_COALESCING : none));
	}

}
