package io.membership.cluster;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.gossip.SentMessages;
import io.membership.gossip.internal.GossipDrop;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemberDetails;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Who is a member, who is leaving, and who is forgotten when, in virtual time. */
class MemberLifecycleTests extends ClusterScenario {

	@Test
	void aLeaveIntentThatArrivesBeforeItsMemberIsAppliedWhenTheMemberJoins() {
		form(2);
		SentMessages sent = new SentMessages(this.simulation);
		inject(node(0), new SerfMessage.Leave(50, "late", false));
		run(10);
		SimulatedMember late = start("late", (config) -> config);
		// gossip alone, without an intent to join
		finish(late.cluster().memberlist().join(List.of(node(0).joinAddress())));
		awaitAsserted(() -> assertThat(node(0).cluster().member("late")).isPresent(), 5);
		assertThat(node(0).statusOf("late")).isEqualTo(MemberStatus.LEAVING);
		assertThat(MemberDetails.of(node(0).view("late").orElseThrow()).statusLamportTime()).isEqualTo(50);
		assertThat(sent.serfMessages()).contains(new SerfMessage.Leave(50, "late", false));
	}

	@Test
	void aJoinIntentThatArrivesBeforeItsMemberSetsTheStatusTime() {
		form(2);
		inject(node(0), new SerfMessage.Join(50, "late"));
		SimulatedMember late = start("late", (config) -> config);
		finish(late.cluster().memberlist().join(List.of(node(0).joinAddress())));
		awaitAsserted(() -> assertThat(node(0).cluster().member("late")).isPresent(), 5);
		assertThat(node(0).statusOf("late")).isEqualTo(MemberStatus.ALIVE);
		assertThat(MemberDetails.of(node(0).view("late").orElseThrow()).statusLamportTime()).isEqualTo(50);
	}

	@Test
	void theNewerOfTwoEarlyIntentsWinsInEitherOrder() {
		form(2);
		inject(node(0), new SerfMessage.Leave(50, "a", false));
		inject(node(0), new SerfMessage.Join(60, "a"));
		inject(node(0), new SerfMessage.Leave(61, "b", false));
		inject(node(0), new SerfMessage.Join(55, "b"));
		for (String name : List.of("a", "b")) {
			SimulatedMember late = start(name, (config) -> config);
			finish(late.cluster().memberlist().join(List.of(node(0).joinAddress())));
		}
		awaitAsserted(() -> assertThat(node(0).cluster().allMembers()).hasSize(4), 5);
		assertThat(node(0).statusOf("a")).isEqualTo(MemberStatus.ALIVE);
		assertThat(node(0).statusOf("b")).isEqualTo(MemberStatus.LEAVING);
	}

