package io.membership.cluster;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import io.membership.gossip.GossipConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.SteadyLoad;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** User events and queries at a high rate, and those that find no receiver. */
class MessageRateTests extends ClusterScenario {

	@ParameterizedTest
	@CsvSource({ "2, false", "3, false", "10, false", "2, true", "10, true" })
	@Tag("ci")
	void threeHundredLargeEventsASecondEachArriveWithinASecond(int members, boolean wan) {
		GossipConfig profile = (wan ? MemberlistConfig.wan("any") : MemberlistConfig.lan("any")).gossip();
		form(members, (config) -> config, (config) -> config.withGossip((gossip) -> profile)
			.withTransport((transport) -> transport.withCompression(false)));
		List<Duration> delays = new ArrayList<>();
		this.nodes.forEach((node) -> node.onEvent((event) -> {
			if (event instanceof SerfEvent.User user) {
				delays.add(this.world.now().minusNanos(ByteBuffer.wrap(user.payload()).getLong()));
			}
		}));
		for (int i = 0; i < 1200; i++) {
			node(0).cluster()
				.publish("load", ByteBuffer.allocate(450).putLong(this.world.now().toNanos()).array(), false);
			this.world.advance(Duration.ofSeconds(1).dividedBy(300));
		}
		run(1);
		assertThat(delays.size()).isEqualTo(1200 * members);
		assertThat(Collections.max(delays)).isLessThan(Duration.ofSeconds(1));
	}

	@Test
	@Tag("slow")
	void eventsNearTheGossipRateRecoverFromAStallWhileTheyKeepComing() {
		SteadyLoad load = formWithEventLoad();
		double capacity = load.measureCapacity(1500);
		load.assertRecovery(capacity, node(1)::pause);
		load.assertRecovery(capacity, node(1).faults()::stickBlocking);
	}

	@Test
	@Tag("ci")
	void eventsForASlowReceiverRecoverFromAStallWhileTheyKeepComing() {
		SteadyLoad load = formWithEventLoad();
		node(1).faults().slow(Duration.ofMillis(2));
		// 500 packets a second, and three for each event; the stall makes the receiver a
		// suspect, which must not bring it more packets
		int capacity = 160;
		load.assertRecovery(capacity, node(1)::pause);
		load.assertRecovery(capacity, node(1).faults()::stickBlocking);
	}

	private SteadyLoad formWithEventLoad() {
		form(3, (config) -> config, (config) -> config.withTransport((transport) -> transport.withCompression(false)));
		SteadyLoad load = new SteadyLoad(this.world::now, this.world::advance,
				(number) -> node(0).cluster().publish("load", ByteBuffer.allocate(450).putInt(number).array(), false));
		node(1).onEvent((event) -> {
			if (event instanceof SerfEvent.User user) {
				load.arrived(ByteBuffer.wrap(user.payload()).getInt());
			}
		});
		return load;
	}

	/** A Serf agent that falls behind reads the newest event first. */
	@ParameterizedTest
	@ValueSource(ints = { 2, 3, 10 })
	@Tag("ci")
	void aBurstOfSmallEventsDoesNotOutrunTheLamportBufferOfABrieflyStalledReceiver(int members) {
		form(members);
		List<Duration> arrivals = new ArrayList<>();
		node(1).onEvent((event) -> {
			if (event instanceof SerfEvent.User) {
				arrivals.add(this.world.now());
			}
		});
		burst(node(0), 2000);
		run(5);
		assertThat(arrivals.size()).isEqualTo(2000);
		for (int i = 512; i < arrivals.size(); i++) {
			assertThat(arrivals.get(i).minus(arrivals.get(i - 512))).isGreaterThan(Duration.ofMillis(400));
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 5 })
	void anExplicitBandwidthLimitsTheGossipOfASmallCluster(int members) {
		form(members, (config) -> config,
				(config) -> config.withGossip((gossip) -> gossip.withBandwidth(100_000L).withDirect(false))
					.withTransport((transport) -> transport.withCompression(false)));
		AtomicLong sent = new AtomicLong();
		this.simulation.network()
			.observe((from, to, packet, outcome) -> sent.addAndGet(from.equals(node(0).address()) ? packet.length : 0));
		IntStream.range(0, 1000).forEach((i) -> node(0).cluster().publish("load", new byte[450], false));
		run(5);
		assertThat(sent.get()).isBetween(350_000L, 500_000L);
	}

	@Test
	@Tag("ci")
	void answeredQueriesDoNotCountAsDropped() {
		form(2, (config) -> config, (config) -> config.withGossip((gossip) -> gossip.withBandwidth(128 * 1024L))
			.withLimits((limits) -> limits.withMemory(32 << 20)));
		this.nodes.forEach(ClusterScenario::answerWithName);
		Answers[] answers = new Answers[1200];
		for (int i = 0; i < answers.length; i++) {
			answers[i] = new Answers();
			node(0).cluster().query(QueryRequest.of("load", new byte[800]), answers[i]);
			this.world.advance(Duration.ofSeconds(1).dividedBy(60));
		}
		assertThat(answers).allMatch((each) -> each.answers.size() == 2);
		assertThat(this.nodes)
			.extracting((node) -> InternalMemberlist.of(node.memberlist())
				.metrics()
				.count(MemberlistMetrics.Counter.BROADCASTS_DROPPED))
			.containsOnly(0L);
	}

	@Test
	void simultaneousQueriesWithATagFilterAreAllAnswered() {
		form(2, (config) -> config.withTags(Map.of("tier", "web")));
		this.nodes.forEach(ClusterScenario::answerWithName);
		QueryRequest request = QueryRequest.of("who", bytes("")).toTags(Map.of("tier", "web"));
		List<PendingQuery> queries = IntStream.range(0, 300)
			.mapToObj((i) -> node(0).cluster().query(request, new Answers()))
			.toList();
		queries.forEach((query) -> assertThat(finish(query.result()).answers()).hasSize(2));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aNewMemberDoesNotReceiveWhatALoneMemberSentLongAgo(boolean survivor) {
		form(survivor ? 2 : 1);
		if (survivor) {
			node(1).crash();
			run(60);
		}
		burst(node(0), 10);
		node(0).cluster().query(QueryRequest.of("expired", bytes("")), new Answers());
		node(0).cluster()
			.query(QueryRequest.of("finished", bytes("")).withTimeout(Duration.ofHours(1)), new Answers())
			.cancel();
		run(45);
		SimulatedMember late = startWithSeed();
		assertThat(late.userEvents()).isEmpty();
		assertThat(queries(late)).isEmpty();
	}

	@Test
	void membersThatStartTogetherReceiveEachOthersFirstEvents() {
		form(1);
		List<String> sent = burst(node(0), 10);
		run(5);
		assertThat(startWithSeed().userEvents()).containsExactlyInAnyOrderElementsOf(sent);
	}

	private SimulatedMember startWithSeed() {
		SimulatedMember member = start("late", (config) -> config,
				(config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of(node(0).joinAddress()))));
		run(90);
		assertThat(member.alive()).contains("n0");
		return member;
	}

}
