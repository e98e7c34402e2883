package io.membership.cluster.internal.query;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import ch.qos.logback.classic.Level;
import io.membership.ClusterMember;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.cluster.ClusterScenario;
import io.membership.cluster.LifecycleState;
import io.membership.cluster.QueryAnswer;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.QueryResult;
import io.membership.cluster.SerfEvent;
import io.membership.cluster.internal.ClusterMetrics;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Two nodes of one name. */
class NameConflictTests extends ClusterScenario {

	@Test
	void theMemberKnownToTheMajorityKeepsTheNameAndTheOtherYields() {
		form(4);
		SimulatedMember intruder = start("n2", (config) -> config);
		finish(intruder.cluster().join(List.of(node(0).joinAddress(), node(1).joinAddress()), false));
		awaitAsserted(() -> assertThat(intruder.cluster().state()).isEqualTo(LifecycleState.NAME_LOST), 60);
		run(1);
		assertThat(conflicts(intruder)).singleElement().satisfies((conflict) -> {
			assertThat(conflict.lost()).isTrue();
			assertThat(conflict.name()).isEqualTo("n2");
			assertThat(conflict.other()).isEqualTo(node(2).address());
			// those vote that have heard of the claim
			assertThat(conflict.votes()).isBetween(2, 3);
			assertThat(conflict.forThisMember()).isZero();
		});
		run(60);
		assertThat(node(2).cluster().state()).isEqualTo(LifecycleState.ALIVE);
		for (SimulatedMember node : List.of(node(0), node(1), node(3))) {
			assertThat(node.view("n2").orElseThrow().address()).isEqualTo(node(2).address());
			assertThat(node.statusOf("n2")).isEqualTo(MemberStatus.ALIVE);
			assertThat(node.changesOf("n2")).containsExactly(MemberChange.JOINED);
		}
		assertThat(failure(intruder.cluster().publish("deploy", bytes(""), false)))
			.isInstanceOf(IllegalStateException.class);
		intruder.cluster().shutdown();
		assertThat(intruder.cluster().state()).isEqualTo(LifecycleState.SHUTDOWN);
	}

	@Test
	void anOngoingConflictIsLoggedOnceEveryTenMinutes() {
		try (RecordedLog gossip = new RecordedLog("io.membership.gossip");
				RecordedLog cluster = new RecordedLog(NameConflicts.class.getName())) {
			form(2, (config) -> config.withMembers((members) -> members.withNameConflictResolution(false)));
			SimulatedMember intruder = start("n1",
					(config) -> config.withMembers((members) -> members.withNameConflictResolution(false)));
			for (int minute = 0; minute < 9; minute++) {
				finish(intruder.join(node(0)));
				run(60);
			}
			assertThat(gossip.messagesAt(Level.WARN)).filteredOn((line) -> line.contains("claims the name"))
				.as("one of each of the two")
				.hasSize(2);
			assertThat(cluster.messagesAt(Level.WARN)).isEmpty();
		}
	}

