package io.membership.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Every message is gossiped, and its originator also sends each member one copy. */
class DisseminationTests extends ClusterScenario {

	private static final Duration ONE_HOP = Duration.ofMillis(2);

	@Test
	void aUserEventReachesAllMembersInOneHopAndIsDeliveredOnce() {
		form(20);
		node(0).cluster().publish("hello", bytes(""), false);
		this.world.advance(ONE_HOP);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.userEvents()).containsExactly("hello="));
		run(60);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.userEvents()).containsExactly("hello="));
	}

	@Test
	@Tag("ci")
	void aQueryReachesAllMembersInOneHopAndRunsOnce() {
		form(50);
		query(node(0), "load");
		this.world.advance(ONE_HOP);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(queries(node)).containsExactly("load"));
		run(60);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(queries(node)).containsExactly("load"));
	}

	@Test
	void aTagChangeAndALeaveReachAllMembersInOneHop() {
		form(20);
		SimulatedMember member = this.nodes.remove(7);
		member.cluster().replaceTags(Map.of("role", "web"));
		this.world.advance(ONE_HOP);
		assertThat(this.nodes)
			.allSatisfy((node) -> assertThat(node.view("n7").orElseThrow().tags()).containsEntry("role", "web"));
		member.cluster().leave();
		this.world.advance(ONE_HOP);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.statusOf("n7")).isEqualTo(MemberStatus.LEFT));
	}

	@Test
	void aNewMemberIsKnownToAllOneHopAfterItsJoin() {
		form(50);
		finish(start("late", (config) -> config).join(node(0)));
		this.world.advance(ONE_HOP);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.statusOf("late")).isEqualTo(MemberStatus.ALIVE));
	}

	@Test
	@Tag("ci")
	void aJoinCostsOneDirectCopyForEachMember() {
		form(50);
		SimulatedMember late = start("late", (config) -> config);
		finish(late.join(node(0)));
		this.world.advance(Duration.ofMillis(50));
		assertThat(packetsOf(late)).isBetween(50L, 70L);
	}

	@Test
	@Tag("ci")
	void aLostHostIsGossipedWithoutDirectCopies() {
		form(50);
		SimulatedMember victim = this.nodes.remove(7);
		this.world.partition(victim);
		long[] before;
		do {
			before = this.nodes.stream().mapToLong(this::packetsOf).toArray();
			this.world.advance(ONE_HOP);
		}
		while (this.nodes.stream().noneMatch((node) -> node.statusOf("n7") == MemberStatus.FAILED));
		this.world.advance(Duration.ofMillis(400));
		for (int i = 0; i < before.length; i++) {
			assertThat(node(i).statusOf("n7")).isEqualTo(MemberStatus.FAILED);
			assertThat(packetsOf(node(i)) - before[i]).isLessThan(25);
		}
	}

	@ParameterizedTest
	@CsvSource({ "512, true", "513, false" })
	void aLargeClusterGetsNoDirectCopies(int size, boolean copies) throws IOException {
		form(1);
		Transport stranger = InternalSimulation.of(this.simulation)
			.transportFactory()
			.bind(TransportOptions.of(this.simulation.nextAddress(), Duration.ofSeconds(1)));
		for (int i = 1; i < size; i++) {
			byte[] alive = MessageCodec.encode(new Message.Alive(1, "other-" + i,
					new byte[] { 10, 9, (byte) (i >> 8), (byte) i }, 7946, null, new byte[] { 1, 5, 2, 2, 5, 4 }));
			stranger.runtime().execute(() -> stranger.sendPacket(node(0).address(), alive, null));
			this.world.advance(Duration.ofNanos(100_000));
		}
		this.world.advance(ONE_HOP);
		assertThat(node(0).alive()).hasSize(size);
		long before = packetsOf(node(0));
		node(0).cluster().publish("hello", bytes(""), false);
		this.world.advance(Duration.ofMillis(150));
		assertThat(packetsOf(node(0)) - before >= size - 1).isEqualTo(copies);
	}

	@Test
	@Tag("ci")
	void aMergeAfterAPartitionNotifiesALimitedNumberOfMembersDirectly() {
		form(52, (config) -> config, (gossip) -> gossip.withGossip((each) -> each.withDirect(false))
			.withSeeds((seeds) -> seeds.withRetry((retry) -> retry.withEnabled(false))));
		this.world.partition(node(0), node(1));
		this.world.poll(() -> "the small side is alone", () -> node(0).alive().size() == 2, Duration.ofMinutes(30));
		this.world.heal();
		long before = packetsOf(node(0));
		finish(node(0).join(node(2)));
		assertThat(packetsOf(node(0)) - before).isBetween(32L, 45L);
		this.world.awaitAgreement(Duration.ofSeconds(60));
	}

	@Test
	void aNewMemberRepeatsAFailedExchangeAfterItsJoin() {
		form(5, (config) -> config, (gossip) -> gossip.withPushPull((each) -> each.withInterval(Duration.ZERO)));
		// Neither a timer nor a failed probe may start another exchange.
		SimulatedMember late = start("late", (config) -> config,
				(gossip) -> gossip.withPushPull((each) -> each.withInterval(Duration.ZERO))
					.withProbe((each) -> each.withInterval(Duration.ofDays(1))));
		finish(late.join(node(0)));
		// It misses an update, and its second exchange is refused. All peers stay up,
		// because the repeated exchange goes to a random one.
		this.simulation.network().inbound(late.address(), LinkConditions.GOOD.withPacketsBlocked());
		this.simulation.network().outbound(late.address(), LinkConditions.GOOD.withoutRoute());
		node(4).setTags(Map.of("role", "web"));
		awaitAsserted(() -> assertThat(
				InternalMemberlist.of(late.memberlist()).metrics().count(MemberlistMetrics.Counter.PUSH_PULLS_FAILED))
			.isPositive(), 3);
		assertThat(late.view("n4").orElseThrow().tags()).isEmpty();
		this.simulation.network().outbound(late.address(), null);
		this.world.advance(Duration.ofMillis(2100));
		assertThat(late.view("n4").orElseThrow().tags()).containsEntry("role", "web");
	}

	@Test
	void aKilledProcessIsKnownToAllWithinAFractionOfAProbeInterval() {
		form(50);
		run(30);
		this.nodes.remove(7).crash();
		this.world.advance(Duration.ofMillis(110));
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.statusOf("n7")).isEqualTo(MemberStatus.FAILED));
	}

	@Test
	@Verifies({ "members-converge", "faults-query", "faults-user-event" })
	void gossipDeliversAnUpdateWhoseDirectCopyWasLost() {
		form(10, (config) -> config, (gossip) -> gossip.withPushPull((each) -> each.withInterval(Duration.ZERO)));
		this.simulation.network().cut(node(0).address(), node(4).address());
		node(0).cluster().replaceTags(Map.of("role", "web"));
		node(0).cluster().publish("hello", bytes(""), false);
		query(node(0), "load");
		run(1);
		assertThat(node(4).view("n0").orElseThrow().tags()).containsEntry("role", "web");
		assertThat(node(4).userEvents()).containsExactly("hello=");
		assertThat(queries(node(4))).containsExactly("load");
	}

	@Test
	void aMemberWithoutDirectCopiesOnlyGossips() {
		form(50, (config) -> config, (gossip) -> gossip.withGossip((each) -> each.withDirect(false)));
		node(0).cluster().publish("hello", bytes(""), false);
		this.world.advance(Duration.ofMillis(1));
		assertThat(this.nodes).filteredOn((node) -> !node.userEvents().isEmpty()).hasSizeLessThan(25);
		run(5);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.userEvents()).containsExactly("hello="));
	}

	@Test
	void theCopiesOfABurstArePacedAndDoNotDelayALeave() {
		form(40);
		AtomicInteger packets = new AtomicInteger();
		this.simulation.network()
			.observe((from, to, packet, outcome) -> packets.addAndGet(from.equals(node(0).address()) ? 1 : 0));
		for (int i = 0; i < 128; i++) {
			node(0).cluster().publish("e" + i, new byte[400], false);
		}
		this.world.advance(Duration.ofMillis(90));
		assertThat(packets.get()).isBetween(256, 290);
		node(0).cluster().announceLeave();
		this.world.advance(Duration.ofMillis(20));
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.statusOf("n0")).isEqualTo(MemberStatus.LEAVING));
	}

	@Tag("ci")
	@ParameterizedTest
	@CsvSource({ "0, 0", "0, 300", "0.01, 0", "0.01, 300" })
	void noLeaveIsSeenAsAFailureWhenATenthOfAHundredMembersIsReplaced(double loss, int apartMillis) {
		form(100);
		this.world.loss(loss);
		for (int i = 0; i < 10; i++) {
			SimulatedMember old = node(90 + i);
			start("new" + i, (config) -> config).join(node(i));
			old.cluster().leave().thenRun(old.cluster()::shutdown);
			this.world.advance(Duration.ofMillis(apartMillis));
		}
		run(60);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.events()).noneMatch(
				(event) -> event instanceof SerfEvent.MembersChanged change && change.type() == MemberChange.FAILED));
		assertThat(node(105).alive()).hasSize(100);
	}

	@Test
	void aMemberThatReturnsDoesNotRunAFinishedQueryAgain() {
		form(3);
		finish(query(node(0), "restart").result());
		node(2).stop();
		run(5);
		node(2).restart();
		run(1);
		node(0).sendEvent("next", "");
		run(60);
		assertThat(queries(node(2))).containsExactly("restart");
		assertThat(node(2).userEvents()).containsExactly("next=");
	}

	@ParameterizedTest
	@ValueSource(strings = { "pause", "listener" })
	void aQueryThatWaitsInAMemberPastItsDeadlineIsSkippedAndCounted(String cause) {
		form(3);
		if (cause.equals("pause")) {
			node(2).pause(Duration.ofSeconds(2));
		}
		else {
			node(2).faults().stickBlocking(Duration.ofSeconds(2));
		}
		query(node(0), "restart");
		run(7);
		assertThat(queries(node(1))).containsExactly("restart");
		assertThat(queries(node(2))).isEmpty();
		assertThat(InternalCluster.of(node(2).cluster()).metrics().count(ClusterMetrics.Counter.QUERIES_SKIPPED))
			.isOne();
	}

	private static PendingQuery query(SimulatedMember from, String name) {
		return from.cluster().query(QueryRequest.of(name, bytes("")).withTimeout(Duration.ofSeconds(1)), new Answers());
	}

	private long packetsOf(SimulatedMember member) {
		return this.simulation.network().traffic(member.address()).packetsSent();
	}

}
