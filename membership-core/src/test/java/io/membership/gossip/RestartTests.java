package io.membership.gossip;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.internal.rules.VersionRules;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Members that restart do not remember what was said of them; members that are gone stay
 * gone.
 */
class RestartTests {

	private SimulatedCluster cluster = Memberlists.cluster(31);

	/** memberlist issue 311. */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aMemberThatRestartsWithoutItsIncarnationIsSoonAliveEverywhere(boolean left) {
		List<SimulatedMember> members = this.cluster.form(10);
		raiseIncarnation(members, "m7", 100);
		if (left) {
			members.get(7).stop();
		}
		else {
			members.get(7).crash();
		}
		this.cluster.await("m7 is gone",
				() -> Memberlists.everyoneSees(this.cluster, "m7", left ? MemberStatus.LEFT : MemberStatus.FAILED),
				Duration.ofMinutes(2));
		// no member gossips to the dead one any more
		this.cluster.advance(Duration.ofMinutes(2));
		this.cluster.await("the port is free", () -> !this.cluster.simulation().isBound(members.get(7).address()),
				Duration.ofMinutes(1));
		SimulatedMember again = this.cluster.startMemberlist("m7", members.get(7).address(), (config) -> config,
				Delegates.none());
		this.cluster.await(again.join(members.get(2)));
		this.cluster.await("m7 is back", this.cluster::agreed, Duration.ofSeconds(10));
		assertThat(again.memberlist().localMember().incarnation()).isGreaterThan(100);
	}

	/**
	 * memberlist issue 311, with the scenario of its pull request 345: no member sends
	 * the dead message.
	 */
	@Test
	void aMemberConsideredDeadIsNotifiedWhenItClaimsToBeAlive() {
		SimulatedCluster quiet = Memberlists.cluster(32, Memberlists::quiet);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer witness = ScriptedPeer.joined(quiet, "witness", a);
		ScriptedPeer b = ScriptedPeer.joined(quiet, "b", a);
		b.tell(a, b.alive(100));
		witness.tell(a, witness.exited("b", 100));
		quiet.advance(Duration.ofMinutes(2));
		b.heard.clear();
		witness.tell(a, b.alive(1));
		assertThat(b.heard(Message.Dead.class)).containsExactly(new Message.Dead(100, "b", "a", 1));
		// at a limited rate
		for (int i = 0; i < 100; i++) {
			witness.tell(a, b.alive(1));
		}
		assertThat(b.heard(Message.Dead.class)).hasSize(1);
	}

	@Test
	void aMemberConsideredDeadIsNotifiedWhenItSendsAPing() {
		SimulatedCluster quiet = Memberlists.cluster(33, Memberlists::quiet);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer witness = ScriptedPeer.joined(quiet, "witness", a);
		ScriptedPeer b = ScriptedPeer.joined(quiet, "b", a);
		witness.tell(a, witness.exited("b", 1));
		quiet.advance(Duration.ofMinutes(2));
		b.heard.clear();
		b.tell(a, new Message.Ping(1, "a", b.address.getAddress().getAddress(), b.address.getPort(), "b"));
		quiet.advance(Duration.ofMillis(5));
		assertThat(b.heard(Message.Ack.class)).hasSize(1);
		assertThat(b.heard(Message.Dead.class))
			.extracting(Message.Dead::incarnation, Message.Dead::node, Message.Dead::from)
			.containsExactly(tuple(1L, "b", "a"));
		// a stranger that names itself so is told nothing
		witness.heard.clear();
		witness.tell(a,
				new Message.Ping(2, "a", witness.address.getAddress().getAddress(), witness.address.getPort(), "b"));
		quiet.advance(Duration.ofMillis(5));
		assertThat(witness.heard(Message.Dead.class)).isEmpty();
		assertThat(b.heard(Message.Dead.class)).hasSize(1);
	}

	/** memberlist issue 312. */
	@RepeatedTest(5)
	@Tag("ci")
	void stateExchangesDoNotReviveADepartedMember(RepetitionInfo repetition) {
		this.cluster = Memberlists.cluster(40 + repetition.getCurrentRepetition(),
				(config) -> config.withPushPull((pushPull) -> pushPull.withInterval(Duration.ofSeconds(2))));
		List<SimulatedMember> members = this.cluster.form(12);
		SimulatedMember cutOff = members.get(11);
		// one does not hear of the deaths until long after
		members.get(3).crash();
		members.get(4).stop();
		cutOff.pause(Duration.ofSeconds(120));
		this.cluster.advance(Duration.ofSeconds(100));
		List<SimulatedMember> others = this.cluster.running().stream().filter((member) -> member != cutOff).toList();
		int[] before = others.stream().mapToInt((member) -> joins(member)).toArray();
		this.cluster.advance(Duration.ofMinutes(5));
		for (int i = 0; i < before.length; i++) {
			assertThat(joins(others.get(i))).isEqualTo(before[i]);
		}
		assertThat(this.cluster.agreed()).isTrue();
	}

