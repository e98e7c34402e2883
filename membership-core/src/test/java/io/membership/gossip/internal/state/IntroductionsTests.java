package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.membership.Addresses;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.internal.wire.Message;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** How a cluster hears of the members that join it. */
class IntroductionsTests {

	private final SimulatedCluster cluster = Memberlists.cluster(5);

	@Test
	void aHundredMembersOnOneHostJoinWithoutAPause() {
		SimulatedMember seed = startOnLoopback(0);
		for (int i = 1; i < 100; i++) {
			startOnLoopback(i).join(seed);
			this.cluster.advance(Duration.ofNanos(100_000));
		}
		this.cluster.advance(Duration.ofMillis(80));
		// Gossip can miss a member at first.
		assertThat(this.cluster.members()).filteredOn((member) -> member.alive().size() < 100)
			.hasSizeLessThan(5)
			.doesNotContain(seed);
		this.cluster.awaitAgreement(Duration.ofSeconds(5));
	}

	@Test
	@Tag("slow")
	void wavesOfJoinsLeaveNoTailInALargeCluster() {
		List<SimulatedMember> members = Memberlists.startAll(this.cluster, 501);
		for (int first = 1; first < members.size(); first += 50) {
			this.cluster.advance(Duration.ofMillis(500));
			members.subList(first, first + 50).forEach((member) -> member.join(members.get(0)));
		}
		// the copies for 500 members take two periods
		this.cluster.advance(Duration.ofMillis(250));
		assertThat(this.cluster.agreed()).isTrue();
	}

	@Test
	@Tag("ci")
	void aHundredSimultaneousJoinsUnderLossNeedNoPeriodicPushPull() {
		List<SimulatedMember> members = Memberlists.startAll(this.cluster, 101);
		this.cluster.loss(0.02);
		members.subList(1, 101).forEach((member) -> member.join(members.get(0)));
		this.cluster.await("all know all", this.cluster::agreed, Duration.ofSeconds(3));
	}

	@Test
	void aNewcomerBecomesKnownIfItsSeedCrashesBeforeItsAnnouncementArrives() {
		List<SimulatedMember> members = this.cluster.form(5);
		this.cluster.advance(Duration.ofSeconds(15));
		SimulatedMember late = this.cluster.start("late");
		this.cluster.simulation()
			.network()
			.outbound(members.get(0).address(), LinkConditions.GOOD.withPacketsBlocked());
		this.cluster.await(late.join(members.get(0)));
		members.get(0).crash();
		this.cluster.advance(Duration.ofMillis(900));
		assertThat(members.subList(1, 5)).allMatch((member) -> member.statusOf("late") == MemberStatus.ALIVE);
	}

	@Test
	void aMemberWhoseSeedsBelongToTwoClustersMergesThem() {
		List<SimulatedMember> members = Memberlists.startAll(this.cluster, 8);
		members.subList(1, 4).forEach((member) -> member.join(members.get(0)));
		members.subList(5, 8).forEach((member) -> member.join(members.get(4)));
		this.cluster.advance(Duration.ofSeconds(15));
		// it gossips to everyone, so the result does not depend on the targets it draws
		this.cluster
			.startMemberlist("bridge",
					(config) -> config.withGossip((gossip) -> gossip.withNodes(8).withRetransmitMultiplier(16)))
			.join(members.get(0), members.get(4));
		// gossip crosses in both directions before any further exchange
		this.cluster.advance(Duration.ofMillis(80));
		assertThat(members.subList(0, 4)).anyMatch((member) -> Memberlists.unsuspected(member).size() == 9);
		assertThat(members.subList(4, 8)).anyMatch((member) -> Memberlists.unsuspected(member).size() == 9);
		this.cluster.await("all know all", this.cluster::agreed, Duration.ofSeconds(10));
	}

	@Test
	void aMemberWithDefaultSettingsEventuallyMergesTheClustersOfItsSeeds() {
		List<SimulatedMember> members = Memberlists.startAll(this.cluster, 8);
		members.subList(1, 4).forEach((member) -> member.join(members.get(0)));
		members.subList(5, 8).forEach((member) -> member.join(members.get(4)));
		this.cluster.advance(Duration.ofSeconds(15));
		assertThat(members).allMatch((member) -> Memberlists.unsuspected(member).size() == 4);
		this.cluster.start("bridge").join(members.get(0), members.get(4));
		this.cluster.await("all know all", this.cluster::agreed, Duration.ofMinutes(2));
		assertThat(members).allMatch((member) -> Memberlists.unsuspected(member).size() == 9);
	}

	@Test
	void theApplicationOfANewcomerSeesNoneOfThePacketsThatOvertakeTheState() {
		List<SimulatedMember> members = this.cluster.form(3);
		SimulatedMember late = this.cluster.start("late");
		late.join(members.get(0));
		this.cluster.await("the seed merges", () -> members.get(0).statusOf("late") != null, Duration.ofSeconds(1));
		late.faults().stickBlocking(Duration.ofMillis(100));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(this.cluster.agreed()).isTrue();
		assertThat(late.messages()).isEmpty();
	}

