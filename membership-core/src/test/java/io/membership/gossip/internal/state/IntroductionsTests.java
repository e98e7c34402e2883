package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Delegates;
import io.membership.gossip.MemberlistMetrics.Counter;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.wire.Message;

import static org.assertj.core.api.Assertions.assertThat;

/** How a cluster hears of the members that join it. */
class IntroductionsTests {

	private final SimulatedCluster cluster = Memberlists.cluster(5);

	@Test
	void aHundredMembersOfOneHostJoinWithoutAPause() {
		SimulatedMember seed = startOnLoopback(0);
		for (int i = 1; i < 100; i++) {
			startOnLoopback(i).join(seed);
			this.cluster.advance(Duration.ofNanos(100_000));
		}
		this.cluster.advance(Duration.ofMillis(80));
		assertThat(this.cluster.agreed()).isTrue();
	}

	@Test
	@Tag("slow")
	void wavesOfJoinsLeaveNoTailInAClusterThatNeedsRelays() {
		List<SimulatedMember> members = Memberlists.startAll(this.cluster, 501);
		for (int first = 1; first < members.size(); first += 50) {
			this.cluster.advance(Duration.ofMillis(500));
			members.subList(first, first + 50).forEach((member) -> member.join(members.get(0)));
		}
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(this.cluster.agreed()).isTrue();
	}

	@Test
	void aBurstOfJoinsNeedsNoGossipEvenIfTheIntroductionsAreSlow() {
		SimulatedMember seed = startOnLoopback(0);
		this.cluster.advance(Duration.ofSeconds(1));
		for (int i = 1; i < 60; i++) {
			SimulatedMember member = startOnLoopback(i);
			this.cluster.simulation()
				.network()
				.link(member.address(), seed.address(),
						LinkConditions.GOOD.withLatency(Duration.ofMillis(20), Duration.ofMillis(60)));
			member.join(seed);
			this.cluster.advance(Duration.ofMillis(10));
		}

		this.cluster.advance(Duration.ofSeconds(1));

		assertThat(this.cluster.agreed()).isTrue();
		// each newcomer still tells its seed of itself, with the answer to the ping
		assertThat(transmitsOfAll()).isLessThan(2 * 60);
	}

	@Test
	void aNewcomerGossipsItsArrivalIfItsSeedDoesNotIntroduceIt() {
		List<SimulatedMember> members = this.cluster.form(5);
		this.cluster.advance(Duration.ofSeconds(15));
		SimulatedMember late = this.cluster.startMemberlist("late",
				(config) -> config.withProbe((probe) -> probe.withInterval(Duration.ofDays(1))));
		members.forEach((member) -> this.cluster.simulation()
			.network()
			.link(member.address(), late.address(), LinkConditions.GOOD.withPacketsBlocked()));
		this.cluster.await(late.join(members.get(0)));
		long before = late.memberlist().metrics().count(Counter.TRANSMITS);

		this.cluster.advance(Duration.ofMillis(900));
		assertThat(late.memberlist().metrics().count(Counter.TRANSMITS)).isEqualTo(before);

		this.cluster.advance(Duration.ofMillis(1500));
		assertThat(late.memberlist().metrics().count(Counter.TRANSMITS)).isGreaterThan(before);
	}

