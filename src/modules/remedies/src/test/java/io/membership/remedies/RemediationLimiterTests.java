package io.membership.remedies;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.remedies.RemedyEvent.Kind;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.remedies.RemediationCluster.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

/** Each brake holds, and lets go again, in virtual time. */
@Tag("slow")
class RemediationLimiterTests {

	private static final RemedyConfig ACTIVE = RemedyConfig.DEFAULT.withDryRun(false);

	@Test
	void nothingIsDoneInADryRunButStepsAreReported() {
		RemediationCluster cluster = new RemediationCluster(5, 1, RemedyConfig.DEFAULT, "balancer", "restart");
		cluster.world.member(3).crash();
		cluster.world.advance(MINUTE.multipliedBy(10));
		assertThat(cluster.steps).isEmpty();
		assertThat(cluster.events).extracting(RemedyEvent::toString)
			.startsWith("planned isolate by balancer for member-3: it has failed",
					"planned recover by restart for member-3: it has failed");
	}

	@Test
	void nothingIsDoneWhileTooManyMembersAreUnhealthyNorSoonAfterwards() {
		RemediationCluster cluster = new RemediationCluster(10, 1, ACTIVE, "restart");
		List<SimulatedMember> unhealthy = cluster.world.members().subList(0, 4);
		unhealthy.forEach(SimulatedMember::crash);
		cluster.world.advance(MINUTE.multipliedBy(30));
		assertThat(cluster.steps).isEmpty();
		assertThat(cluster.events).singleElement()
			.satisfies((event) -> assertThat(event).extracting(RemedyEvent::kind, RemedyEvent::reason)
				.containsExactly(Kind.HELD_BACK, "4 of 10 members are unhealthy, and 3 are allowed"));
		cluster.restart(unhealthy.get(0));
		cluster.world.advance(MINUTE.multipliedBy(4));
		assertThat(cluster.steps).isEmpty();
		assertThat(cluster.events(Kind.HELD_BACK)).last()
			.satisfies((event) -> assertThat(event.reason())
				.isEqualTo("too many members were unhealthy less than 5m ago"));
		cluster.world.advance(MINUTE.multipliedBy(20));
		assertThat(unhealthy).allMatch(SimulatedMember::isRunning);
	}

	@Test
	void anAnnouncedStepIsNotTakenWhenTooManyMembersBecomeUnhealthyMeanwhile() {
		RemediationCluster cluster = new RemediationCluster(10, 1, ACTIVE,
				(config) -> config.withMemberlist((memberlist) -> memberlist
					.withGossip((gossip) -> gossip.withInterval(Duration.ofSeconds(2)).withImmediate(false))),
				"restart");
		cluster.critical.add("member-3");
		Remedies actor = cluster.of(cluster.world.member(1));
		cluster.world.await("the announcement",
				() -> actor.status().remediations().stream().anyMatch((each) -> each.phase().equals("acting")),
				MINUTE.multipliedBy(5));
		assertThat(cluster.events(Kind.STARTED)).isEmpty();
		cluster.critical.addAll(List.of("member-4", "member-5", "member-6"));
		cluster.world.advance(MINUTE);
		assertThat(cluster.events).extracting(RemedyEvent::kind).containsExactly(Kind.HELD_BACK);
	}

	@Test
	void inASmallClusterOneMemberMayBeUnhealthyAndNotTwo() {
		RemedyConfig.Brakes brakes = RemedyConfig.Brakes.DEFAULT;
		assertThat(List.of(1, 3, 6, 7, 10, 100)).extracting(brakes::allowed).containsExactly(1, 1, 1, 2, 3, 30);
	}

	@Test
	void oneMemberIsRemediatedAtATime() {
		RemediationCluster cluster = new RemediationCluster(10, 1, ACTIVE, "restart");
		cluster.effect = (step, member) -> CompletableFuture.completedFuture(null);
		cluster.world.member(3).crash();
		cluster.world.member(4).crash();
		cluster.world.advance(MINUTE.multipliedBy(5));
		assertThat(cluster.steps).hasSize(1);
		assertThat(cluster.events(Kind.HELD_BACK)).singleElement()
			.satisfies((event) -> assertThat(event.reason()).startsWith("members being remediated: 1"));
		cluster.world.advance(MINUTE.multipliedBy(4));
		assertThat(cluster.steps).containsExactlyInAnyOrder("recover restart member-3", "recover restart member-4");
	}

	@Test
	void aStepWithoutAnEndDoesNotKeepOtherMembersWaiting() {
		RemediationCluster cluster = new RemediationCluster(10, 1, ACTIVE, "restart");
		SimulatedMember unhealthy = cluster.world.member(3);
		cluster.effect = (step, member) -> {
			if (cluster.actors.size() == 1) {
				cluster.actors.get(0).crash();
				cluster.world.member(5).cluster().forceLeave(unhealthy.name(), false);
			}
			return new CompletableFuture<>();
		};
		unhealthy.crash();
		cluster.world.advance(MINUTE.multipliedBy(10));
		assertThat(cluster.steps).containsExactly("recover restart member-3",
				"recover restart " + cluster.actors.get(0).name());
	}

