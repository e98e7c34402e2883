package io.membership.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A member that holds events back, in virtual time. */
class ClusterCoalescingTests {

	private final SimulatedCluster world = SimulatedCluster.of(0).seed(22).start();

	private final SimulatedMember patient = this.world.start("patient",
			(config) -> config.withEvents(
					(events) -> events.withCoalescing((coalescing) -> coalescing.withMemberPeriod(Duration.ofSeconds(3))
						.withMemberQuiescentPeriod(Duration.ofSeconds(1))
						.withUserPeriod(Duration.ofSeconds(3))
						.withUserQuiescentPeriod(Duration.ofSeconds(1)))));

	@Test
	void membersThatJoinTogetherProduceOneEventAndNothingIsReportedTwice() {
		this.world.advance(Duration.ofSeconds(5));
		List<SimulatedMember> all = new ArrayList<>(List.of(this.patient));
		for (int i = 0; i < 5; i++) {
			all.add(this.world.start("n" + i, (config) -> config));
		}
		ClusterScenario.formAndSettle(this.world, all);
		this.world.advance(Duration.ofSeconds(60));
		assertThat(this.patient.events()).hasSizeLessThan(4);
		for (SimulatedMember one : all) {
			assertThat(this.patient.changesOf(one.name())).containsExactly(MemberChange.JOINED);
		}
	}

	@Test
	void aSubscriberToMembersSeesARestartThatOtherListenersDoNot() {
		SimulatedMember peer = this.world.start("peer", (config) -> config);
		ClusterScenario.formAndSettle(this.world, List.of(this.patient, peer));
		this.world.advance(Duration.ofSeconds(5));
		this.patient.clearEvents();
		List<MemberChange> changes = new ArrayList<>();
		this.patient.cluster().subscribeToMembers((change, member) -> changes.add(change));
		peer.crash();
		this.world.await("the failure", () -> this.patient.statusOf("peer") == MemberStatus.FAILED,
				Duration.ofMinutes(1));
		peer.restart();
		this.world.advance(Duration.ofSeconds(10));
		assertThat(this.patient.changesOf("peer")).doesNotContain(MemberChange.FAILED, MemberChange.JOINED);
		assertThat(changes).containsSubsequence(MemberChange.FAILED, MemberChange.JOINED);
	}

	@Test
	void theListenerReceivesOnlyTheLastCoalescableUserEvent() {
		SimulatedMember sender = this.world.start("sender", (config) -> config);
		ClusterScenario.formAndSettle(this.world, List.of(this.patient, sender));
		for (int i = 0; i < 10; i++) {
			sender.cluster().publish("deploy", new byte[] { (byte) ('0' + i) }, true);
			sender.cluster().publish("restart", new byte[] { (byte) ('0' + i) }, false);
		}
		this.world.advance(Duration.ofSeconds(10));
		assertThat(this.patient.userEvents().stream().filter((text) -> text.startsWith("deploy")))
			.containsExactly("deploy=9");
		assertThat(this.patient.userEvents().stream().filter((text) -> text.startsWith("restart"))).hasSize(10);
		assertThat(sender.userEvents()).hasSize(20);
	}

	@Test
	void heldEventsAreDeliveredBeforeShutdown() {
		this.world.advance(Duration.ofSeconds(5));
		this.patient.cluster().publish("deploy", new byte[] { 'x' }, true);
		this.world.simulation().runFor(Duration.ofMillis(10));
		assertThat(this.patient.userEvents()).isEmpty();
		this.world.await(this.patient.cluster().shutdown());
		this.world.advance(Duration.ofSeconds(1));
		assertThat(this.patient.userEvents()).containsExactly("deploy=x");
	}

}
