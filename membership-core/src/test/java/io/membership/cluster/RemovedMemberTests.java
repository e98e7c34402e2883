package io.membership.cluster;

import java.time.Duration;
import java.util.List;

import io.membership.MemberStatus;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** When members without seeds stop trying to reconnect to a failed member. */
class RemovedMemberTests extends ClusterScenario {

	@BeforeEach
	void formCluster() {
		form(3, (config) -> config.withMembers((members) -> members.withReconnectTimeout(Duration.ofMinutes(5))));
		run(10);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void noMemberDialsOneThatWasForcedToLeave(boolean prune) {
		loseHost();
		run(30);
		finish(node(0).cluster().forceLeave("n2", prune));
		assertThat(countLaterAttempts(node(0))).isZero();
		assertThat(countLaterAttempts(node(1))).isZero();
	}

	@Test
	void aMemberThatWasForcedToLeaveBeforeItsFailureWasDetectedIsNotDialed() {
		loseHost();
		finish(node(0).cluster().forceLeave("n2", false));
		awaitAsserted(() -> assertThat(node(1).statusOf("n2")).isEqualTo(MemberStatus.LEFT), 30);
		assertThat(countLaterAttempts(node(1))).isZero();
	}

	@Test
	void onlyTheMemberThatForgetsAFailedOneStopsDialingIt() {
		loseHost();
		run(30);
		assertThat(finish(node(0).cluster().forget("n2"))).isTrue();
		assertThat(countLaterAttempts(node(0))).isZero();
		assertThat(countLaterAttempts(node(1))).isPositive();
	}

	@Test
	@Tag("ci")
	void aMemberWhoseExitIsConfirmedIsDialedUntilItIsReaped() {
		node(2).crash();
		assertThat(countLaterAttempts(node(0))).isPositive();
		awaitAsserted(() -> assertThat(node(0).cluster().member("n2")).isEmpty(), 600);
		assertThat(countLaterAttempts(node(0))).isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Verifies("members-merge")
	void aPartitionHealsAfterTheOtherSideWasReapedOrRemoved(boolean removed) {
		this.simulation.network().partition(List.of(node(2).address()));
		run(60);
		if (removed) {
			finish(node(0).cluster().forceLeave("n2", true));
		}
		run(7200);
		assertThat(node(0).cluster().member("n2")).isEmpty();
		assertThat(node(2).cluster().allMembers()).hasSize(1);
		this.simulation.network().heal();
		this.world.await("the members agree", this.world::agreed, Duration.ofSeconds(120));
	}

	private void loseHost() {
		this.simulation.network().silent(node(2).address(), true);
		node(2).crash();
	}

	/** Lets the attempts in progress end, and counts those of the next minute. */
	private long countLaterAttempts(SimulatedMember member) {
		run(30);
		InternalMemberlist memberlist = InternalMemberlist.of(member.memberlist());
		long before = memberlist.metrics().count(Counter.REJOIN_ATTEMPTS);
		run(60);
		return memberlist.metrics().count(Counter.REJOIN_ATTEMPTS) - before;
	}

}