	@Test
	void manyStepsWaitForMoreTokens() {
		RemedyConfig.Brakes brakes = new RemedyConfig.Brakes(30, 10, 2, MINUTE.multipliedBy(10), MINUTE, MINUTE,
				MINUTE);
		RemediationCluster cluster = new RemediationCluster(10, 1, ACTIVE.withBrakes(brakes), "balancer", "pager",
				"mail");
		cluster.world.advance(MINUTE.multipliedBy(20));
		cluster.world.member(3).crash();
		cluster.world.advance(MINUTE.multipliedBy(5));
		assertThat(cluster.steps).containsExactly("isolate balancer member-3", "isolate pager member-3");
		assertThat(cluster.events(Kind.HELD_BACK)).isNotEmpty()
			.allSatisfy((event) -> assertThat(event.reason()).contains("one more step is allowed every 10m"));
		cluster.world.advance(MINUTE.multipliedBy(8));
		assertThat(cluster.steps).hasSize(3).endsWith("isolate mail member-3");
	}

	@Test
	void aMemberThatFailsAgainAndAgainIsRestartedLessAndLessOften() {
		RemediationCluster cluster = new RemediationCluster(5, 1, ACTIVE.withAttempts(10), "restart");
		SimulatedMember weak = cluster.world.member(3);
		Duration start = cluster.world.now();
		for (int minute = 0; minute < 180; minute++) {
			if (weak.isRunning()) {
				weak.crash();
			}
			cluster.world.advance(MINUTE);
		}
		assertThat(cluster.world.now().minus(start)).isEqualTo(Duration.ofHours(3));
		// after 2 minutes, and then 5, 10, 20, 40 and 60 later
		assertThat(cluster.events(Kind.STARTED)).hasSize(6);
	}

	@Test
	void membersWithoutAQuorumDoNothing() {
		RemedyConfig.Brakes brakes = new RemedyConfig.Brakes(100, 1, 4, MINUTE, MINUTE, MINUTE, MINUTE);
		RemediationCluster cluster = new RemediationCluster(10, 1, ACTIVE.withBrakes(brakes), "restart");
		cluster.world.partition(cluster.world.member(1), cluster.world.member(2));
		cluster.world.advance(MINUTE.multipliedBy(10));
		assertThat(cluster.actors).isNotEmpty().doesNotContain(cluster.world.member(1), cluster.world.member(2));
	}

	@Test
	void aMemberThatWasPausedLeavesTheWorkToOthers() {
		RemediationCluster cluster = new RemediationCluster(10, 1, ACTIVE, "balancer");
		cluster.critical.add("member-3");
		cluster.world.advance(Duration.ofSeconds(10));
		SimulatedMember first = cluster.actor();
		first.pause(Duration.ofSeconds(20));
		cluster.world.advance(MINUTE.multipliedBy(3));
		assertThat(cluster.actors).hasSize(1).doesNotContain(first);
	}

	@Test
	void aMemberThatLosesManyPacketsLeavesTheWorkToOthers() {
		RemediationCluster cluster = new RemediationCluster(10, 1, ACTIVE, "balancer");
		cluster.critical.add("member-3");
		cluster.world.advance(Duration.ofSeconds(10));
		SimulatedMember first = cluster.actor();
		cluster.world.simulation().network().inbound(first.address(), LinkConditions.GOOD.withLoss(0.8));
		cluster.world.await("a bad health score", () -> first.cluster().memberlist().healthScore() >= 4,
				MINUTE.dividedBy(2));
		cluster.world.advance(MINUTE.multipliedBy(2));
		assertThat(cluster.actors).hasSize(1).doesNotContain(first);
	}

	@Test
	void anOperatorPausesAllMembersThroughAnyOfThem() {
		RemediationCluster cluster = new RemediationCluster(5, 1, ACTIVE, "balancer", "restart");
		cluster.world.await(cluster.of(cluster.world.member(1)).pause("maintenance of the network"));
		cluster.world.member(3).crash();
		cluster.world.advance(MINUTE.multipliedBy(10));
		assertThat(cluster.steps).isEmpty();
		assertThat(cluster.of(cluster.world.member(5)).status().paused()).isTrue();
		cluster.world.await(cluster.of(cluster.world.member(4)).resume("done"));
		cluster.world.advance(MINUTE);
		assertThat(cluster.steps).contains("isolate balancer member-3", "recover restart member-3");
		assertThat(cluster.events).extracting(RemedyEvent::kind)
			.startsWith(Kind.PAUSED, Kind.HELD_BACK, Kind.RESUMED, Kind.STARTED);
	}

}
