package io.membership.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.membership.MemberStatus;
import io.membership.simulation.Traffic;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** News that goes directly to all members. */
class DirectBroadcastTests extends ClusterScenario {

	@Test
	void anEventTakesOneHopAndAtMostThreePacketsForEachMember() {
		form(20);
		run(30);
		Traffic before = this.simulation.network().traffic();
		run(10);
		long idle = this.simulation.network().traffic().packetsSent() - before.packetsSent();
		before = this.simulation.network().traffic();
		node(0).cluster().publish("hello", bytes(""), false);
		this.simulation.runFor(Duration.ofMillis(20));
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.userEvents()).containsExactly("hello="));
		run(10);
		long packets = this.simulation.network().traffic().packetsSent() - before.packetsSent();
		assertThat(packets - idle).isBetween(2L * 19, 3L * 19);
	}

	@Test
	void aLostEventIsRepeatedByAnyMemberThatHasIt() {
		form(5);
		run(30);
		this.simulation.network().cut(node(0).address(), node(4).address());
		this.simulation.network().cut(node(4).address(), node(0).address());
		node(0).cluster().publish("hello", bytes(""), false);
		expect(() -> node(4).userEvents().equals(List.of("hello=")), 4);
	}

	@Test
	void theFirstNewsOfANewcomerReachesTheMembersThatHaveLostIt() {
		form(10, (config) -> config, (gossip) -> gossip.withPushPull((each) -> each.withInterval(Duration.ZERO)));
		List<SimulatedMember> unlucky = List.copyOf(this.nodes.subList(5, 10));
		SimulatedMember late = start("late", (config) -> config);
		finish(late.join(node(0)));
		this.simulation.runFor(Duration.ofMillis(20));

		unlucky.forEach((node) -> this.simulation.network().cut(late.address(), node.address()));
		late.cluster().updateTags(Map.of("role", "web"));
		late.cluster().publish("hello", bytes(""), false);
		this.simulation.runFor(Duration.ofMillis(3));
		unlucky.forEach((node) -> this.simulation.network().restore(late.address(), node.address()));
		run(4);

		assertThat(this.nodes).allSatisfy((node) -> {
			assertThat(node.view("late").orElseThrow().tags()).containsEntry("role", "web");
			assertThat(node.userEvents()).containsExactly("hello=");
		});
	}

	@Test
	void aFailureIsKnownToAllAtOnce() {
		form(20);
		run(30);
		node(7).crash();
		expect(() -> this.nodes.stream()
			.filter((node) -> node != node(7))
			.anyMatch((node) -> node.statusOf("n7") == MemberStatus.FAILED), 60);
		this.simulation.runFor(Duration.ofMillis(20));
		assertThat(this.nodes).filteredOn((node) -> node != node(7))
			.allSatisfy((node) -> assertThat(node.statusOf("n7")).isEqualTo(MemberStatus.FAILED));
		assertThat(node(0).cluster().memberlist().member("n7").orElseThrow().status()).isEqualTo(MemberStatus.FAILED);
	}

}