	@Test
	@Tag("ci")
	void aMemberThatLostItsNameReturnsWhenTheOtherNodeIsGone() {
		form(4);
		SimulatedMember intruder = start("n2", (config) -> config);
		finish(intruder.cluster().join(List.of(node(0).joinAddress(), node(1).joinAddress()), false));
		awaitAsserted(() -> assertThat(intruder.cluster().state()).isEqualTo(LifecycleState.NAME_LOST), 60);
		run(1800);
		assertThat(intruder.cluster().state()).isEqualTo(LifecycleState.NAME_LOST);
		assertThat(conflicts(intruder)).hasSize(1);
		node(2).crash();
		awaitAsserted(() -> assertThat(intruder.cluster().state()).isEqualTo(LifecycleState.ALIVE), 10);
		awaitAsserted(() -> {
			assertSees(node(0), intruder);
			assertSees(node(1), intruder);
			assertSees(node(3), intruder);
		}, 60);
		assertThat(intruder.alive()).hasSize(4);
		finish(intruder.cluster().publish("deploy", bytes("v1"), false));
		run(5);
		assertThat(node(0).userEvents()).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 15, 120 })
	@Tag("ci")
	void aReplacementJoinsSoonAfterItsPredecessorHasStopped(int secondsOfOverlap) {
		form(3);
		SimulatedMember replacement = start("n2", (config) -> config);
		finish(replacement.join(node(0)));
		awaitAsserted(() -> assertThat(replacement.cluster().state()).isEqualTo(LifecycleState.NAME_LOST), 60);
		run(secondsOfOverlap);
		finish(node(2).cluster().leave());
		finish(node(2).cluster().shutdown());
		awaitAsserted(() -> {
			assertThat(replacement.cluster().state()).isEqualTo(LifecycleState.ALIVE);
			assertSees(node(0), replacement);
			assertSees(node(1), replacement);
		}, 10);
		assertThat(conflicts(replacement)).hasSize(1);
	}

	@Test
	@Tag("ci")
	void aMemberThatLostItsNameDoesNotReturnOnceItHasLeft() {
		form(3);
		SimulatedMember intruder = start("n2", (config) -> config);
		finish(intruder.join(node(0)));
		awaitAsserted(() -> assertThat(intruder.cluster().state()).isEqualTo(LifecycleState.NAME_LOST), 60);
		finish(intruder.cluster().leave());
		node(2).crash();
		run(1800);
		assertThat(intruder.cluster().state()).isEqualTo(LifecycleState.LEFT);
		assertThat(node(0).statusOf("n2")).isEqualTo(MemberStatus.FAILED);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 300, 1000, 2000, 3000, 5000, 10000 })
	@Tag("ci")
	void aMemberThatRestartsAtAnotherAddressKeepsItsName(int millisDown) {
		for (UnaryOperator<MemberlistConfig> profile : List.<UnaryOperator<MemberlistConfig>>of((lan) -> lan,
				(lan) -> lan.withProbe((probe) -> MemberlistConfig.wan("any").probe()))) {
			form(3, (config) -> config, profile);
			SimulatedMember old = this.nodes.remove(2);
			old.crash();
			this.simulation.runFor(Duration.ofMillis(millisDown));
			SimulatedMember again = start("n2", (config) -> config, profile);
			finish(again.join(node(0)));
			awaitAsserted(() -> {
				assertSees(node(0), again);
				assertSees(node(1), again);
			}, 180);
			assertThat(again.cluster().state()).isEqualTo(LifecycleState.ALIVE);
			assertThat(conflicts(again)).isEmpty();
			this.nodes.forEach((node) -> finish(node.cluster().shutdown()));
			this.nodes.clear();
		}
	}

	private static void assertSees(SimulatedMember node, SimulatedMember other) {
		assertThat(node.statusOf(other.name())).isEqualTo(MemberStatus.ALIVE);
		assertThat(node.view(other.name())).map(ClusterMember::address).contains(other.address());
	}

	@Test
	void theHolderOfANameIsNotifiedOfTheConflictAndStays() {
		form(4);
		SimulatedMember intruder = start("n2",
				(config) -> config.withMembers((members) -> members.withNameConflictResolution(false)));
		finish(intruder.join(node(2)));
		awaitAsserted(() -> assertThat(conflicts(node(2))).isNotEmpty(), 60);
		assertThat(conflicts(node(2))).first().satisfies((conflict) -> {
			assertThat(conflict.lost()).isFalse();
			assertThat(conflict.votes()).isEqualTo(3);
			assertThat(conflict.forThisMember()).isEqualTo(3);
			assertThat(conflict.other()).isEqualTo(intruder.address());
		});
		assertThat(node(2).cluster().state()).isEqualTo(LifecycleState.ALIVE);
		assertThat(InternalCluster.of(node(2).cluster()).metrics().count(ClusterMetrics.Counter.NAME_CONFLICTS))
			.isPositive();
	}

	@Test
	void withoutResolutionThereIsNoVoteAndNeitherMemberYields() {
		form(3, (config) -> config.withMembers((members) -> members.withNameConflictResolution(false)));
		SimulatedMember intruder = start("n2",
				(config) -> config.withMembers((members) -> members.withNameConflictResolution(false)));
		finish(intruder.join(node(0)));
		run(60);
		assertThat(intruder.cluster().state()).isEqualTo(LifecycleState.ALIVE);
		assertThat(conflicts(intruder)).isEmpty();
		assertThat(InternalCluster.of(node(0).cluster()).metrics().count(ClusterMetrics.Counter.QUERIES)).isZero();
	}

	@Test
	void neitherMemberLosesAVoteThatGetsNoAnswers() {
		SimulatedMember first = start("n", (config) -> config);
		SimulatedMember second = start("n", (config) -> config);
		finish(second.join(first));
		run(60);
		assertThat(conflicts(second)).isNotEmpty().allSatisfy((conflict) -> {
			assertThat(conflict.votes()).isZero();
			assertThat(conflict.lost()).isFalse();
		});
		assertThat(first.cluster().state()).isEqualTo(LifecycleState.ALIVE);
		assertThat(second.cluster().state()).isEqualTo(LifecycleState.ALIVE);
	}

	@Test
	void votesFromNonMembersDoNotCount() {
		form(2);
		SimulatedMember intruder = start("n1", (config) -> config);
		finish(intruder.join(node(0)));
		this.world.await("the conflict is noticed",
				() -> !conflicts(intruder).isEmpty()
						|| InternalCluster.of(intruder.cluster()).metrics().count(ClusterMetrics.Counter.QUERIES) > 0,
				Duration.ofSeconds(30));
		for (int i = 0; i < 10; i++) {
			inject(intruder,
					new SerfMessage.QueryResponse(
							InternalCluster.of(intruder.cluster()).metrics().value(ClusterMetrics.Gauge.QUERY_TIME) - 1,
							i, "made-up-" + i, 0, bytes("x")));
		}
		run(20);
		assertThat(conflicts(intruder)).allSatisfy((conflict) -> assertThat(conflict.votes()).isEqualTo(1));
	}

	@Test
	void aConflictQueryIsAnsweredFromTheMemberListExceptByTheMemberThatItNames() throws Exception {
		form(3, (config) -> config.withTags(Map.of("role", "web")));
		QueryResult result = finish(
				node(0).cluster().query(QueryRequest.of("_serf_conflict", bytes("n1")), new Answers()).result());
		assertThat(result.answers()).extracting(QueryAnswer::from).containsExactlyInAnyOrder("n0", "n2");
		for (QueryAnswer answer : result.answers()) {
			SerfMessage.MemberRecord known = ((SerfMessage.ConflictResponse) SerfCodec.decode(answer.payload()))
				.member();
			assertThat(known).isNotNull();
			assertThat(known.name()).isEqualTo("n1");
			assertThat(known.status()).isEqualTo(1);
			assertThat(known.tags()).containsEntry("role", "web");
			assertThat(known.port()).isEqualTo(node(1).address().getPort());
			assertThat(known.delegateCur()).isEqualTo(5);
		}
		QueryResult unknown = finish(
				node(0).cluster().query(QueryRequest.of("_serf_conflict", bytes("nobody")), new Answers()).result());
		assertThat(unknown.answers()).hasSize(3)
			.allSatisfy((answer) -> assertThat(SerfCodec.decode(answer.payload()))
				.isEqualTo(new SerfMessage.ConflictResponse(null)));
	}

	private static List<SerfEvent.NameConflict> conflicts(SimulatedMember node) {
		return node.events()
			.stream()
			.filter(SerfEvent.NameConflict.class::isInstance)
			.map(SerfEvent.NameConflict.class::cast)
			.toList();
	}

}
