package io.membership.cluster;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.cluster.internal.config.DefaultLeaveConfig;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** How long a leave takes, and what the other members see of it. */
class LeaveTests extends ClusterScenario {

	private static final Duration LIMIT = DefaultLeaveConfig.defaults().propagateDelay();

	@Test
	void aLoneMemberLeavesImmediately() {
		form(1);
		assertThat(timeToLeave(node(0))).isLessThan(Duration.ofMillis(1));
		assertThat(node(0).cluster().state()).isEqualTo(LifecycleState.LEFT);
	}

	@Test
	void aMemberWhoseSeedsDoNotAnswerLeavesImmediately() {
		SimulatedMember node = start("n0", (config) -> config,
				(gossip) -> gossip.withSeeds((seeds) -> seeds.withAddresses(List.of("10.9.9.9:7946"))));
		this.simulation.network().silent(new InetSocketAddress("10.9.9.9", 7946), true);
		this.simulation.runFor(Duration.ofMillis(300));
		assertThat(timeToLeave(node)).isLessThan(Duration.ofMillis(1));
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 5, 40 })
	void aMemberHasLeftWhenItsLeaveHasBeenGossiped(int members) {
		form(members);
		assertThat(timeToLeave(node(1))).isLessThan(LIMIT);
		node(1).cluster().shutdown();
		// Its last packets may still be on their way.
		this.world.advance(LinkConditions.GOOD.maxLatency());
		assertThat(others(node(1)))
			.allSatisfy((other) -> assertThat(other.statusOf("n1")).isEqualTo(MemberStatus.LEFT));
		run(60);
		assertAllSawItLeave(node(1));
	}

	@ParameterizedTest
	@ValueSource(doubles = { 0.1, 0.3, 0.5 })
	void allMembersSeeALeaveDespitePacketLoss(double loss) {
		form(6);
		this.simulation.network().loss(loss);
		// the caller learns of the end of the limit a moment later
		assertThat(timeToLeave(node(1))).isLessThan(LIMIT.plusMillis(1));
		node(1).cluster().shutdown();
		run(1);
		this.simulation.network().conditions(LinkConditions.GOOD);
		run(120);
		assertAllSawItLeave(node(1));
	}

	@Test
	void aPausedMemberDoesNotDelayALeaveAndStillSeesIt() {
		form(4);
		node(3).faults().pause(Duration.ofSeconds(3));
		assertThat(timeToLeave(node(1))).isLessThan(LIMIT);
		node(1).cluster().shutdown();
		run(60);
		assertAllSawItLeave(node(1));
	}

	@Test
	void withoutAPropagateDelayAMemberNotifiesTheOthersOnceAndDoesNotWait() {
		form(4, (config) -> config.withLeave((leave) -> leave.withPropagateDelay(Duration.ZERO)));
		assertThat(timeToLeave(node(1))).isLessThan(Duration.ofMillis(1));
		node(1).cluster().shutdown();
		run(60);
		assertAllSawItLeave(node(1));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aSecondLeaveAwaitsTheFirstEvenIfThatCallerHasGivenUp(boolean announced) {
		form(2);
		Cluster cluster = node(1).cluster();
		if (announced) {
			finish(cluster.announceLeave());
		}
		cluster.leave().cancel(false);
		this.world.advance(Duration.ofMillis(10));
		assertThat(cluster.state()).isEqualTo(LifecycleState.LEAVING);
		finish(cluster.leave());
		assertThat(cluster.state()).isEqualTo(LifecycleState.LEFT);
	}

	@Test
	void aShutdownFailsEachPendingLeave() {
		form(2);
		var leaves = List.of(node(1).cluster().leave(), node(1).cluster().leave());
		node(1).cluster().shutdown();
		assertThat(leaves).allSatisfy((leave) -> assertThat(failure(leave)).isInstanceOf(IllegalStateException.class));
	}

	@Test
	void membersThatLeaveAtTheSameTimeDoNotWaitForEachOther() {
		form(5);
		Duration start = this.simulation.now();
		List<SimulatedMember> leaving = List.copyOf(this.nodes.subList(1, 5));
		List<Duration> ends = new ArrayList<>();
		leaving.forEach((node) -> node.cluster().leave().thenRun(() -> {
			ends.add(this.simulation.now().minus(start));
			node.cluster().shutdown();
		}));
		awaitAsserted(() -> assertThat(ends).hasSize(leaving.size()), 10);
		assertThat(ends).allSatisfy((end) -> assertThat(end).isLessThan(Duration.ofMillis(200)));
		run(60);
		leaving.forEach((gone) -> assertThat(node(0).changesOf(gone.name()))
			.filteredOn((change) -> change != MemberChange.UPDATED)
			.containsExactly(MemberChange.JOINED, MemberChange.LEFT));
	}

	/** A start that fails soon after the member's, at any moment of its join. */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("ci")
	void aMemberThatLeavesWhileItJoinsIsNeverSeenAsFailed(boolean knownFromBefore) {
		form(3);
		if (knownFromBefore) {
			SimulatedMember before = start("guest", (config) -> config);
			finish(before.join(node(0)));
			run(5);
			finish(before.cluster().leave());
			finish(before.cluster().shutdown());
			this.nodes.remove(before);
			run(10);
		}
		List<String> seeds = this.nodes.stream().map(SimulatedMember::joinAddress).toList();
		for (int micros = 0; micros < 12_000; micros += 400) {
			this.nodes.forEach(SimulatedMember::clearEvents);
			SimulatedMember guest = start("guest", (config) -> config,
					(gossip) -> gossip.withSeeds((join) -> join.withAddresses(seeds)));
			this.nodes.remove(guest);
			this.simulation.runFor(Duration.ofNanos(micros * 1000L));
			assertThat(timeToLeave(guest)).isLessThan(Duration.ofMillis(700));
			finish(guest.cluster().shutdown());
			run(60);
			for (SimulatedMember node : this.nodes) {
				assertThat(node.changesOf("guest")).as(this.world::timeline).doesNotContain(MemberChange.FAILED);
				assertThat(node.statusOf("guest")).as(this.world::timeline).isIn(null, MemberStatus.LEFT);
			}
		}
	}

	private Duration timeToLeave(SimulatedMember node) {
		Duration start = this.simulation.now();
		finish(node.cluster().leave());
		return this.simulation.now().minus(start);
	}

	private List<SimulatedMember> others(SimulatedMember node) {
		return this.nodes.stream().filter((other) -> other != node).toList();
	}

	private void assertAllSawItLeave(SimulatedMember gone) {
		assertThat(others(gone)).allSatisfy((other) -> {
			assertThat(other.statusOf(gone.name())).isEqualTo(MemberStatus.LEFT);
			assertThat(other.changesOf(gone.name())).containsOnlyOnce(MemberChange.LEFT)
				.doesNotContain(MemberChange.FAILED);
		});
	}

}
