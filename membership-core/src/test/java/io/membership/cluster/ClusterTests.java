package io.membership.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.internal.spi.MemberDetails;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Whole clusters that speak Serf's protocol, in virtual time. */
class ClusterTests extends ClusterScenario {

	@Test
	@Verifies("members-converge")
	void membersSeeEachOthersTagsAndTagChanges() {
		form(3);
		this.nodes.get(1).cluster().updateTags(Map.of("role", "web", "zone", "b"));
		awaitAsserted(() -> this.nodes.forEach((node) -> assertThat(node.view("n1").orElseThrow().tags())
			.isEqualTo(Map.of("role", "web", "zone", "b"))), 5);
		run(1);
		assertThat(this.nodes.get(0).changesOf("n1")).containsExactly(MemberChange.JOINED, MemberChange.UPDATED);
	}

	@Test
	void anUpdateKeepsTheOtherTagsEvenBeforeAnEarlierOneIsAnnounced() {
		form(2);
		Cluster cluster = this.nodes.get(1).cluster();
		cluster.updateTags(Map.of("role", "web", "zone", "a"));
		cluster.updateTags(Map.of("version", "2"));
		cluster.updateTags(Map.of("zone", "b"), Set.of("role", "zone"));
		awaitAsserted(() -> assertThat(this.nodes.get(0).view("n1").orElseThrow().tags())
			.isEqualTo(Map.of("version", "2", "zone", "b")), 5);
		cluster.replaceTags(Map.of("role", "db"));
		awaitAsserted(
				() -> assertThat(this.nodes.get(0).view("n1").orElseThrow().tags()).isEqualTo(Map.of("role", "db")), 5);
		assertThat(cluster.tags()).isEqualTo(Map.of("role", "db"));
	}

	@Test
	void aMemberSeesItselfAsSoonAsItHasStarted() {
		SimulatedMember node = start("n0", (config) -> config.withTags(Map.of("role", "web")));
		assertThat(node.cluster().allMembers()).singleElement()
			.satisfies((self) -> assertThat(self.tags()).containsEntry("role", "web"));
	}

	@Test
	void aMemberThatLeavesIsMarkedAsLeftAndNotAsFailed() {
		form(4);
		SimulatedMember leaver = this.nodes.get(2);
		finish(leaver.cluster().leave());
		leaver.cluster().shutdown();
		run(30);
		for (SimulatedMember node : List.of(this.nodes.get(0), this.nodes.get(1), this.nodes.get(3))) {
			assertThat(node.view("n2").orElseThrow().status()).isEqualTo(MemberStatus.LEFT);
			assertThat(MemberDetails.of(node.view("n2").orElseThrow()).reapAt()).isNotNull();
			assertThat(node.changesOf("n2")).filteredOn((change) -> change != MemberChange.UPDATED)
				.containsExactly(MemberChange.JOINED, MemberChange.LEFT);
		}
	}

	@Test
	void aCrashedMemberFailsAndIsReapedAfterTheReconnectTimeout() {
		form(3, (config) -> config.withMembers((members) -> members.withReconnectTimeout(Duration.ofMinutes(10))));
		this.simulation.node(this.nodes.get(2).address()).crash();
		awaitAsserted(() -> assertThat(this.nodes.get(0).statusOf("n2")).isEqualTo(MemberStatus.FAILED), 60);
		run(9 * 60);
		assertThat(this.nodes.get(0).cluster().member("n2")).isPresent();
		run(3 * 60);
		assertThat(this.nodes.get(0).cluster().member("n2")).isEmpty();
		assertThat(this.nodes.get(0).changesOf("n2")).containsExactly(MemberChange.JOINED, MemberChange.FAILED,
				MemberChange.REAPED);
	}

	@Test
	void aForcedLeaveMarksAFailedMemberAsLeftEverywhere() {
		form(3);
		this.simulation.node(this.nodes.get(2).address()).crash();
		awaitAsserted(() -> assertThat(Stream.of(this.nodes.get(0).statusOf("n2"), this.nodes.get(1).statusOf("n2")))
			.containsOnly(MemberStatus.FAILED), 60);
		finish(this.nodes.get(0).cluster().forceLeave("n2", false));
		awaitAsserted(() -> assertThat(this.nodes.get(1).statusOf("n2")).isEqualTo(MemberStatus.LEFT), 5);
		assertThat(this.nodes.get(0).statusOf("n2")).isEqualTo(MemberStatus.LEFT);
	}

	/**
	 * An agent adds one to the time of a leave that it learns by an exchange of states.
	 */
	@Test
	void aRepeatedForcedLeaveAlsoSupersedesTheTimeOfAgentsThatAreOneTickAhead() {
		form(3);
		this.simulation.node(this.nodes.get(2).address()).crash();
		awaitAsserted(() -> assertThat(Stream.of(this.nodes.get(0).statusOf("n2"), this.nodes.get(1).statusOf("n2")))
			.containsOnly(MemberStatus.FAILED), 60);
		finish(this.nodes.get(0).cluster().forceLeave("n2", false));
		awaitAsserted(() -> assertThat(this.nodes.get(1).statusOf("n2")).isEqualTo(MemberStatus.LEFT), 5);
		long first = MemberDetails.of(this.nodes.get(1).view("n2").orElseThrow()).statusLamportTime();
		finish(this.nodes.get(0).cluster().forceLeave("n2", false));
		awaitAsserted(() -> assertThat(MemberDetails.of(this.nodes.get(1).view("n2").orElseThrow()).statusLamportTime())
			.isGreaterThan(first + 1), 5);
	}