	@Test
	void aStaleIntentIsIgnoredAndNotRebroadcast() {
		form(3);
		long known = MemberDetails.of(node(0).view("n1").orElseThrow()).statusLamportTime();
		SentMessages sent = new SentMessages(this.simulation);
		inject(node(0), new SerfMessage.Leave(known, "n1", false));
		inject(node(0), new SerfMessage.Join(known, "n1"));
		run(5);
		assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.ALIVE);
		assertThat(MemberDetails.of(node(0).view("n1").orElseThrow()).statusLamportTime()).isEqualTo(known);
		assertThat(sent.serfMessages()).isEmpty();
	}

	@Test
	void aSuspectedMemberIsShownAsSuchUntilItHasFailed() {
		form(3);
		assertThat(node(0).cluster().allMembers()).noneMatch((ClusterMember each) -> MemberDetails.of(each).suspect());
		this.simulation.network().silent(node(2).address(), true);
		this.simulation.node(node(2).address()).crash();
		awaitAsserted(
				() -> assertThat(MemberDetails.of(node(0).view("n2").orElseThrow()).suspect()).as("suspect").isTrue(),
				30);
		assertThat(node(0).statusOf("n2")).isEqualTo(MemberStatus.SUSPECT);
		assertThat(node(0).view("n2").orElseThrow()).hasToString("n2@" + node(2).address().getAddress().getHostAddress()
				+ ":" + node(2).address().getPort() + "[alive, suspect]");
		awaitAsserted(() -> assertThat(node(0).statusOf("n2")).isEqualTo(MemberStatus.FAILED), 60);
		assertThat(MemberDetails.of(node(0).view("n2").orElseThrow()).suspect()).isFalse();
	}

	@Test
	void aNewerJoinIntentClearsTheLeavingStatus() {
		form(3);
		isolate(node(1));
		inject(node(0), new SerfMessage.Leave(100, "n1", false));
		assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.LEAVING);
		inject(node(0), new SerfMessage.Join(99, "n1"));
		assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.LEAVING);
		inject(node(0), new SerfMessage.Join(101, "n1"));
		assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.ALIVE);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3, 8, 12, 60 })
	@Tag("ci")
	void aMemberThatWasForcedToLeaveDuringAPartitionIsAliveAgainAndCanFail(int seconds) {
		form(4);
		this.simulation.network()
			.partition(List.of(List.of(node(0).address(), node(1).address()),
					List.of(node(2).address(), node(3).address())));
		node(0).cluster().forceLeave("n2", false);
		run(seconds);
		this.simulation.network().heal();
		run(180);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.statusOf("n2")).isEqualTo(MemberStatus.ALIVE));
		node(2).crash();
		run(60);
		assertThat(List.of(node(0), node(1), node(3)))
			.allSatisfy((node) -> assertThat(node.statusOf("n2")).isEqualTo(MemberStatus.FAILED));
	}

	@Test
	void aResponsiveMemberDoesNotStayMarkedAsLeaving() {
		form(3);
		InetSocketAddress n1 = node(1).address();
		// n1 does not hear of it and cannot refute
		inject(node(0), new SerfMessage.Leave(
				MemberDetails.of(node(0).view("n1").orElseThrow()).statusLamportTime() + 1, "n1", false));
		this.simulation.network().partition(List.of(List.of(n1), List.of(node(0).address(), node(2).address())));
		run(1);
		this.simulation.network().heal();
		run(40);
		assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.ALIVE);
	}

	@Test
	void twoLeavesInTheWrongOrderAreNotRebroadcastForever() {
		form(3);
		this.simulation.node(node(2).address()).crash();
		awaitAsserted(() -> assertThat(Stream.of(node(0).statusOf("n2"), node(1).statusOf("n2")))
			.containsOnly(MemberStatus.FAILED), 60);
		SentMessages sent = new SentMessages(this.simulation);
		inject(node(0), new SerfMessage.Leave(101, "n2", false));
		inject(node(0), new SerfMessage.Leave(100, "n2", false));
		inject(node(1), new SerfMessage.Leave(100, "n2", false));
		run(60);
		assertThat(sent.serfMessages()).contains(new SerfMessage.Leave(101, "n2", false));
		SentMessages later = new SentMessages(this.simulation);
		run(60);
		assertThat(later.serfMessages()).isEmpty();
		for (SimulatedMember node : List.of(node(0), node(1))) {
			assertThat(node.statusOf("n2")).isEqualTo(MemberStatus.LEFT);
			assertThat(node.changesOf("n2")).containsExactly(MemberChange.JOINED, MemberChange.FAILED,
					MemberChange.LEFT);
			assertThat(InternalCluster.of(node.cluster()).metrics().value(ClusterMetrics.Gauge.INTENT_QUEUE)).isZero();
		}
	}

	@Test
	void anIntentAdvancesTheClockAndAnExcessiveJumpIsRejected() {
		form(2);
		inject(node(0), new SerfMessage.Join(1000, "somebody"));
		assertThat(time(node(0))).isEqualTo(1001);
		inject(node(0), new SerfMessage.Leave(1L << 40, "n1", false));
		inject(node(0), new SerfMessage.Leave(-1, "n1", false));
		assertThat(time(node(0))).isEqualTo(1001);
		assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.ALIVE);
		assertThat(InternalCluster.of(node(0).cluster()).memberlist().metrics().drops(GossipDrop.CLOCK_JUMP))
			.isEqualTo(2);
	}

	@Test
	void anIntentWithAnInvalidNameIsIgnored() {
		form(2);
		SentMessages sent = new SentMessages(this.simulation);
		inject(node(0), new SerfMessage.Join(50, "x".repeat(300)));
		inject(node(0), new SerfMessage.Join(50, ""));
		run(5);
		assertThat(sent.serfMessages()).isEmpty();
	}

	@Test
	void aForcedLeaveOfAMemberThatHasLeftChangesNothingUnlessItPrunes() {
		form(3);
		leave(node(2));
		finish(node(0).cluster().forceLeave("n2", false));
		run(5);
		assertThat(node(1).statusOf("n2")).isEqualTo(MemberStatus.LEFT);
		finish(node(0).cluster().forceLeave("n2", true));
		awaitAsserted(() -> {
			assertThat(node(0).cluster().member("n2")).isEmpty();
			assertThat(node(1).cluster().member("n2")).isEmpty();
		}, 5);
		run(1);
		assertThat(node(1).changesOf("n2")).filteredOn((change) -> change != MemberChange.UPDATED)
			.containsExactly(MemberChange.JOINED, MemberChange.LEFT, MemberChange.REAPED);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theOnlySurvivorHasRemovedAPrunedMemberWhenTheForcedLeaveCompletes(boolean failed) {
		form(2);
		if (failed) {
			node(1).crash();
		}
		else {
			node(1).stop();
		}
		run(30);
		node(0).clearEvents();
		CompletableFuture<?> pruned = node(0).cluster().forceLeave("n1", true);
		// Without peers, the call completes in its first task, and a real caller can
		// resume before any timer. Only the next task sees that moment in virtual time.
		CompletableFuture<Boolean> stillListed = node(0).cluster().forget("n1");
		finish(pruned);
		assertThat(finish(stillListed)).as("n1 is still listed").isFalse();
		run(60);
		assertThat(node(0).changesOf("n1"))
			.isEqualTo(failed ? List.of(MemberChange.LEFT, MemberChange.REAPED) : List.of(MemberChange.REAPED));
	}

	@Test
	void aPruneIsRelayedForALimitedTimeAndDoesNotBringTheMemberBack() {
		form(5);
		this.nodes.remove(4).crash();
		run(30);
		this.nodes.forEach(SimulatedMember::clearEvents);
		this.simulation.network().cut(node(0).address(), node(3).address());
		finish(node(0).cluster().forceLeave("n4", true));
		run(10);
		this.simulation.network().restore(node(0).address(), node(3).address());
		SentMessages sent = new SentMessages(this.simulation);
		run(1);
		assertThat(sent.serfMessages()).isEmpty();
		run(10 * 60);
		assertThat(this.nodes).allSatisfy(
				(node) -> assertThat(node.changesOf("n4")).containsExactly(MemberChange.LEFT, MemberChange.REAPED));
	}

	@Test
	void aForcedLeaveWithPruneForgetsALeavingMemberOnceItIsGone() {
		form(3);
		node(2).cluster().announceLeave();
		awaitAsserted(() -> assertThat(node(0).statusOf("n2")).isEqualTo(MemberStatus.LEAVING), 5);
		node(0).cluster().forceLeave("n2", true);
		finish(node(2).cluster().leave());
		node(2).cluster().shutdown();
		awaitAsserted(() -> {
			assertThat(node(0).cluster().member("n2")).isEmpty();
			assertThat(node(1).cluster().member("n2")).isEmpty();
			assertThat(node(0).changesOf("n2")).containsExactly(MemberChange.JOINED, MemberChange.UPDATED,
					MemberChange.LEFT, MemberChange.REAPED);
		}, 30);
	}

	@Test
	void aLiveMemberIsNotPruned() {
		form(3);
		node(0).cluster().forceLeave("n2", true);
		run(60);
		assertThat(this.nodes).allSatisfy((node) -> {
			assertThat(node.statusOf("n2")).isEqualTo(MemberStatus.ALIVE);
			// the forced leave and its refutation are updates
			assertThat(node.changesOf("n2")).filteredOn((change) -> change != MemberChange.UPDATED)
				.containsExactly(MemberChange.JOINED);
		});
	}

	@Test
	void aMemberDoesNotForceItselfToLeave() {
		form(2);
		assertThat(failure(node(0).cluster().forceLeave("n0", false))).isInstanceOf(IllegalArgumentException.class);
		assertThat(node(1).statusOf("n0")).isEqualTo(MemberStatus.ALIVE);
	}

	@Test
	void aFailedMemberThatIsBackAtItsAddressIsFoundWithoutJoining() {
		form(3);
		InetSocketAddress address = node(2).address();
		this.simulation.node(address).crash();
		awaitAsserted(() -> assertThat(node(0).statusOf("n2")).isEqualTo(MemberStatus.FAILED), 60);
		startAt("n2", address, (config) -> config);
		awaitAsserted(() -> assertThat(Stream.of(node(0).statusOf("n2"), node(1).statusOf("n2")))
			.containsOnly(MemberStatus.ALIVE), 300);
		run(1);
		assertThat(node(0).changesOf("n2")).containsExactly(MemberChange.JOINED, MemberChange.FAILED,
				MemberChange.JOINED);
	}

	@Test
	void aMemberThatFailsAndRestartsImmediatelyIsAliveAgain() {
		form(3);
		InetSocketAddress address = node(2).address();
		this.simulation.node(address).crash();
		awaitAsserted(() -> assertThat(node(0).statusOf("n2")).isEqualTo(MemberStatus.FAILED), 60);
		SimulatedMember back = startAt("n2", address, (config) -> config);
		finish(back.join(node(0)));
		awaitAsserted(() -> assertThat(node(0).statusOf("n2")).isEqualTo(MemberStatus.ALIVE), 30);
	}

	@Test
	void nothingOfADepartedRunShowsInTheNextOneAtItsAddress() {
		form(3);
		InetSocketAddress address = this.simulation.nextAddress();
		SimulatedMember before = startAt("billing", address,
				(config) -> config.withTags(Map.of("build", "118", "canary", "yes")));
		finish(before.join(node(2)));
		run(5);
		// Without an announcement, the leave can overtake its intent, and a peer then
		// reports no update.
		finish(before.cluster().announceLeave());
		run(1);
		leave(before);
		run(10);
		SimulatedMember after = startAt("billing", address, (config) -> config.withTags(Map.of("build", "119")));
		finish(after.join(node(1)));
		run(30);
		assertThat(after.alive()).containsExactlyInAnyOrder("n0", "n1", "n2", "billing");
		for (SimulatedMember peer : List.of(node(0), node(1), node(2))) {
			ClusterMember seen = peer.view("billing").orElseThrow();
			assertThat(seen.status()).isEqualTo(MemberStatus.ALIVE);
			assertThat(seen.tags()).isEqualTo(Map.of("build", "119"));
			assertThat(MemberDetails.of(seen).reapAt()).isNull();
			// the update is the announcement of the leave
			assertThat(peer.changesOf("billing")).containsExactly(MemberChange.JOINED, MemberChange.UPDATED,
					MemberChange.LEFT, MemberChange.JOINED);
		}
	}

	@Test
	void repeatedJoinsAndLeavesAreSeenByAllMembers() {
		form(2);
		InetSocketAddress address = this.simulation.nextAddress();
		for (int i = 0; i < 3; i++) {
			SimulatedMember guest = startAt("guest", address, (config) -> config);
			finish(guest.join(node(0)));
			awaitAsserted(() -> assertThat(node(1).statusOf("guest")).isEqualTo(MemberStatus.ALIVE), 30);
			run(2);
			leave(guest);
			awaitAsserted(() -> assertThat(node(1).statusOf("guest")).isEqualTo(MemberStatus.LEFT), 30);
		}
		assertThat(node(0).changesOf("guest")).filteredOn((change) -> change != MemberChange.UPDATED).hasSize(6);
		assertThat(node(1).changesOf("guest")).filteredOn((change) -> change != MemberChange.UPDATED).hasSize(6);
	}

	@Test
	void aMemberThatHasLeftIsForgottenAfterTheTombstoneTimeout() {
		form(3, (config) -> config.withMembers((members) -> members.withTombstoneTimeout(Duration.ofMinutes(5))
			.withReconnectTimeout(Duration.ofHours(1))));
		leave(node(2));
		run(4 * 60);
		assertThat(node(0).statusOf("n2")).isEqualTo(MemberStatus.LEFT);
		run(2 * 60);
		assertThat(node(0).cluster().member("n2")).isEmpty();
		assertThat(node(0).changesOf("n2")).endsWith(MemberChange.LEFT, MemberChange.REAPED);
	}

	@Test
	void aMembersOwnReconnectTimeoutIsHonoredAndShown() {
		ReconnectTimeoutOverride byTag = (member, usual) -> {
			String own = member.tags().get("forget-after");
			return (own != null) ? Duration.parse(own) : usual;
		};
		form(3, (config) -> config.withMembers((members) -> members.withReconnectTimeoutOverride(byTag))
			.withTags(Map.of("forget-after", "PT5M")));
		this.simulation.node(node(2).address()).crash();
		awaitAsserted(() -> assertThat(node(0).statusOf("n2")).isEqualTo(MemberStatus.FAILED), 60);
		ClusterMember failed = node(0).view("n2").orElseThrow();
		assertThat(Duration.between(failed.since(), MemberDetails.of(failed).reapAt()))
			.isEqualTo(Duration.ofMinutes(5));
		run(4 * 60);
		assertThat(node(0).cluster().member("n2")).isPresent();
		run(2 * 60);
		assertThat(node(0).cluster().member("n2")).isEmpty();
	}

	@Test
	void anOverrideThatThrowsFallsBackToTheConfiguredTimeout() {
		form(3, (config) -> config.withMembers((members) -> members.withReconnectTimeout(Duration.ofMinutes(5))
			.withReconnectTimeoutOverride((member, usual) -> {
				throw new IllegalStateException("provoked");
			})));
		this.simulation.node(node(2).address()).crash();
		awaitAsserted(() -> assertThat(node(0).statusOf("n2")).isEqualTo(MemberStatus.FAILED), 60);
		run(6 * 60);
		assertThat(node(0).cluster().member("n2")).isEmpty();
	}

	@Test
	void aMemberThatIsForcedToLeaveIsForgottenBasedOnItsFailureTime() {
		form(3, (config) -> config.withMembers((members) -> members.withTombstoneTimeout(Duration.ofMinutes(10))));
		this.simulation.node(node(2).address()).crash();
		awaitAsserted(() -> assertThat(Stream.of(node(0).statusOf("n2"), node(1).statusOf("n2")))
			.containsOnly(MemberStatus.FAILED), 60);
		run(8 * 60);
		finish(node(0).cluster().forceLeave("n2", false));
		assertThat(node(0).statusOf("n2")).isEqualTo(MemberStatus.LEFT);
		run(3 * 60);
		assertThat(node(0).cluster().member("n2")).isEmpty();
	}

	@Test
	void noMemberIsForgottenAfterShutdown() {
		form(3, (config) -> config.withMembers((members) -> members.withReconnectTimeout(Duration.ofMinutes(5))));
		this.simulation.node(node(2).address()).crash();
		awaitAsserted(() -> assertThat(node(0).statusOf("n2")).isEqualTo(MemberStatus.FAILED), 60);
		node(0).cluster().shutdown();
		run(10 * 60);
		assertThat(node(0).changesOf("n2")).containsExactly(MemberChange.JOINED, MemberChange.FAILED);
	}

	@Test
	void lifecycleStatesProgressInOrderWithSerfsErrorMessages() {
		form(2);
		Cluster cluster = node(1).cluster();
		assertThat(cluster.state()).isEqualTo(LifecycleState.ALIVE);
		CompletableFuture<?> leaving = cluster.leave();
		assertThat(cluster.state()).isEqualTo(LifecycleState.LEAVING);
		finish(leaving);
		assertThat(cluster.state()).isEqualTo(LifecycleState.LEFT);
		assertThat(finish(cluster.leave())).isNull();
		assertThat(failure(cluster.join(List.of(node(0).joinAddress()), false)))
			.hasMessage("Serf can't Join after Leave or Shutdown");
		cluster.shutdown();
		assertThat(cluster.state()).isEqualTo(LifecycleState.SHUTDOWN);
		assertThat(failure(cluster.leave())).hasMessage("Leave called after Shutdown");
		assertThat(failure(cluster.join(List.of(node(0).joinAddress()), false)))
			.hasMessage("Serf can't Join after Leave or Shutdown");
	}

	@Test
	void theLocalMemberShowsItsLatestTags() {
		form(2, (config) -> config.withTags(Map.of("role", "web")));
		assertThat(node(0).cluster().tags()).containsExactly(Map.entry("role", "web"));
		finish(node(0).cluster().replaceTags(Map.of("zone", "b", "role", "db")));
		assertThat(node(0).cluster().tags()).containsExactly(Map.entry("role", "db"), Map.entry("zone", "b"));
	}

	@Test
	void anOverrideCanKeepAFailedMemberForever() {
		form(3, (config) -> config.withMembers((members) -> members.withReconnectTimeout(Duration.ofMinutes(1))
			.withReconnectTimeoutOverride((member, usual) -> ChronoUnit.FOREVER.getDuration())));
		this.simulation.node(node(2).address()).crash();
		run(3 * 60);
		assertThat(node(0).statusOf("n2")).isEqualTo(MemberStatus.FAILED);
	}

	private void leave(SimulatedMember node) {
		finish(node.cluster().leave());
		node.cluster().shutdown();
		run(5);
	}

	/** Nothing goes to or comes from a node. */
	private void isolate(SimulatedMember node) {
		List<InetSocketAddress> others = this.nodes.stream()
			.filter((other) -> other != node)
			.map(SimulatedMember::address)
			.toList();
		this.simulation.network().partition(List.of(List.of(node.address()), others));
	}

	private static long time(SimulatedMember node) {
		return InternalCluster.of(node.cluster()).metrics().value(ClusterMetrics.Gauge.MEMBER_TIME);
	}

}
