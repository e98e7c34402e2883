package io.membership.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.membership.MemberStatus;
import io.membership.gossip.MemberlistMetrics;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.Traffic;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.wire.SerfMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
	void anEventBypassesACutLink() {
		form(5);
		run(30);
		this.simulation.network().cut(node(0).address(), node(4).address());
		this.simulation.network().cut(node(4).address(), node(0).address());
		node(0).cluster().publish("hello", bytes(""), false);
		expect(() -> node(4).userEvents().equals(List.of("hello=")), 4);
	}

	@Test
	void theFirstMessagesOfANewcomerAreRetransmitted() {
		form(10, (config) -> config, (gossip) -> gossip.withPushPull((each) -> each.withInterval(Duration.ZERO)));
		List<SimulatedMember> unlucky = List.copyOf(this.nodes.subList(5, 10));
		SimulatedMember late = start("late", (config) -> config);
		finish(late.join(node(0)));
		this.simulation.runFor(Duration.ofMillis(20));

		unlucky.forEach((node) -> this.simulation.network().cut(late.address(), node.address()));
		late.cluster().replaceTags(Map.of("role", "web"));
		late.cluster().publish("hello", bytes(""), false);
		this.simulation.runFor(Duration.ofMillis(3));
		unlucky.forEach((node) -> this.simulation.network().restore(late.address(), node.address()));
		run(4);

		assertThat(this.nodes).allSatisfy((node) -> {
			assertThat(node.view("late").orElseThrow().tags()).containsEntry("role", "web");
			assertThat(node.userEvents()).containsExactly("hello=");
		});
	}

	/** A Serf agent passes on the members without their capabilities. */
	@Test
	void aQueryThatANewMemberOnlyGossipsIsDelivered() {
		form(2, (config) -> config
			.withMemberlist((gossip) -> gossip.withGossip((spread) -> spread.withDirect(!gossip.name().equals("n1")))));
		run(5);
		SimulatedMember late = start("late", (config) -> config);
		finish(late.join(node(1)));
		expect(() -> node(0).alive().contains("late"), 1);
		inject(node(0), new SerfMessage.Query(1, 7, late.address().getAddress().getAddress(), late.address().getPort(),
				"late", List.of(), 0, 0, Duration.ofSeconds(5).toNanos(), "first", bytes("")));
		assertThat(queries(node(0))).containsExactly("first");
	}

	@Test
	void gossipOnlyMembersGetEachOthersQueriesAlthoughTheyGetMostOfTheGossip() {
		form(5);
		for (int i = 0; i < 3; i++) {
			finish(start("plain" + i,
					(config) -> config
						.withMemberlist((gossip) -> gossip.withGossip((spread) -> spread.withDirect(false))))
				.join(node(0)));
		}
		run(5);
		for (int i = 0; i < 50; i++) {
			this.nodes.subList(0, 5).forEach((node) -> node.cluster().publish("hello", bytes(node.name()), false));
			run(2);
			node(5).cluster().query(QueryRequest.of("load", bytes("")), new QueryListener() {
			});
			run(2);
		}
		assertThat(queries(node(6)).size() + queries(node(7)).size()).isGreaterThanOrEqualTo(98);
	}

	@Test
	void aGossipOnlyMemberDoesNotReorderTheQueriesBetweenTheOthers() {
		form(2);
		finish(start("plain",
				(config) -> config.withMemberlist((gossip) -> gossip.withGossip((spread) -> spread.withDirect(false))))
			.join(node(0)));
		run(5);
		this.simulation.network()
			.link(node(0).address(), node(1).address(),
					LinkConditions.GOOD.withLatency(Duration.ofMillis(50), Duration.ofMillis(50)));
		List<String> names = IntStream.range(0, 500).mapToObj((number) -> "q" + number).toList();
		names.forEach((name) -> node(0).cluster().query(QueryRequest.of(name, bytes("")), new QueryListener() {
		}));
		run(3);
		assertThat(queries(node(1))).isEqualTo(names);
	}

	@Test
	void aFailureReachesAllMembersInOneHop() {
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

	@Test
	void aMemberThatReturnsDoesNotRunAFinishedQueryAgain() {
		form(3);
		finish(node(0).cluster()
			.query(QueryRequest.of("restart", bytes("")).withTimeout(Duration.ofSeconds(1)), new QueryListener() {
			})
			.result());
		node(2).stop();
		run(5);
		node(2).restart();
		run(1);
		node(0).sendEvent("next", "");
		run(60);
		assertThat(node(2).events()).filteredOn(ClusterEvent.Query.class::isInstance).hasSize(1);
		assertThat(node(2).userEvents()).containsExactly("next=");
	}

	@ParameterizedTest
	@ValueSource(strings = { "network", "pause", "listener" })
	void aQueryThatIsDelayedPastItsDeadlineIsSkippedAndCounted(String cause) {
		form(3);
		run(5);
		if (cause.equals("pause")) {
			node(2).pause(Duration.ofSeconds(2));
		}
		else if (cause.equals("network")) {
			this.simulation.network().partition(List.of(node(2).address()));
		}
		else {
			node(2).faults().stickBlocking(Duration.ofSeconds(2));
		}
		node(0).cluster()
			.query(QueryRequest.of("restart", bytes("")).withTimeout(Duration.ofSeconds(1)), new QueryListener() {
			});
		run(2);
		this.simulation.network().heal();
		run(5);
		assertThat(node(1).events()).filteredOn(ClusterEvent.Query.class::isInstance).hasSize(1);
		assertThat(node(2).events()).noneMatch(ClusterEvent.Query.class::isInstance);
		assertThat(node(2).cluster().metrics().count(ClusterMetrics.Counter.QUERIES_SKIPPED)).isOne();
	}

	@Test
	void aListenerThatFallsBehindSlowsDownThePublisherAndLosesNothing() {
		form(3, (config) -> config.memberlist().name().equals("n2")
				? config.withEvents((events) -> events.withQueueCapacity(100)) : config);
		run(5);
		node(2).faults().stickBlocking(Duration.ofSeconds(1));
		List<String> sent = burst(node(0), 5000);
		CompletableFuture<Void> flushed = node(0).cluster().flush();
		this.simulation.runFor(Duration.ofMillis(900));
		assertThat(flushed).isNotDone();
		finish(flushed);
		run(1);
		assertThat(node(2).userEvents()).isEqualTo(sent);
		assertThat(node(2).cluster().metrics().listeners().dropped()).isZero();
	}

	@Test
	void aMemberThatStopsBeforeItsEventsAreAcknowledgedCountsThem() {
		form(2);
		run(5);
		node(1).pause(Duration.ofSeconds(1));
		burst(node(0), 7);
		this.simulation.runFor(Duration.ofMillis(10));
		finish(node(0).cluster().shutdown());
		assertThat(node(0).memberlist().metrics().count(MemberlistMetrics.Counter.DIRECT_ABANDONED)).isEqualTo(7);
	}

}