	@Test
	void aForcedLeaveWithPruneForgetsAFailedMemberEverywhere() {
		form(3);
		this.simulation.node(this.nodes.get(2).address()).crash();
		awaitAsserted(() -> assertThat(Stream.of(this.nodes.get(0).statusOf("n2"), this.nodes.get(1).statusOf("n2")))
			.containsOnly(MemberStatus.FAILED), 60);
		finish(this.nodes.get(0).cluster().forceLeave("n2", true));
		awaitAsserted(() -> {
			assertThat(this.nodes.get(0).cluster().member("n2")).isEmpty();
			assertThat(this.nodes.get(1).cluster().member("n2")).isEmpty();
		}, 10);
	}

	@Test
	void aLiveMemberRefutesAForcedLeave() {
		form(3);
		this.nodes.get(0).cluster().forceLeave("n2", false);
		run(10);
		for (SimulatedMember node : this.nodes) {
			assertThat(node.view("n2").orElseThrow().status()).isEqualTo(MemberStatus.ALIVE);
		}
	}

	@Test
	void aUserEventReachesEveryMemberOnceIncludingItsSender() {
		form(5);
		finish(this.nodes.get(3).cluster().publish("deploy", bytes("v1"), false));
		run(60);
		for (SimulatedMember node : this.nodes) {
			assertThat(node.userEvents()).containsExactly("deploy=v1");
		}
	}

	@Test
	void aLateJoinerReceivesOldEventsUnlessItOptsOut() {
		form(3);
		finish(this.nodes.get(0).cluster().publish("deploy", bytes("v1"), false));
		run(10);
		SimulatedMember curious = start("curious", (config) -> config);
		finish(curious.join(this.nodes.get(0)));
		SimulatedMember indifferent = start("indifferent", (config) -> config);
		finish(indifferent.cluster().join(List.of(this.nodes.get(0).joinAddress()), true));
		run(90);
		assertThat(curious.userEvents()).containsExactly("deploy=v1");
		assertThat(indifferent.userEvents()).isEmpty();
	}

	@Test
	void aMemberThatJoinsThroughItsSeedsReceivesNoOldEventsUnlessItOptsIn() {
		form(3);
		finish(this.nodes.get(0).cluster().publish("deploy", bytes("v1"), false));
		run(10);
		List<String> seeds = List.of(this.nodes.get(0).joinAddress());
		SimulatedMember curious = start("curious",
				(config) -> config.withEvents((events) -> events.withReplayOnJoin(true)),
				(config) -> config.withSeeds((join) -> join.withAddresses(seeds)));
		SimulatedMember usual = start("usual", (config) -> config,
				(config) -> config.withSeeds((join) -> join.withAddresses(seeds)));
		run(90);
		assertThat(curious.userEvents()).containsExactly("deploy=v1");
		assertThat(usual.userEvents()).isEmpty();
		finish(this.nodes.get(1).cluster().publish("deploy", bytes("v2"), false));
		awaitAsserted(() -> assertThat(usual.userEvents()).containsExactly("deploy=v2"), 10);
	}

	@Test
	void aJoinThroughSeedsIsAnnouncedWithALaterTimeThanThePreviousLeave() {
		form(3);
		SimulatedMember leaver = this.nodes.get(2);
		finish(leaver.cluster().leave());
		finish(leaver.cluster().shutdown());
		long left = MemberDetails.of(this.nodes.get(1).view("n2").orElseThrow()).statusLamportTime();
		List<String> seeds = List.of(this.nodes.get(0).joinAddress());
		SimulatedMember again = start("n2", (config) -> config,
				(config) -> config.withSeeds((join) -> join.withAddresses(seeds)));
		awaitAsserted(() -> {
			assertThat(this.nodes.get(1).statusOf("n2")).isEqualTo(MemberStatus.ALIVE);
			assertThat(MemberDetails.of(this.nodes.get(1).view("n2").orElseThrow()).statusLamportTime())
				.isGreaterThan(left);
		}, 20);
		run(120);
		assertThat(this.nodes.get(0).statusOf("n2")).isEqualTo(MemberStatus.ALIVE);
		assertThat(again.statusOf("n2")).isEqualTo(MemberStatus.ALIVE);
	}

	@Test
	void anEventOverTheLimitIsRejectedWithSerfsMessage() {
		form(2);
		assertThat(failure(this.nodes.get(0).cluster().publish("big", new byte[600], false)))
			.isInstanceOf(IllegalArgumentException.class)
			.hasMessageStartingWith("user event exceeds configured limit of 512 bytes before encoding");
	}

	@Test
	void coordinatesPredictTheRoundTripTime() {
		this.simulation.network().latency(Duration.ofMillis(10), Duration.ofMillis(10));
		form(4);
		run(300);
		SimulatedMember node = this.nodes.get(0);
		assertThat(node.cluster().roundTripTime("n0", "unknown")).isEmpty();
		Duration estimate = node.cluster().roundTripTime("n0", "n1").orElseThrow();
		assertThat(estimate).isBetween(Duration.ofMillis(10), Duration.ofMillis(30));
	}

	@Test
	@Verifies("members-slow-application")
	void aBlockedListenerDoesNotAffectProbes() {
		form(3);
		this.simulation.node(this.nodes.get(0).address()).stickBlocking(Duration.ofMinutes(1));
		finish(node(1).cluster().publish("deploy", bytes("v1"), false));
		run(50);
		assertThat(node(0).userEvents()).as("events delivered on the event loop").isEmpty();
		run(15);
		assertThat(node(0).userEvents()).containsExactly("deploy=v1");
		assertThat(this.nodes.get(1).changesOf("n0")).containsExactly(MemberChange.JOINED);
	}

}
