package io.membership.cluster;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.membership.cluster.internal.ClusterMetrics.Counter;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.Memberlists;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Many user events at once, in virtual time. */
class EventBurstTests extends ClusterScenario {

	@ParameterizedTest
	@CsvSource({ "2, lan", "2, local", "10, lan", "10, local" })
	@Tag("ci")
	void aBurstArrivesCompletely(int members, String profile) {
		form(members, (config) -> profile.equals("lan") ? config : config.withMemberlist(
				(gossip) -> MemberlistConfig.local(gossip.name()).withNetwork((network) -> gossip.network())));
		List<String> sent = burst(node(0), 2000);
		run(30);
		this.nodes.forEach((node) -> assertReceived(node, sent));
		run(60);
		for (SimulatedMember node : this.nodes) {
			assertReceived(node, sent);
			assertThat(InternalCluster.of(node.cluster()).metrics().count(Counter.EVENTS_TOO_OLD)).isZero();
		}
	}

	/** Packets of one moment overtake each other, also the first one of a burst. */
	@Test
	@Tag("ci")
	void aBurstThatOthersReceiveInAnyOrderArrivesCompletely() {
		form(3);
		run(60);
		List<String> sent = burst(node(0), 3500);
		run(60);
		for (SimulatedMember node : this.nodes) {
			assertReceived(node, sent);
		}
	}

	@Test
	void aPublisherThatWaitsForEachEventIsNotHeldUp() {
		form(3);
		Duration begin = this.simulation.now();
		for (int i = 0; i < 1000; i++) {
			finish(node(0).cluster().publish("e" + i, bytes(""), false));
		}
		awaitAsserted(() -> this.nodes.forEach((node) -> assertThat(node.userEvents().size()).isEqualTo(1000)), 5);
		assertThat(this.simulation.now().minus(begin)).isLessThan(Duration.ofSeconds(5));
	}

	@Test
	void aLoneMemberIsNotThrottledAndAJoiningMemberGetsItsRecentEvents() {
		SimulatedMember lonely = start("lonely", (config) -> config);
		Duration begin = this.simulation.now();
		for (int i = 0; i < 1000; i++) {
			finish(lonely.cluster().publish("e" + i, bytes(""), false));
		}
		assertThat(this.simulation.now().minus(begin)).isLessThan(Duration.ofSeconds(1));
		run(1);
		assertThat(lonely.userEvents()).hasSize(1000);
		SimulatedMember late = start("late", (config) -> config);
		finish(late.join(lonely));
		run(10);
		assertThat(late.userEvents()).hasSize(512).contains("e999=");
		assertThat(InternalCluster.of(lonely.cluster()).metrics().count(Counter.EVENTS_NOT_SENT)).isEqualTo(1000 - 512);
		assertThat(InternalCluster.of(late.cluster()).metrics().count(Counter.EVENTS_TOO_OLD)).isZero();
	}

	@ParameterizedTest
	@ValueSource(ints = { 3, 3000 })
	@Tag("ci")
	void eventsPublishedBeforeTheJoinReachTheClusterOnce(int earlier) {
		form(3);
		burst(node(0), earlier);
		run(20);
		this.nodes.forEach(SimulatedMember::clearEvents);
		SimulatedMember late = start("late", (config) -> config);
		finish(late.cluster().publish("hello", bytes(""), false));
		finish(late.cluster().join(List.of(node(0).joinAddress()), true));
		finish(late.cluster().publish("joined", bytes(""), false));
		run(60);
		for (SimulatedMember node : this.nodes) {
			assertThat(node.userEvents()).containsExactlyInAnyOrder("hello=", "joined=");
			assertThat(InternalCluster.of(node.cluster()).metrics().count(Counter.EVENTS_TOO_OLD)).as(node.name())
				.isZero();
		}
	}

	/** The join of another member must not make the events before it old. */
	@Test
	void aMemberThatStillWaitsForASeedReceivesTheEventsAfterItsJoin() {
		form(2);
		this.simulation.node(node(1).address()).pause(Duration.ofMinutes(5));
		SimulatedMember late = start("late", (config) -> config.withMemberlist((gossip) -> gossip
			.withSeeds((seeds) -> seeds.withAddresses(List.of(node(0).joinAddress(), node(1).joinAddress())))));
		run(1);
		burst(node(0), 5);
		run(1);
		SimulatedMember next = start("next", (config) -> config);
		finish(next.join(node(0)));
		finish(next.join(late));
		inject(late, event(2, "from a slow member"));
		awaitAsserted(() -> assertThat(late.userEvents()).contains("from a slow member="), 5);
	}

