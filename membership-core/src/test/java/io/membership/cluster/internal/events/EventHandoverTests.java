package io.membership.cluster.internal.events;

import java.time.Duration;
import java.util.List;

import io.membership.cluster.ClusterMetrics.Counter;
import io.membership.cluster.ClusterScenario;
import io.membership.cluster.internal.base.LamportBuffer;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MemberlistMetrics;
import io.membership.simulation.LinkConditions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Bursts of user events in a cluster without direct broadcast, as among Serf agents. */
class EventHandoverTests extends ClusterScenario {

	@Test
	void aBurstArrivesWholeAndInOrderAtMoreMembersThanAreServedAtOnce() {
		formWithoutDirect(11);
		List<String> sent = burst(node(0), 700);
		run(2);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.userEvents()).isEqualTo(sent));
		assertThat(node(0).cluster().metrics().count(Counter.EVENT_HANDOVERS_FAILED)).isZero();
	}

	@Test
	void eventsThatFitIntoAPacketNeedNoExchange() {
		formWithoutDirect(3);
		long before = exchanges();
		for (int round = 0; round < 15; round++) {
			burst(node(0), 10);
			run(3);
		}
		assertThat(node(2).userEvents()).hasSize(150);
		assertThat(exchanges()).isEqualTo(before);
	}

	@Test
	void aSmallBurstTakesOneExchangeWithEachMember() {
		formWithoutDirect(3);
		long before = exchanges();
		List<String> sent = burst(node(0), 100);
		this.simulation.runFor(Duration.ofMillis(50));
		assertThat(node(2).userEvents()).isEqualTo(sent);
		run(5);
		assertThat(exchanges() - before).isEqualTo(2);
	}

	@Test
	void aSecondSmallBurstWaitsForHalfASecond() {
		formWithoutDirect(3);
		burst(node(0), 60);
		this.simulation.runFor(Duration.ofMillis(100));
		long before = exchanges();
		burst(node(0), 60);
		this.simulation.runFor(Duration.ofMillis(350));
		assertThat(exchanges()).isEqualTo(before);
		this.simulation.runFor(Duration.ofMillis(100));
		assertThat(node(2).userEvents()).hasSize(120);
	}

	@Test
	void aMemberThatAcceptsNoConnectionsIsLeftOutForHalfAMinute() {
		formWithoutDirect(3);
		this.simulation.network().inbound(node(2).address(), LinkConditions.GOOD.withStreamsBlocked());
		List<String> sent = burst(node(0), 500);
		run(15);
		assertThat(node(1).userEvents()).isEqualTo(sent);
		assertThat(node(0).cluster().metrics().count(Counter.EVENT_HANDOVERS_FAILED)).isOne();
		this.simulation.network().inbound(node(2).address(), null);
		run(30);
		burst(node(0), 100);
		run(5);
		assertThat(node(2).userEvents()).endsWith("event-99=n0");
	}

	@Test
	void aPublisherGoesOnIfItReachesNoMember() {
		formWithoutDirect(2);
		this.simulation.network().inbound(node(1).address(), LinkConditions.GOOD.withStreamsBlocked());
		List<String> sent = burst(node(0), 500);
		run(15);
		assertThat(node(0).userEvents()).isEqualTo(sent);
	}

	@Test
	void aMemberThatLeavesHandsItsEventsOverFirst() {
		formWithoutDirect(3);
		List<String> sent = burst(node(0), 700);
		expect(node(0).cluster().leave()::isDone, 2);
		node(0).cluster().shutdown();
		run(1);
		assertThat(node(2).userEvents()).isEqualTo(sent);
	}

	@Test
	void aShutdownCountsTheEventsThatStillWait() {
		formWithoutDirect(2);
		burst(node(0), 200);
		node(0).cluster().shutdown();
		run(1);
		assertThat(node(0).cluster().metrics().count(Counter.EVENTS_NOT_SENT))
			.isEqualTo(200 - LamportBuffer.DEFAULT_SIZE / 4);
	}

	@Test
	@Tag("slow")
	void inALargeClusterABurstTravelsByGossip() {
		form(EventHandover.MAX_MEMBERS + 5, (config) -> config, EventHandoverTests::withoutDirect);
		List<String> sent = burst(node(0), 300);
		run(60);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.userEvents()).isEqualTo(sent));
	}

	private void formWithoutDirect(int members) {
		form(members, (config) -> config,
				(config) -> withoutDirect(config).withPushPull((exchange) -> exchange.withInterval(Duration.ZERO)));
	}

	private static MemberlistConfig withoutDirect(MemberlistConfig config) {
		return config.withGossip((gossip) -> gossip.withDirect(false));
	}

	private long exchanges() {
		return node(0).cluster().memberlist().metrics().count(MemberlistMetrics.Counter.PUSH_PULLS);
	}

}
