package io.membership.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import io.membership.MemberStatus;
import io.membership.gossip.ProbeConfig;
import io.membership.internal.spi.MemberDetails;
import io.membership.simulation.Traffic;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Limits for packets and virtual times, which do not depend on the machine. */
@Tag("ci")
class CostTests extends ClusterScenario {

	@Test
	void membersThatJoinSequentiallyAreIdleSoonAfterward() {
		start("n0", (config) -> config);
		for (int i = 1; i < 60; i++) {
			start("n" + i, (config) -> config).join(node(0));
			this.simulation.runFor(Duration.ofMillis(50));
		}
		run(8);
		Traffic before = this.simulation.network().traffic();
		run(10);
		assertThat(packetsSince(before) / 600.0).isLessThan(2.05);
	}

	@Test
	void aBurstOfEventsFillsItsPackets() {
		form(10);
		run(15);
		Traffic before = this.simulation.network().traffic();
		for (int i = 0; i < 500; i++) {
			node(0).cluster().publish("e" + i, new byte[64], false);
		}
		run(8);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.userEvents()).hasSize(500));
		assertThat(packetsSince(before) / (500.0 * 9)).isLessThan(1.2);
	}

	@Test
	void tenThousandDeliveriesNeedNoPeriodicPushPullDespitePacketLoss() {
		form(51, (config) -> config,
				(gossip) -> gossip.withPushPull((pushPull) -> pushPull.withInterval(Duration.ZERO)));
		this.simulation.network().loss(0.02);
		for (int i = 0; i < 200; i++) {
			node(0).cluster().publish("e" + i, new byte[64], false);
			this.simulation.runFor(Duration.ofMillis(20));
		}
		run(5);
		// a delivery is missed if its copy is lost and gossip passes the member by, which
		// happens in about one of ten such runs
		assertThat(this.nodes.stream().mapToInt((node) -> 200 - node.userEvents().size()).sum()).isBetween(0, 2);
	}

	@Test
	void theDocumentedFasterSettingsDetectALostHostInSixtyPercentOfTheTime() {
		long usual = millisToFindLostHosts((probe) -> probe);
		long faster = millisToFindLostHosts(
				(probe) -> probe.withInterval(Duration.ofMillis(500)).withTimeout(Duration.ofMillis(250)));
		assertThat(usual).isLessThan(7000);
		assertThat(faster).isLessThan(usual * 6 / 10);
	}

	@Test
	void aLeaveIsKnownAfterOneHop() {
		form(50);
		run(15);
		Traffic before = this.simulation.network().traffic();
		CompletableFuture<?> left = node(7).cluster().leave();
		this.simulation.runFor(Duration.ofNanos(1_100_000));
		assertThat(this.nodes).allMatch((node) -> node.statusOf("n7") == MemberStatus.LEFT);
		run(2);
		assertThat(left).isCompleted();
		// the copy, and eight transmissions each of the intent and the leave; without the
		// probes
		assertThat((packetsSince(before) - 200) / 49.0).isLessThan(17);
	}

	@Test
	void aNewcomerAnnouncesItsIntentItselfIfItsSeedFails() {
		form(20);
		run(15);
		SimulatedMember late = start("late", (config) -> config);
		late.join(node(0));
		awaitAsserted(() -> assertThat(late.cluster().allMembers()).hasSize(21), 1);
		node(0).crash();
		this.simulation.runFor(Duration.ofMillis(2100));
		assertThat(this.nodes.subList(1, 20)).allSatisfy(
				(node) -> assertThat(MemberDetails.of(node.cluster().member("late").orElseThrow()).statusLamportTime())
					.isPositive());
	}

	/** Returns the mean time until all of ten members know. */
	private static long millisToFindLostHosts(UnaryOperator<ProbeConfig> probe) {
		int seeds = 10;
		long sum = 0;
		for (int seed = 1; seed <= seeds; seed++) {
			SimulatedCluster world = SimulatedCluster.of(0).seed(seed).start();
			List<SimulatedMember> all = new ArrayList<>();
			for (int i = 0; i < 10; i++) {
				all.add(world.start("n" + i, (config) -> config.withMemberlist((gossip) -> gossip.withProbe(probe))));
			}
			all.subList(1, 10).forEach((node) -> node.join(all.get(0)));
			world.advance(Duration.ofSeconds(15));
			SimulatedMember lost = all.remove(1);
			world.simulation().network().silent(lost.address(), true);
			lost.crash();
			Duration start = world.simulation().now();
			world.awaitAsserted(
					() -> all.forEach((node) -> assertThat(node.statusOf("n1")).isEqualTo(MemberStatus.FAILED)),
					Duration.ofSeconds(30));
			sum += world.simulation().now().minus(start).toMillis();
		}
		return sum / seeds;
	}

	private long packetsSince(Traffic before) {
		return this.simulation.network().traffic().since(before).packetsSent();
	}

}