	@Test
	@Tag("ci")
	void aNewcomerSoonLearnsOfALeaveConcurrentWithItsJoin() {
		List<SimulatedMember> members = IntStream.range(0, 60).mapToObj(this::startOnLoopback).toList();
		members.subList(1, 60).forEach((member) -> member.join(members.get(0)));
		this.cluster.advance(Duration.ofSeconds(5));
		List<MemberStatus> afterGossip = new ArrayList<>();
		for (SimulatedMember leaver : members.subList(1, 5)) {
			SimulatedMember late = startOnLoopback(100 + members.indexOf(leaver));
			// the announcement of the new member arrives after the leave was sent
			this.cluster.simulation()
				.network()
				.outbound(late.address(),
						LinkConditions.GOOD.withLatency(Duration.ofMillis(10), Duration.ofMillis(11)));
			this.cluster.await(late.join(members.get(0)));
			this.cluster.await(leaver.memberlist().leave(Duration.ofSeconds(1)));
			leaver.crash();
			this.cluster.advance(Duration.ofMillis(900));
			afterGossip.add(late.statusOf(leaver.name()));
			// the push/pull after the join begins after 1 s, and has three attempts
			this.cluster.advance(Duration.ofMillis(5300));
			assertThat(late.statusOf(leaver.name())).isEqualTo(MemberStatus.LEFT);
		}
		// gossip can miss any member, but without it no newcomer would know so early
		assertThat(afterGossip).filteredOn(MemberStatus.LEFT::equals).hasSizeGreaterThanOrEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("ci")
	void aMemberThatReturnsUnderItsNameSoonLearnsOfALeaveConcurrentWithItsJoin(boolean crashed) {
		List<SimulatedMember> members = this.cluster.form(60);
		for (int i = 1; i < 5; i++) {
			SimulatedMember former = members.get(10 + i);
			if (crashed) {
				former.crash();
			}
			else {
				former.stop();
			}
			this.cluster.advance(Duration.ofSeconds(40));
			SimulatedMember returned = this.cluster.startMemberlist(former.name(), former.address(), (config) -> config,
					Delegates.none());
			// the members accept it only when it has refuted its departure
			this.cluster.simulation()
				.network()
				.outbound(returned.address(),
						LinkConditions.GOOD.withLatency(Duration.ofMillis(10), Duration.ofMillis(11)));
			this.cluster.await(returned.join(members.get(0)));
			SimulatedMember leaver = members.get(i);
			// gossip can miss any member, so the push/pull after the join must suffice
			this.cluster.simulation().network().inbound(returned.address(), LinkConditions.GOOD.withPacketsBlocked());
			leaver.stop();
			// it has three attempts, up to 2 s apart, and may draw the leaver itself
			this.cluster.advance(Duration.ofMillis(6200));
			assertThat(returned.statusOf(leaver.name())).isEqualTo(MemberStatus.LEFT);
			this.cluster.simulation().network().inbound(returned.address(), null);
		}
	}

	@Test
	void gossipDeliversAVerdictConcurrentWithAJoinToTheNewMember() {
		List<SimulatedMember> members = this.cluster.form(60);
		this.cluster.advance(Duration.ofSeconds(5));
		SimulatedMember late = this.cluster.start("late");
		this.cluster.simulation()
			.network()
			.outbound(late.address(), LinkConditions.GOOD.withLatency(Duration.ofMillis(10), Duration.ofMillis(11)));
		members.get(9).crash();
		this.cluster.advance(Duration.ofMillis(65));
		late.join(members.get(0));
		this.cluster.advance(Duration.ofMillis(600));

		assertThat(late.memberEvents("m9")).startsWith(MemberChange.JOINED).endsWith(MemberChange.FAILED);
	}

	@Test
	void aMemberThatJoinsThroughAGoMemberDetectsTheExitOfAnother() {
		SimulatedCluster mixed = Memberlists.cluster(1, Memberlists::unassisted);
		SimulatedMember old = mixed.start("old");
		ScriptedPeer go = ScriptedPeer.joined(mixed, "go", old);
		mixed.advance(Duration.ofSeconds(15));
		// Go members drop the run and the capabilities of the members that they relay
		go.state = List.of(go.entry(1, MemberStatus.ALIVE), new Message.NodeState("old",
				old.address().getAddress().getAddress(), old.address().getPort(), null, 1, 0, ScriptedPeer.VSN));
		SimulatedMember late = mixed.start("late");
		mixed.await(late.memberlist().join(List.of(Addresses.format(go.address))));
		mixed.advance(Duration.ofMillis(700));
		old.crash();
		mixed.advance(Duration.ofMillis(200));
		assertThat(late.statusOf("old")).isEqualTo(MemberStatus.FAILED);
	}

	private SimulatedMember startOnLoopback(int number) {
		return this.cluster.startMemberlist("m" + number, new InetSocketAddress("127.0.0.1", 8000 + number),
				(config) -> config, Delegates.none());
	}

}