	/** Members ignore events from before they joined, by Lamport time. */
	@Test
	void eventsPublishedWhileAloneAlsoReachMembersThatJoinedTheOthersLate() {
		form(2);
		burst(node(0), 5);
		run(5);
		SimulatedMember late = start("late", (config) -> config);
		finish(late.cluster().join(List.of(node(0).joinAddress()), true));
		run(5);
		this.nodes.forEach(SimulatedMember::clearEvents);
		SimulatedMember lonely = start("lonely", (config) -> config);
		finish(lonely.cluster().publish("hello", bytes(""), false));
		finish(lonely.cluster().join(List.of(node(0).joinAddress()), true));
		run(60);
		for (SimulatedMember node : this.nodes) {
			assertThat(node.userEvents()).containsExactly("hello=");
		}
	}

	@Test
	void eventsPublishedWhileAloneWaitForTheStateOfAPeerThatGossipHasRevealed() {
		form(2);
		this.simulation.network().conditions(LinkConditions.GOOD.withStreamsBlocked());
		node(1).crash();
		SimulatedMember restarted = startAt("n1", node(1).address(), (config) -> config);
		finish(restarted.cluster().publish("hello", bytes(""), false));
		node(0).cluster().updateTags(Map.of("version", "2"));
		awaitAsserted(() -> assertThat(restarted.alive()).contains("n0"), 5);
		run(25);
		this.simulation.network().conditions(LinkConditions.GOOD);
		finish(restarted.join(node(0)));
		awaitAsserted(() -> assertThat(node(0).userEvents()).containsExactly("hello="), 5);
	}

	@Test
	void theFirstPeerGetsOnlyTheEventsOfTheLastTenSeconds() {
		form(1);
		for (String name : List.of("oldest", "old", "recent")) {
			finish(node(0).cluster().publish(name, bytes(""), false));
			run(6);
		}
		SimulatedMember late = start("late", (config) -> config);
		finish(node(0).join(late));
		run(5);
		assertThat(late.userEvents()).containsExactly("recent=");
	}

	@Test
	@Verifies("faults-user-event")
	void anEventFromTheOtherSideReachesAllMembersSoonAfterTheExchangeThatCarriesIt() {
		form(12, (config) -> config, Memberlists::quiet);
		InetSocketAddress publisher = node(0).address();
		this.simulation.network().partition(List.of(publisher));
		finish(node(0).cluster().publish("hello", bytes(""), false));
		run(3);
		this.simulation.network().heal();
		finish(node(0).join(node(1)));
		awaitAsserted(() -> this.nodes.forEach((node) -> assertThat(node.userEvents()).containsExactly("hello=")), 5);
	}

	@Test
	@Tag("ci")
	void heavyPacketLossLosesFewEventsAndDuplicatesNone() {
		form(5);
		this.simulation.network().loss(0.2);
		burst(node(0), 1000);
		run(120);
		assertThat(this.nodes)
			.allSatisfy((node) -> assertThat(node.userEvents()).doesNotHaveDuplicates().hasSizeGreaterThan(950));
	}

	@Test
	@Tag("ci")
	void concurrentBurstsFromSeveralMembersArriveCompletely() {
		form(5);
		List<List<String>> sent = this.nodes.stream().map((node) -> burst(node, 500)).toList();
		run(60);
		for (SimulatedMember node : this.nodes) {
			assertReceived(node, sent.stream().flatMap(List::stream).toList());
		}
	}

	@Test
	void aFewEventsAreGossipedWithoutAStateExchange() {
		form(3, (config) -> config
			.withMemberlist((gossip) -> gossip.withPushPull((exchange) -> exchange.withInterval(Duration.ZERO))));
		long before = exchanges();
		burst(node(0), 10);
		awaitAsserted(() -> assertThat(node(2).userEvents()).hasSize(10), 2);
		run(2);
		assertThat(exchanges()).isEqualTo(before);
	}

	@Test
	void gossipedEventsAreDeliveredWithoutWaitingForAnEarlierOne() {
		form(2);
		inject(node(0), event(2, "second"));
		run(1);
		inject(node(0), event(1, "first"));
		run(1);
		assertThat(node(0).userEvents()).containsExactly("second=", "first=");
		assertThat(InternalCluster.of(node(0).cluster()).metrics().count(Counter.EVENTS_TOO_OLD)).isZero();
	}

