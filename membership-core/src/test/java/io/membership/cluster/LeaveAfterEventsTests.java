package io.membership.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.internal.events.OutgoingEvents;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.SentMessages;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A member that leaves while its user events are still being gossiped. */
class LeaveAfterEventsTests extends ClusterScenario {

	private static final Duration DELIVERY = LinkConditions.GOOD.maxLatency().multipliedBy(2);

	private static final Duration OUTAGE = Duration.ofMillis(150);

	@ParameterizedTest
	@CsvSource({ "2, 1", "10, 1", "3, 1000" })
	void theLeaveIsKnownAsSoonAsTheEventsHaveLeftTheSendQueue(int members, int events) {
		form(members);
		List<String> sent = burst(node(0), events);
		CompletableFuture<?> left = leaveAndShutDown();
		advanceUntilSent(events);
		this.world.advance(DELIVERY);
		assertThat(others()).allSatisfy((other) -> assertThat(other.statusOf("n0")).isEqualTo(MemberStatus.LEFT));
		assertThat(left).isNotDone();
		finish(left);
		assertAllHave(sent);
	}

	@Test
	void theLeaveCompletesOnlyAfterTheGossipOfTheEvents() {
		form(10);
		try (RecordedLog log = new RecordedLog(OutgoingEvents.class.getName())) {
			burst(node(0), 1);
			finish(leaveAndShutDown());
			assertThat(log.messages()).isEmpty();
		}
	}

	@Test
	void withoutLossOrReorderingTheLeaveFollowsTheLastEvent() {
		form(10);
		this.simulation.network().latency(Duration.ofMillis(1), Duration.ofMillis(1));
		burst(node(0), 1);
		finish(leaveAndShutDown());
		assertThat(others()).allSatisfy((other) -> assertThat(other.events()).<Class<?>>map(SerfEvent::getClass)
			.endsWith(SerfEvent.User.class, SerfEvent.MembersChanged.class));
		assertAllSeeOneLeave();
	}

	@Test
	void aLeaveDoesNotWaitForEventsBeyondItsTimeout() {
		form(3, (config) -> config.withLeave((leave) -> leave.withBroadcastTimeout(Duration.ofMillis(200))));
		List<String> sent = burst(node(0), 3000);
		finish(leaveAndShutDown());
		int unsent = sent.size() - node(0).userEvents().size();
		assertThat(unsent).isPositive();
		assertThat(InternalCluster.of(node(0).cluster()).metrics().count(ClusterMetrics.Counter.EVENTS_NOT_SENT))
			.isEqualTo(unsent);
		assertThat(InternalMemberlist.of(node(0).memberlist()).metrics().eventBacklog().depth()).isZero();
		assertAllSeeOneLeave();
	}

	@Test
	void aMemberWithoutDirectCopiesSendsNoLeaveAheadOfTheGossipOfItsEvents() {
		form(10, (config) -> config, (config) -> config.withGossip((gossip) -> gossip.withDirect(false)));
		SentMessages packets = new SentMessages(this.simulation);
		List<String> sent = burst(node(0), 1);
		CompletableFuture<?> left = leaveAndShutDown();
		this.world.advance(DELIVERY);
		assertThat(packets.ofType(Message.Dead.class)).isEmpty();
		finish(left);
		assertAllHave(sent);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 1000 })
	void packetLossLosesNeitherEventsNorTheLeave(int events) {
		form(events == 1 ? 10 : 5);
		this.world.loss(0.05);
		List<String> sent = burst(node(0), events);
		finish(leaveAndShutDown());
		run(3);
		this.world.loss(0);
		assertAllHave(sent);
	}

	/** Ten members gossip an event eight times, and nine only four times. */
	@Test
	void aBriefOutageLosesNeitherAnEventNorTheLeave() {
		form(10);
		this.world.partition(node(0));
		List<String> sent = burst(node(0), 1);
		CompletableFuture<?> left = leaveAndShutDown();
		this.world.advance(OUTAGE);
		this.world.heal();
		finish(left);
		assertAllHave(sent);
	}

	/** The first leave shrinks the cluster to nine, while both events are gossiped. */
	@Test
	void aBriefOutageLosesNoEventOfMembersThatLeaveTogether() {
		form(10);
		this.world.partition(node(0), node(1));
		List<String> sent = new ArrayList<>();
		for (SimulatedMember member : this.nodes.subList(0, 2)) {
			sent.addAll(burst(member, 1));
			member.cluster().leave().thenRun(member.cluster()::shutdown);
		}
		this.world.advance(OUTAGE);
		this.world.heal();
		run(5);
		assertThat(this.nodes.subList(2, 10))
			.allSatisfy((other) -> assertThat(other.userEvents()).containsExactlyInAnyOrderElementsOf(sent));
	}

	@Test
	void aBriefOutageAtTheEndOfABurstDoesNotTurnTheLeaveIntoAFailure() {
		form(3);
		burst(node(0), 1000);
		CompletableFuture<?> left = leaveAndShutDown();
		advanceUntilSent(1000);
		this.world.partition(node(0));
		this.world.advance(OUTAGE);
		this.world.heal();
		finish(left);
		assertAllSeeOneLeave();
	}

	/** Peers prompt a departed member that still pings them to refute its leave. */
	@Test
	void aMemberWhoseGossipTakesSecondsDoesNotReturnInTheMeantime() {
		form(4, (config) -> config, (config) -> config
			.withGossip((gossip) -> gossip.withInterval(Duration.ofSeconds(2)).withImmediate(false)));
		List<String> sent = burst(node(0), 1);
		finish(leaveAndShutDown());
		assertAllHave(sent);
	}

	@Test
	void aSerfAgentGetsNoLeaveBeforeTheEventsHaveBeenGossiped() {
		form(1);
		ScriptedPeer agent = new ScriptedPeer(this.world, "agent");
		agent.vsn = new byte[] { 1, 5, 2, 2, 5, 4 };
		agent.tell(node(0), agent.alive(1));
		run(5);
		assertThat(node(0).statusOf("agent")).isEqualTo(MemberStatus.ALIVE);
		burst(node(0), 1);
		CompletableFuture<?> left = leaveAndShutDown();
		this.world.advance(Duration.ofMillis(100));
		assertThat(agent.heard(Message.Dead.class)).isEmpty();
		finish(left);
		this.world.advance(DELIVERY);
		assertThat(agent.heard(Message.Dead.class)).isNotEmpty();
	}

	private CompletableFuture<?> leaveAndShutDown() {
		return node(0).cluster().leave().thenCompose((left) -> node(0).cluster().shutdown());
	}

	private void advanceUntilSent(int events) {
		for (int millis = 0; millis < 5000 && node(0).userEvents().size() < events; millis++) {
			this.world.advance(Duration.ofMillis(1));
		}
		assertThat(node(0).userEvents().size()).isEqualTo(events);
	}

	private List<SimulatedMember> others() {
		return this.nodes.subList(1, this.nodes.size());
	}

	private void assertAllHave(List<String> sent) {
		assertAllSeeOneLeave();
		assertThat(others()).allSatisfy((other) -> assertThat(other.userEvents().stream().sorted().toList())
			.isEqualTo(sent.stream().sorted().toList()));
	}

	private void assertAllSeeOneLeave() {
		run(60);
		assertThat(others()).allSatisfy(
				(other) -> assertThat(other.changesOf("n0")).filteredOn((change) -> change != MemberChange.UPDATED)
					.containsExactly(MemberChange.JOINED, MemberChange.LEFT));
	}

}
