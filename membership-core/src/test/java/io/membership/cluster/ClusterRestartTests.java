package io.membership.cluster;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemberDetails;
import io.membership.internal.spi.MemoryBudget;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** A cluster object that is started again after its shutdown. */
class ClusterRestartTests extends ClusterScenario {

	@Test
	void aRestartedMemberIsAliveEverywhereWithItsPreviousTags() throws IOException {
		form(4);
		Cluster cluster = node(1).cluster();
		finish(cluster.replaceTags(Map.of("role", "web")));
		stop(node(1));
		assertThat(cluster.state()).isEqualTo(LifecycleState.SHUTDOWN);
		run(30);
		cluster.start();
		assertThat(cluster.state()).isEqualTo(LifecycleState.ALIVE);
		awaitAsserted(() -> this.nodes.forEach((node) -> assertThat(node.alive()).hasSize(4)), 2);
		run(60);
		assertThat(this.nodes).allSatisfy((node) -> {
			assertThat(node.statusOf("n1")).isEqualTo(MemberStatus.ALIVE);
			assertThat(node.view("n1").orElseThrow().tags()).containsEntry("role", "web");
		});
	}

	@Test
	void listenersOfARestartedMemberReceiveOnlyTheChangesThatItMissed() throws IOException {
		form(5);
		stop(node(1));
		node(1).clearEvents();
		stop(node(2));
		node(3).crash();
		SimulatedMember newcomer = start("n5", (config) -> config);
		finish(newcomer.join(node(0)));
		run(60);
		node(1).cluster().start();
		run(60);
		assertThat(node(1).changesOf("n0")).isEmpty();
		assertThat(node(1).changesOf("n4")).isEmpty();
		assertThat(node(1).changesOf("n1")).containsExactly(MemberChange.JOINED);
		assertThat(node(1).changesOf("n2")).containsExactly(MemberChange.LEFT);
		assertThat(node(1).changesOf("n3")).containsExactly(MemberChange.FAILED);
		assertThat(node(1).changesOf("n5")).containsExactly(MemberChange.JOINED);
	}

	@Test
	void userEventsAndQueriesWorkAgainAndNoneArrivesTwice() throws IOException {
		form(3);
		finish(node(0).cluster().publish("before", bytes("1"), false));
		run(2);
		stop(node(1));
		finish(node(0).cluster().publish("meanwhile", bytes("2"), false));
		run(30);
		node(1).cluster().start();
		run(5);
		finish(node(1).cluster().publish("after", bytes("3"), false));
		run(5);
		assertThat(node(1).userEvents()).containsExactly("before=1", "meanwhile=2", "after=3");
		assertThat(node(0).userEvents()).containsExactly("before=1", "meanwhile=2", "after=3");
		this.nodes.forEach(ClusterScenario::answerWithName);
		assertThat(finish(node(1).cluster().query(QueryRequest.of("who", bytes("")), new Answers()).result()).answers())
			.hasSize(3);
	}

	@Test
	void aMemberCanStopAndStartAnyNumberOfTimes() throws IOException {
		form(3);
		for (int i = 0; i < 5; i++) {
			stop(node(1));
			awaitAsserted(() -> assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.LEFT), 1);
			node(1).cluster().start();
			awaitAsserted(() -> assertThat(Stream.of(node(0).statusOf("n1"), node(2).statusOf("n1")))
				.containsOnly(MemberStatus.ALIVE), 2);
		}
		run(30);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(node.alive()).hasSize(3));
	}

	@Test
	void aMemberSeesItselfAliveAsSoonAsItHasRestarted() throws IOException {
		SimulatedMember node = start("n0", (config) -> config);
		run(5);
		stop(node);
		assertThat(node.statusOf("n0")).isEqualTo(MemberStatus.LEFT);
		node.cluster().start();
		assertThat(node.statusOf("n0")).isEqualTo(MemberStatus.ALIVE);
	}

	@Test
	void aRestartedMemberKeepsItsLeaveTimeAndCountsFormerMembersAgainstItsMemoryBudget() throws IOException {
		form(2);
		stop(node(1));
		awaitAsserted(() -> assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.LEFT), 1);
		stop(node(0));
		long time = MemberDetails.of(node(0).view("n0").orElseThrow()).statusLamportTime();
		node(0).cluster().start();
		run(1);
		assertThat(MemberDetails.of(node(0).view("n0").orElseThrow()).statusLamportTime()).isPositive()
			.isGreaterThanOrEqualTo(time);
		MemoryBudget.Share memory = InternalCluster.of(node(0).cluster())
			.memory()
			.share(MemoryBudget.Use.FORMER_MEMBERS);
		assertThat(memory.used()).isPositive();
		assertThat(finish(node(0).cluster().forget("n1"))).isTrue();
		assertThat(memory.used()).isZero();
	}

	@Test
	void aRunningMemberIsNotStartedTwice() {
		form(2);
		assertThatIllegalStateException().isThrownBy(() -> node(1).cluster().start()).withMessageContaining("'n1'");
		assertThat(node(1).cluster().state()).isEqualTo(LifecycleState.ALIVE);
		node(1).cluster().shutdown();
		assertThatIllegalStateException().isThrownBy(() -> node(1).cluster().start()).withMessageContaining("shutdown");
	}

	private void stop(SimulatedMember node) {
		finish(node.cluster().leave());
		finish(node.cluster().shutdown());
	}

}