	@Tag("slow")
	@ParameterizedTest
	@CsvSource({ "4, 2, 5120", "10, 10, 1000", "50, 5, 600" })
	void burstsOfSeveralSendersBeyondTheLamportBufferAreThrottledAndLoseNothing(int members, int senders, int count) {
		form(members);
		for (int i = 0; i < count; i++) {
			for (int sender = 0; sender < senders; sender++) {
				// small events are gossiped faster than large ones, and must not overtake
				// them by too much
				node(sender).cluster().publish(sender + "-" + i, new byte[(sender == 0) ? 400 : 1], false);
			}
		}
		this.world.advance(Duration.ofMillis(100));
		assertThat(node(0).userEvents()).hasSizeLessThan(senders * count);
		for (int seconds = 0; seconds < 300
				&& this.nodes.stream().anyMatch((node) -> node.userEvents().size() < senders * count); seconds += 5) {
			run(5);
		}
		assertThat(this.nodes)
			.allSatisfy((node) -> assertThat(Set.copyOf(node.userEvents()).size()).isEqualTo(node.userEvents().size())
				.isEqualTo(senders * count));
	}

	@ParameterizedTest
	@ValueSource(strings = { "memory", "max-broadcasts" })
	@Tag("ci")
	void burstsAreStillThrottledAndLoseNothingIfTheGossipQueueIsSmall(String limit) {
		form(5, (config) -> config,
				(gossip) -> limit.equals("memory") ? gossip.withLimits((limits) -> limits.withMemory(4 << 20))
						: gossip.withGossip((each) -> each.withMaxBroadcasts(50)));
		for (int sender = 0; sender < 3; sender++) {
			for (int i = 0; i < 1000; i++) {
				node(sender).cluster().publish(sender + "-" + i, new byte[32], false);
			}
		}
		run(120);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.userEvents().size()).isEqualTo(3000));
	}

	@Test
	void aPublisherWhoseLastPeerLeavesIsNotHeldUp() {
		form(2);
		burst(node(0), 2000);
		node(1).stop();
		run(5);
		assertThat(node(0).userEvents().size()).isEqualTo(2000);
	}

	@Test
	@Verifies("delivery-user-event")
	void eventsThatGossipMissedPermanentlyAreCounted() {
		form(3);
		this.simulation.network().partition(List.of(node(2).address()));
		burst(node(0), 2000);
		run(60);
		this.simulation.network().heal();
		run(120);
		assertThat(InternalCluster.of(node(2).cluster()).metrics().count(Counter.EVENTS_TOO_OLD)).isPositive()
			.isEqualTo(2000 - node(2).userEvents().size());
		assertThat(node(2).userEvents()).hasSizeBetween(500, 520).contains("event-1999=n0");
	}

	@Test
	void gossipedEventsOfTheSameTimeWithEqualHashCodesAreAllDelivered() {
		form(2);
		inject(node(0), event(1, "Aa"));
		inject(node(0), event(1, "BB"));
		run(1);
		assertThat(node(0).userEvents()).containsExactlyInAnyOrder("Aa=", "BB=");
	}

	@Test
	@Verifies({ "faults-user-event", "security-bounded-queues" })
	void publishingIsRejectedWhenTooManyEventsAreQueued() {
		form(2, (config) -> config.memberlist().name().equals("n0")
				? config.withEvents((events) -> events.withQueueCapacity(100)) : config);
		List<CompletableFuture<Void>> calls = IntStream.range(0, 1000)
			.mapToObj((i) -> node(0).cluster().publish("e" + i, bytes(""), false))
			.toList();
		run(30);
		long refused = calls.stream().filter(CompletableFuture::isCompletedExceptionally).count();
		assertThat(refused).isPositive()
			.isEqualTo(InternalCluster.of(node(0).cluster()).metrics().count(Counter.EVENTS_NOT_SENT));
		assertThat(node(1).userEvents()).hasSize((int) (1000 - refused));
		assertThat(failure(calls.get(999))).isInstanceOf(IllegalStateException.class)
			.hasMessageContaining("membership.events.queue-capacity");
	}

	@Test
	@Verifies("shutdown-futures")
	void aMemberThatLeavesSendsItsEventsFirst() {
		form(3);
		List<String> sent = burst(node(0), 1000);
		finish(node(0).cluster().leave());
		node(0).cluster().shutdown();
		run(5);
		assertReceived(node(2), sent);
	}

	/** Sorts the events, because AssertJ needs quadratic time to ignore their order. */
	private static void assertReceived(SimulatedMember member, List<String> sent) {
		assertThat(member.userEvents().stream().sorted().toList()).isEqualTo(sent.stream().sorted().toList());
	}

	private long exchanges() {
		return InternalMemberlist.of(node(0).cluster().memberlist())
			.metrics()
			.count(MemberlistMetrics.Counter.PUSH_PULLS);
	}

	private static SerfMessage.UserEvent event(long time, String name) {
		return new SerfMessage.UserEvent(time, name, bytes(""), false);
	}

}
