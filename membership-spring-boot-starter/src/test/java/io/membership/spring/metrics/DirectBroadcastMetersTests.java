package io.membership.spring.metrics;

import java.time.Duration;

import io.membership.gossip.Broadcast;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.LocalNode;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The meters of direct broadcast follow what happens in a simulated cluster. */
class DirectBroadcastMetersTests {

	private final SimulatedCluster cluster = SimulatedCluster.of(3)
		.memberlist()
		.settings((config) -> config
			.withMemberlist((gossip) -> gossip.withLimits((limits) -> limits.withMemory(16 << 20))))
		.start();

	private final SimulatedMember sender = this.cluster.members().get(0);

	private final SimulatedMember receiver = this.cluster.members().get(2);

	@Test
	void packetLossCausesRetransmissionsButNoLostMessages() {
		send(50, 1000);
		this.cluster.await(this.sender.memberlist().flush());
		double before = value(this.sender, "retransmits");
		this.cluster.loss(0.2);
		send(50, 1000);
		this.cluster.await(this.sender.memberlist().flush());
		assertThat(value(this.sender, "retransmits")).isGreaterThan(before);
		assertThat(value(this.receiver, "undelivered", "reason", "lost")).isZero();
	}

	@Test
	void aPausedReceiverCausesBackPressureThenRefusalsAndLosses() {
		this.receiver.pause(Duration.ofSeconds(3));
		send(100, 100_000);
		this.cluster.await(this.sender.memberlist().flush());
		double refused = value(this.sender, "undelivered", "reason", "refused");
		assertThat(refused).isPositive();
		assertThat(value(this.sender, "back.pressure")).isBetween(1.0, 4.0);
		assertThat(value(this.receiver, "undelivered", "reason", "lost")).isPositive()
			.isEqualTo(100 - refused - this.receiver.messages().size());
	}

	@Test
	void aSenderThatStopsEarlyCountsItsUnacknowledgedMessages() {
		this.cluster.partition(this.receiver);
		send(7, 10);
		this.cluster.advance(Duration.ofMillis(10));
		this.cluster.await(this.sender.memberlist().shutdown());
		assertThat(value(this.sender, "undelivered", "reason", "abandoned")).isEqualTo(7);
	}

	@Test
	void aMemberWithoutDirectBroadcastIsCountedWhileItIsPresent() {
		assertThat(value(this.sender, "gossip.only")).isZero();
		SimulatedMember plain = this.cluster.startMemberlist("plain",
				(config) -> config.withGossip((gossip) -> gossip.withDirect(false)));
		this.cluster.await(plain.join(this.sender));
		this.cluster.awaitAgreement(Duration.ofSeconds(10));
		assertThat(value(this.sender, "gossip.only")).isOne();
		plain.stop();
		this.cluster.await(() -> value(this.sender, "gossip.only") == 0, Duration.ofSeconds(30));
	}

	private void send(int count, int size) {
		for (int i = 0; i < count; i++) {
			this.sender.memberlist().broadcastDirect(Broadcast.unique(new byte[size]));
		}
	}

	private static double value(SimulatedMember member, String name, String... tags) {
		MeterRegistry registry = new SimpleMeterRegistry();
		new GossipMeters(new LocalNode(member.memberlist()), Tags.empty()).bindTo(registry);
		return registry.get("membership.broadcast." + name).tags(tags).meter().measure().iterator().next().getValue();
	}

}
