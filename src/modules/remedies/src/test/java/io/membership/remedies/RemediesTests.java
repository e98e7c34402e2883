package io.membership.remedies;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.membership.cluster.ClusterConfig;
import io.membership.remedies.RemedyEvent.Kind;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.remedies.RemediationCluster.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

/** Whole clusters whose members remediate each other, in virtual time. */
@Tag("slow")
class RemediesTests {

	private static final RemedyConfig ACTIVE = RemedyConfig.DEFAULT.withDryRun(false);

	@Test
	void aFailedMemberIsIsolatedRestartedAndBroughtBack() {
		RemediationCluster cluster = new RemediationCluster(5, 1, ACTIVE, "balancer", "pager", "restart");
		cluster.world.member(3).crash();
		cluster.world.advance(MINUTE.multipliedBy(20));
		assertThat(cluster.steps).containsExactly("isolate balancer member-3", "isolate pager member-3",
				"recover restart member-3", "balancer applied to member-3", "pager applied to member-3",
				"restart applied to member-3", "undo pager member-3", "pager removed from member-3",
				"undo balancer member-3", "balancer removed from member-3", "restart removed from member-3");
		assertThat(cluster.actors).hasSize(5).containsOnly(cluster.actors.get(0));
		assertThat(cluster.events).extracting(RemedyEvent::kind)
			.containsExactly(Kind.STARTED, Kind.DONE, Kind.STARTED, Kind.DONE, Kind.STARTED, Kind.DONE, Kind.STARTED,
					Kind.DONE, Kind.STARTED, Kind.DONE, Kind.UNDONE);
		assertThat(cluster.world.members())
			.allSatisfy((member) -> assertThat(cluster.of(member).status().history()).isEqualTo(cluster.events));
	}

	@Test
	void onlyAMemberThatIsUnhealthyForLongIsRemediated() {
		RemediationCluster cluster = new RemediationCluster(5, 1, ACTIVE, "balancer", "restart");
		cluster.critical.add("member-2");
		cluster.world.advance(MINUTE.dividedBy(2));
		cluster.critical.clear();
		cluster.world.advance(MINUTE.multipliedBy(10));
		assertThat(cluster.steps).isEmpty();
		cluster.critical.add("member-2");
		cluster.world.advance(MINUTE.plusSeconds(30));
		assertThat(cluster.steps).containsOnly("balancer applied to member-2", "isolate balancer member-2");
	}

	@Test
	void aMemberThatStaysUnhealthyIsGivenUp() {
		RemediationCluster cluster = new RemediationCluster(5, 1, ACTIVE, "restart");
		cluster.effect = (step, member) -> CompletableFuture.failedFuture(new IllegalStateException("no such host"));
		cluster.world.member(3).crash();
		cluster.world.advance(MINUTE.multipliedBy(60));
		assertThat(cluster.steps).hasSize(3).containsOnly("recover restart member-3");
		assertThat(cluster.events(Kind.FAILED)).hasSize(3)
			.allSatisfy((event) -> assertThat(event.reason()).isEqualTo("no such host"));
		assertThat(cluster.events(Kind.GIVEN_UP)).singleElement()
			.satisfies((event) -> assertThat(event.reason()).isEqualTo("giving up after 3 attempts: it has failed"));
	}

	@Test
	void aStepThatNeverEndsCountsAsFailed() {
		RemediationCluster cluster = new RemediationCluster(5, 1, ACTIVE, "balancer");
		cluster.effect = (step, member) -> new CompletableFuture<>();
		cluster.world.member(3).crash();
		cluster.world.advance(MINUTE.multipliedBy(4));
		assertThat(cluster.steps).containsExactly("isolate balancer member-3");
		assertThat(cluster.events(Kind.FAILED)).singleElement()
			.satisfies((event) -> assertThat(event.reason()).isEqualTo("timed out after 60 s"));
	}

	@Test
	void anUndoThatFailsIsRepeatedAndAnOperatorIsAlerted() {
		RemediationCluster cluster = new RemediationCluster(5, 1, ACTIVE, "balancer", "pager", "restart");
		Duration repaired = cluster.world.now().plus(MINUTE.multipliedBy(60));
		cluster.effect = (step, member) -> {
			if (step == RemedyStep.RECOVER) {
				cluster.restart(member);
			}
			boolean refused = cluster.steps.get(cluster.steps.size() - 1).startsWith("undo balancer")
					&& cluster.world.now().compareTo(repaired) < 0;
			return refused ? CompletableFuture.failedFuture(new IllegalStateException("the response status was 503"))
					: CompletableFuture.completedFuture(null);
		};
		cluster.world.member(3).crash();
		cluster.world.advance(MINUTE.multipliedBy(55));
		assertThat(cluster.steps).filteredOn((step) -> step.startsWith("undo"))
			.containsExactly("undo pager member-3", "undo balancer member-3", "undo balancer member-3",
					"undo balancer member-3", "undo balancer member-3");
		assertThat(cluster.events(Kind.GIVEN_UP)).singleElement()
			.satisfies((event) -> assertThat(event.reason()).contains("still isolated after 3 undo attempts"));
		assertThat(cluster.events(Kind.UNDONE)).isEmpty();
		assertThat(cluster.steps).doesNotContain("balancer removed from member-3");
		cluster.world.advance(MINUTE.multipliedBy(60));
		assertThat(cluster.events).last().satisfies((event) -> assertThat(event.kind()).isEqualTo(Kind.UNDONE));
		assertThat(cluster.steps).contains("balancer removed from member-3");
	}