	/** memberlist issue 312: the gone have been forgotten by all but one. */
	@Test
	void aMemberThatIsForgottenLocallyAndDeadOnAPeerStaysGone() {
		SimulatedCluster quiet = Memberlists.cluster(34, Memberlists::quiet);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer witness = ScriptedPeer.joined(quiet, "witness", a);
		ScriptedPeer b = ScriptedPeer.joined(quiet, "b", a);
		witness.tell(a, witness.exited("b", 1));
		assertThat(quiet.await(a.memberlist().forget("b"))).isTrue();
		witness.exchange(a, false, b.entry(1, MemberStatus.FAILED));
		witness.exchange(a, true, b.entry(1, MemberStatus.SUSPECT));
		witness.exchange(a, true, b.entry(1, MemberStatus.LEFT));
		assertThat(a.memberlist().gossipMember("b")).isEmpty();
	}

	@Test
	void aRestartTooQuickToBeNoticedIsReportedAsAFailureAndAJoin() {
		List<SimulatedMember> members = this.cluster.form(8);
		raiseIncarnation(members, "m5", 50);
		members.get(5).crash();
		SimulatedMember again = this.cluster.startMemberlist("m5", members.get(5).address(),
				(config) -> config.withMetadata(new byte[] { 9 }), Delegates.none());
		again.join(members.get(0));
		this.cluster.await("the new metadata is known to all",
				() -> this.cluster.agreed() && this.cluster.running()
					.stream()
					.allMatch((member) -> member.memberlist().gossipMember("m5").orElseThrow().metadata().length == 1),
				Duration.ofSeconds(10));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(this.cluster.running().stream().filter((member) -> member != again))
			.allSatisfy((member) -> assertThat(member.memberEvents("m5")).containsOnlyOnce(MemberChange.FAILED)
				.endsWith(MemberChange.FAILED, MemberChange.JOINED));
	}

	/** Only the members that have restarted, too, know the new metadata. */
	@Test
	void aMemberThatMissedARestartLearnsTheNewMetadataOfTheSameIncarnation() {
		SimulatedCluster quiet = Memberlists.cluster(34, Memberlists::quiet);
		SimulatedMember a = quiet.start("a");
		SimulatedMember b = quiet.startMemberlist("b", quiet.simulation().nextAddress(),
				(config) -> Memberlists.quiet(config).withMetadata(new byte[] { 1 }), Delegates.none());
		b.join(a);
		b.crash();
		SimulatedMember again = quiet.startMemberlist("b", b.address(),
				(config) -> Memberlists.quiet(config).withMetadata(new byte[] { 2 }), Delegates.none());
		ScriptedPeer witness = ScriptedPeer.joined(quiet, "witness", a);
		witness.tell(a, ScriptedPeer.alive("b", 1, b.address(), new byte[] { 2 },
				VersionRules.toWire(again.memberlist().localMember().versions())));
		quiet.await("the member knows the new metadata",
				() -> a.memberlist().gossipMember("b").orElseThrow().metadata()[0] == 2, Duration.ofSeconds(2));
	}

	private void raiseIncarnation(List<SimulatedMember> members, String name, long incarnation) {
		ScriptedPeer liar = new ScriptedPeer(this.cluster, "liar");
		SimulatedMember accused = members.stream()
			.filter((member) -> member.name().equals(name))
			.findFirst()
			.orElseThrow();
		liar.tell(accused, liar.suspect(name, incarnation - 1));
		this.cluster.await("all know the high incarnation", () -> members.stream()
			.allMatch((member) -> member.memberlist().gossipMember(name).orElseThrow().incarnation() == incarnation),
				Duration.ofMinutes(1));
	}

	private static int joins(SimulatedMember member) {
		return (int) member.memberEvents()
			.stream()
			.filter((event) -> event.type() == MemberChange.JOINED
					&& List.of("m3", "m4").contains(event.member().name()))
			.count();
	}

	/**
	 * Each member starts anew at the former address of another one, one after the other.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	@Tag("ci")
	void membersThatSwapTheirAddressesInARollingRestartAgreeSoon(int seed) {
		SimulatedCluster cluster = Memberlists.cluster(9200 + seed);
		List<SimulatedMember> old = cluster.form(20);
		cluster.advance(Duration.ofSeconds(30));
		List<InetSocketAddress> addresses = new ArrayList<>(old.stream().map((member) -> member.address()).toList());
		Collections.shuffle(addresses, new Random(seed));
		List<String> seeds = addresses.subList(0, 3)
			.stream()
			.map((address) -> address.getAddress().getHostAddress() + ":" + address.getPort())
			.toList();
		for (int i = 0; i < old.size(); i++) {
			String name = "m" + i;
			InetSocketAddress address = addresses.get(i);
			old.stream()
				.filter((member) -> member.isRunning()
						&& (member.address().equals(address) || member.name().equals(name)))
				.forEach(SimulatedMember::crash);
			cluster.startMemberlist(name, address, (config) -> config.withSeeds((some) -> some.withAddresses(seeds)),
					Delegates.none());
			cluster.advance(Duration.ofMillis(150));
		}
		cluster.await("all agree", cluster::agreed, Duration.ofSeconds(10));
		for (SimulatedMember member : cluster.running()) {
			for (SimulatedMember other : cluster.running()) {
				assertThat(member.memberEvents(other.name())).as("%s is told of %s", member.name(), other.name())
					.filteredOn((type) -> type == MemberChange.FAILED)
					.hasSizeLessThanOrEqualTo(1);
			}
		}
	}

}