	@Test
	void aMemberWhoseSeedsBelongToTwoClustersUnitesThem() {
		List<SimulatedMember> members = Memberlists.startAll(this.cluster, 8);
		members.subList(1, 4).forEach((member) -> member.join(members.get(0)));
		members.subList(5, 8).forEach((member) -> member.join(members.get(4)));
		this.cluster.advance(Duration.ofSeconds(15));
		this.cluster.start("bridge").join(members.get(0), members.get(4));
		// gossip crosses in both directions before any further exchange
		this.cluster.advance(Duration.ofMillis(80));
		assertThat(members.subList(0, 4)).anyMatch((member) -> Memberlists.unsuspected(member).size() == 9);
		assertThat(members.subList(4, 8)).anyMatch((member) -> Memberlists.unsuspected(member).size() == 9);
		this.cluster.await("all know all", this.cluster::agreed, Duration.ofSeconds(10));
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
	void aNewcomerSoonHearsOfALeaveThatCrossesItsJoin() {
		List<SimulatedMember> members = IntStream.range(0, 60).mapToObj(this::startOnLoopback).toList();
		members.subList(1, 60).forEach((member) -> member.join(members.get(0)));
		for (SimulatedMember leaver : members.subList(1, 5)) {
			this.cluster.advance(Duration.ofSeconds(5));
			SimulatedMember late = startOnLoopback(100 + members.indexOf(leaver));
			// the seed introduces the newcomer only after it has answered a ping
			this.cluster.simulation()
				.network()
				.outbound(late.address(),
						LinkConditions.GOOD.withLatency(Duration.ofMillis(10), Duration.ofMillis(11)));
			this.cluster.await(late.join(members.get(0)));
			this.cluster.await(leaver.memberlist().leave(Duration.ofSeconds(1)));
			leaver.crash();
			this.cluster.advance(Duration.ofMillis(900));
			assertThat(late.statusOf(leaver.name())).isEqualTo(MemberStatus.LEFT);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aMemberThatReturnsUnderItsNameSoonHearsOfALeaveThatCrossesItsJoin(boolean crashed) {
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
			leaver.stop();
			this.cluster.advance(Duration.ofMillis(900));
			assertThat(returned.statusOf(leaver.name())).isEqualTo(MemberStatus.LEFT);
		}
	}

	@ParameterizedTest
	@CsvSource({ "9900, true", "10100, false" })
	void aSeedTellsAReturningMemberWhatItMissedOnlyIfItRefutesWithinTenSeconds(long millis, boolean told) {
		SimulatedMember seed = this.cluster.startMemberlist("seed", Memberlists::quiet);
		ScriptedPeer returning = ScriptedPeer.joined(this.cluster, "returning", seed);
		returning.tell(seed, returning.dead("returning", 1));
		returning.exchange(seed, true, returning.entry(1, MemberStatus.ALIVE));
		ScriptedPeer.joined(this.cluster, "missed", seed);
		this.cluster.advance(Duration.ofMillis(millis));
		returning.heard.clear();

		returning.tell(seed, new Message.Alive(2, "returning", returning.address.getAddress().getAddress(),
				returning.address.getPort(), null, ScriptedPeer.VSN, Message.Alive.DIRECT, 1));

		assertThat(seed.statusOf("returning")).isEqualTo(MemberStatus.ALIVE);
		assertThat(returning.heard(Message.User.class,
				(user) -> new String(user.payload(), StandardCharsets.ISO_8859_1).contains("missed")))
			.hasSize(told ? 1 : 0);
	}

	@Test
	void aSeedTellsItsNewcomerOfAVerdictThatMissesIt() {
		List<SimulatedMember> members = this.cluster.form(60);
		this.cluster.advance(Duration.ofSeconds(5));
		SimulatedMember late = this.cluster.start("late");
		members.subList(1, 60)
			.forEach((member) -> this.cluster.simulation().network().cut(member.address(), late.address()));
		members.get(9).crash();
		this.cluster.advance(Duration.ofMillis(80));

		late.join(members.get(0));
		this.cluster.advance(Duration.ofMillis(40));

		assertThat(late.memberEvents("m9")).startsWith(MemberChange.JOINED).endsWith(MemberChange.FAILED);
	}

	@Test
	void theSecondExchangeOfANewcomerWaitsUntilACrowdHasArrived() {
		SimulatedMember seed = this.cluster.start("seed");
		SimulatedMember first = this.cluster.startMemberlist("first",
				(config) -> config.withPushPull((pushPull) -> pushPull.withInterval(Duration.ZERO)));
		first.join(seed);
		for (int i = 0; i < 60; i++) {
			this.cluster.advance(Duration.ofMillis(50));
			this.cluster.start("m" + i).join(seed);
		}
		assertThat(first.memberlist().metrics().count(Counter.PUSH_PULLS)).isOne();

		this.cluster.advance(Duration.ofSeconds(4));

		assertThat(first.memberlist().metrics().count(Counter.PUSH_PULLS)).isEqualTo(2);
	}

	private long transmitsOfAll() {
		return this.cluster.running()
			.stream()
			.mapToLong((member) -> member.memberlist().metrics().count(Counter.TRANSMITS))
			.sum();
	}

	private SimulatedMember startOnLoopback(int number) {
		return this.cluster.startMemberlist("m" + number, new InetSocketAddress("127.0.0.1", 8000 + number),
				(config) -> config, Delegates.none());
	}

}
