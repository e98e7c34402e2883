package io.membership.cluster;

import io.membership.MemberStatus;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.wire.SerfMessage;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.membership.MemberChange.FAILED;
import static io.membership.MemberChange.JOINED;
import static io.membership.MemberChange.LEFT;
import static io.membership.MemberChange.UPDATED;
import static org.assertj.core.api.Assertions.assertThat;

/** Every change of the member list causes an event, in virtual time. */
class MemberEventsTests extends ClusterScenario {

	@Test
	@Verifies("member-events-shutdown")
	void aSlowShutdownIsReportedOnceWhenItBegins() {
		form(3);
		finish(node(1).cluster().announceLeave());
		run(1);
		assertThat(reported(node(0), "n1")).isEqualTo(MemberStatus.LEAVING);
		assertThat(reported(node(1), "n1")).isEqualTo(MemberStatus.LEAVING);
		run(60);
		finish(node(1).cluster().leave());
		run(5);
		assertThat(node(0).changesOf("n1")).containsExactly(JOINED, UPDATED, LEFT);
	}

	@Test
	@Verifies("member-events-list")
	void aRefutedLeaveIsReported() {
		form(3);
		inject(node(0), new SerfMessage.Leave(50, "n1", false));
		run(5);
		assertThat(node(0).changesOf("n1")).containsExactly(JOINED, UPDATED, UPDATED);
		assertThat(reported(node(0), "n1")).isEqualTo(MemberStatus.ALIVE);
	}

	@Test
	void aLeaveThatTimesOutIsReported() {
		form(2);
		// a member without Serf's protocol answers pings, but never refutes an intent
		SimulatedMember silent = this.world.startMemberlist("silent",
				(config) -> config.withVersions((versions) -> node(0).memberlist().config().versions()));
		finish(silent.join(node(0)));
		run(1);
		inject(node(0), new SerfMessage.Leave(50, "silent", false));
		run(20);
		assertThat(node(0).changesOf("silent")).containsExactly(JOINED, UPDATED, UPDATED);
		assertThat(reported(node(0), "silent")).isEqualTo(MemberStatus.ALIVE);
	}

	@Test
	void withdrawingTheLeaveOfASuspectReportsItAsSuspect() {
		form(3, (config) -> config, MemberEventsTests::withoutExitWatch);
		node(1).crash();
		awaitAsserted(() -> assertThat(node(0).statusOf("n1")).isEqualTo(MemberStatus.SUSPECT), 10);
		inject(node(0), new SerfMessage.Leave(50, "n1", false));
		inject(node(0), new SerfMessage.Join(51, "n1"));
		assertThat(node(0).changesOf("n1")).endsWith(UPDATED, UPDATED);
		assertThat(reported(node(0), "n1")).isEqualTo(MemberStatus.SUSPECT);
	}

	@Test
	@Verifies("member-events-restart")
	void anUnnoticedRestartIsReportedAsAFailureAndAJoin() {
		form(3, (config) -> config, MemberEventsTests::withoutExitWatch);
		restartQuickly(node(1));
		assertThat(node(0).changesOf("n1")).containsExactly(JOINED, FAILED, JOINED);
		assertThat(node(2).changesOf("n1")).containsExactly(JOINED, FAILED, JOINED);
	}

	/** One round of gossip reaches only some of ten members. */
	@ParameterizedTest(name = "the restarted member joins: {0}")
	@ValueSource(booleans = { true, false })
	@Verifies("member-events-restart")
	void aRestartAfterAnAnnouncedLeaveIsALeaveAndAJoin(boolean joins) {
		form(10, (config) -> config, MemberEventsTests::withoutExitWatch);
		SimulatedMember restarted = this.nodes.remove(1);
		finish(restarted.cluster().announceLeave());
		run(1);
		restarted.crash();
		restarted.start();
		finish(joins ? restarted.join(node(0)) : node(0).join(restarted));
		run(30);
		assertThat(this.nodes).allSatisfy((node) -> {
			assertThat(node.changesOf("n1")).containsExactly(JOINED, UPDATED, LEFT, JOINED);
			assertThat(reported(node, "n1")).isEqualTo(MemberStatus.ALIVE);
		});
	}

	private void restartQuickly(SimulatedMember member) {
		member.crash();
		member.start();
		finish(member.join(node(0)));
		run(30);
	}

	private static MemberlistConfig withoutExitWatch(MemberlistConfig config) {
		return config.withProbe((probe) -> probe.withExitWatch(false));
	}

	/** Returns the status in the latest event about a member. */
	private static MemberStatus reported(SimulatedMember observer, String name) {
		return observer.events()
			.stream()
			.filter(SerfEvent.MembersChanged.class::isInstance)
			.flatMap((event) -> ((SerfEvent.MembersChanged) event).members().stream())
			.filter((member) -> member.name().equals(name))
			.reduce((earlier, later) -> later)
			.orElseThrow()
			.status();
	}

}