	@Test
	void aRemedyThatCannotBeUndoneDoesNotKeepTheOthersFromIt() {
		RemediationCluster cluster = new RemediationCluster(5, 1, ACTIVE, "balancer", "pager", "restart");
		cluster.effect = (step, member) -> {
			if (step == RemedyStep.RECOVER) {
				cluster.restart(member);
			}
			return cluster.steps.get(cluster.steps.size() - 1).startsWith("undo pager")
					? CompletableFuture.failedFuture(new IllegalStateException("no such number"))
					: CompletableFuture.completedFuture(null);
		};
		cluster.world.member(3).crash();
		cluster.world.advance(MINUTE.multipliedBy(15));
		assertThat(cluster.steps).containsSubsequence("undo pager member-3", "undo balancer member-3",
				"undo pager member-3");
	}

	@Test
	void anUndoIsRepeatedWhenTheActingMemberDiesMeanwhile() {
		RemediationCluster cluster = new RemediationCluster(10, 1, ACTIVE, "balancer");
		cluster.critical.add("member-3");
		cluster.world.advance(MINUTE.multipliedBy(2));
		cluster.critical.clear();
		SimulatedMember first = cluster.actor();
		cluster.effect = (step, member) -> {
			if (first.isRunning()) {
				first.crash();
				return new CompletableFuture<>();
			}
			return CompletableFuture.completedFuture(null);
		};
		cluster.world.advance(MINUTE.multipliedBy(15));
		assertThat(cluster.steps).filteredOn((step) -> step.endsWith("member-3"))
			.containsExactly("balancer applied to member-3", "isolate balancer member-3", "undo balancer member-3",
					"undo balancer member-3", "balancer removed from member-3");
	}

	@Test
	void theRemediationContinuesWhenTheMemberIsForgotten() {
		RemediationCluster cluster = new RemediationCluster(5, 1, ACTIVE, RemediesTests::forgetful, "balancer",
				"restart");
		cluster.effect = (step, member) -> CompletableFuture.completedFuture(null);
		cluster.world.member(3).crash();
		cluster.world.advance(MINUTE.multipliedBy(60));
		assertThat(cluster.world.member(1).view("member-3")).isEmpty();
		assertThat(cluster.steps).containsExactly("isolate balancer member-3", "recover restart member-3",
				"recover restart member-3", "recover restart member-3");
		assertThat(cluster.events(Kind.GIVEN_UP)).hasSize(1);
		cluster.restart(cluster.world.member(3));
		cluster.world.advance(MINUTE.multipliedBy(3));
		assertThat(cluster.steps).endsWith("undo balancer member-3", "balancer removed from member-3",
				"restart removed from member-3");
	}

	@Test
	void aMemberThatAnOperatorHasRemovedIsNotRemediatedAnyMore() {
		RemediationCluster cluster = new RemediationCluster(5, 1, ACTIVE, "balancer", "restart");
		cluster.effect = (step, member) -> CompletableFuture.completedFuture(null);
		cluster.world.member(3).crash();
		cluster.world.advance(MINUTE.multipliedBy(3));
		cluster.world.await(cluster.world.member(1).cluster().forceLeave("member-3", true));
		cluster.world.advance(MINUTE.multipliedBy(60));
		assertThat(cluster.steps).containsExactly("isolate balancer member-3", "recover restart member-3");
	}

	/**
	 * Members that forget failed ones after ten minutes, as with memberlist's protocol.
	 */
	private static ClusterConfig forgetful(ClusterConfig config) {
		return config.withMembers((members) -> members.withReconnectTimeout(MINUTE.multipliedBy(10)));
	}

	@Test
	void whenTheActingMemberDiesTheNextOneContinuesAndRepeatsNothing() {
		RemediationCluster cluster = new RemediationCluster(10, 1, ACTIVE, "balancer", "restart");
		SimulatedMember unhealthy = cluster.world.member(3);
		cluster.effect = (step, member) -> {
			if (step == RemedyStep.ISOLATE && cluster.actors.size() == 1) {
				// dies in the middle of the step
				cluster.world.simulation().after(MINUTE.dividedBy(60), cluster.actors.get(0)::crash);
				return new CompletableFuture<>();
			}
			if (step == RemedyStep.RECOVER) {
				cluster.restart(member);
			}
			return CompletableFuture.completedFuture(null);
		};
		unhealthy.crash();
		cluster.world.advance(MINUTE.multipliedBy(60));
		SimulatedMember first = cluster.actors.get(0);
		assertThat(cluster.steps).filteredOn((step) -> step.endsWith(unhealthy.name()))
			.containsExactly("isolate balancer member-3", "recover restart member-3", "balancer applied to member-3",
					"restart applied to member-3", "undo balancer member-3", "balancer removed from member-3",
					"restart removed from member-3");
		assertThat(cluster.steps).containsOnlyOnce("recover restart " + first.name());
		assertThat(cluster.actors.subList(1, cluster.actors.size())).doesNotContain(first);
		assertThat(cluster.events(Kind.FAILED)).singleElement()
			.satisfies((event) -> assertThat(event.reason()).contains(first.name(), "it is not repeated"));
	}

}
