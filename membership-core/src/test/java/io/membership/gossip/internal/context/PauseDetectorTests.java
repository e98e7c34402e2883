package io.membership.gossip.internal.context;

import java.time.Duration;
import java.util.List;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.MemberlistMetrics.ProbeOutcome;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A member that was stopped for a while does not accuse others because of messages that
 * it missed.
 */
class PauseDetectorTests {

	@ParameterizedTest
	@CsvSource({ "1, 2, 8", "2, 2, 8", "3, 2, 3", "1, 10, 8", "2, 10, 8", "3, 10, 30", "1, 30, 8", "2, 30, 8",
			"3, 30, 3", "1, 60, 8", "2, 60, 30" })
	@Tag("ci")
	void thePauseOfOneMemberCausesNoOtherToFail(int seed, int seconds, int size) {
		SimulatedCluster cluster = Memberlists.cluster(50 + seed);
		List<SimulatedMember> members = cluster.form(size);
		SimulatedMember paused = members.get(1);
		for (int round = 0; round < 3; round++) {
			cluster.advance(Duration.ofMillis(3000 + 370 * round));
			paused.pause(Duration.ofSeconds(seconds));
			cluster.advance(Duration.ofSeconds(seconds));
			cluster.await("all agree soon after the pause", cluster::agreed, Duration.ofSeconds(10));
		}
		cluster.advance(Duration.ofSeconds(60));
		assertNobodyFailed(members, paused);
		assertThat(InternalMemberlist.of(paused.memberlist()).metrics().count(Counter.STALLS)).isBetween(3L, 6L);
	}

	@Test
	void aMemberThatIsRepeatedlyStoppedAndResumedCausesNoOtherToFail() {
		SimulatedCluster cluster = Memberlists.cluster(55);
		List<SimulatedMember> members = cluster.form(8);
		SimulatedMember paused = members.get(1);
		for (int round = 0; round < 240; round++) {
			paused.pause(Duration.ofMillis(500));
			cluster.advance(Duration.ofSeconds(1));
		}
		cluster.advance(Duration.ofSeconds(60));
		assertNobodyFailed(members, paused);
		assertThat(cluster.agreed()).isTrue();
	}

	@Test
	void pausingAQuarterOfTheMembersSimultaneouslyCausesNoOtherToFail() {
		SimulatedCluster cluster = Memberlists.cluster(56);
		List<SimulatedMember> members = cluster.form(16);
		List<SimulatedMember> paused = members.subList(0, 4);
		paused.forEach((member) -> member.pause(Duration.ofSeconds(20)));
		cluster.advance(Duration.ofSeconds(20));
		cluster.await("all agree again", cluster::agreed, Duration.ofSeconds(15));
		cluster.advance(Duration.ofSeconds(60));
		assertNobodyFailed(members, paused.toArray(SimulatedMember[]::new));
	}

	@Test
	@Verifies("members-paused")
	void aProbeThatOverlapsAPauseIsDiscardedAndRepeated() {
		SimulatedCluster cluster = Memberlists.cluster(57, Memberlists::unassisted);
		SimulatedMember a = cluster.start("a");
		ScriptedPeer b = ScriptedPeer.joined(cluster, "b", a);
		b.acks = false;
		b.acksOnStreams = false;
		int before = b.heard(Message.Ping.class).size();
		cluster.await("b is pinged", () -> b.heard(Message.Ping.class).size() > before, Duration.ofSeconds(5));
		a.pause(Duration.ofSeconds(3));
		cluster.advance(Duration.ofMillis(3001));
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().probes(ProbeOutcome.VOID)).isEqualTo(1);
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().count(Counter.ACCUSATIONS_SUPPRESSED)).isEqualTo(1);
		assertThat(a.memberlist().healthScore()).isEqualTo(1);
		cluster.await("the next one counts", () -> a.statusOf("b") == MemberStatus.SUSPECT, Duration.ofSeconds(6));
	}

	@Test
	void withoutTheGuardTheSameProbeRaisesASuspicion() {
		SimulatedCluster cluster = Memberlists.cluster(57, Memberlists::unassisted);
		SimulatedMember a = cluster.startMemberlist("a",
				(config) -> config.withSuspicion((suspicion) -> suspicion.withStallGuard(false)));
		ScriptedPeer b = ScriptedPeer.joined(cluster, "b", a);
		b.acks = false;
		b.acksOnStreams = false;
		int before = b.heard(Message.Ping.class).size();
		cluster.await("b is pinged", () -> b.heard(Message.Ping.class).size() > before, Duration.ofSeconds(5));
		a.pause(Duration.ofSeconds(3));
		cluster.advance(Duration.ofMillis(3001));
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().probes(ProbeOutcome.VOID)).isZero();
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.SUSPECT);
	}

	@Test
	void anAnswerOverTcpResetsTheLimitOnDiscardedProbes() {
		SimulatedCluster cluster = Memberlists.cluster(57, Memberlists::unassisted);
		SimulatedMember a = cluster.start("a");
		ScriptedPeer b = ScriptedPeer.joined(cluster, "b", a);
		MemberlistMetrics metrics = InternalMemberlist.of(a.memberlist()).metrics();
		b.acks = false;
		for (int pauses = 1; pauses <= 5; pauses++) {
			b.acksOnStreams = true;
			long answered = metrics.probes(ProbeOutcome.TCP);
			cluster.await("b answers", () -> metrics.probes(ProbeOutcome.TCP) > answered, Duration.ofSeconds(30));
			b.acksOnStreams = false;
			b.heard.clear();
			cluster.await("b is pinged", () -> !b.heard(Message.Ping.class).isEmpty(), Duration.ofSeconds(30));
			a.pause(Duration.ofSeconds(10));
			cluster.advance(Duration.ofMillis(10_001));
			assertThat(a.statusOf("b")).as("after pause " + pauses).isEqualTo(MemberStatus.ALIVE);
			assertThat(metrics.probes(ProbeOutcome.VOID)).isEqualTo(pauses);
		}
	}

	@Test
	void aSuspicionThatExpiresDuringAPauseIsExtendedAndTheSuspectIsProbedAgain() {
		SimulatedCluster cluster = Memberlists.cluster(58, Memberlists::unassisted);
		SimulatedMember a = cluster.start("a");
		ScriptedPeer witness = ScriptedPeer.joined(cluster, "witness", a);
		ScriptedPeer b = ScriptedPeer.joined(cluster, "b", a);
		witness.tell(a, witness.suspect("b", 1));
		cluster.advance(Duration.ofSeconds(1));
		// four seconds would have been its time
		a.pause(Duration.ofSeconds(10));
		cluster.advance(Duration.ofMillis(10_100));
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.SUSPECT);
		b.heard.clear();
		cluster.advance(Duration.ofMillis(3300));
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.SUSPECT);
		assertThat(b.heard(Message.Ping.class)).isNotEmpty();
		b.tell(a, b.alive(2));
		cluster.advance(Duration.ofSeconds(40));
		assertThat(a.memberEvents("b")).endsWith(MemberChange.SUSPECTED, MemberChange.RECOVERED);
	}

	@Test
	void aCrashedMemberIsStillDeclaredDeadAfterAPause() {
		SimulatedCluster cluster = Memberlists.cluster(59, Memberlists::unassisted);
		SimulatedMember a = cluster.start("a");
		ScriptedPeer witness = ScriptedPeer.joined(cluster, "witness", a);
		ScriptedPeer b = ScriptedPeer.joined(cluster, "b", a);
		b.acks = false;
		b.acksOnStreams = false;
		witness.tell(a, witness.suspect("b", 1));
		a.pause(Duration.ofSeconds(10));
		cluster.advance(Duration.ofSeconds(10));
		cluster.await("b is found dead", () -> a.statusOf("b") == MemberStatus.FAILED, Duration.ofSeconds(30));
	}

	@Test
	void aMemberThatStallsContinuouslyStillDetectsDeadMembers() {
		SimulatedCluster cluster = Memberlists.cluster(60);
		List<SimulatedMember> members = cluster.form(3);
		SimulatedMember sick = members.get(1);
		cluster.advance(Duration.ofSeconds(5));
		members.get(0).crash();
		members.get(2).crash();
		for (int round = 0; round < 600 && sick.memberlist().gossipMembers().size() > 1; round++) {
			sick.pause(Duration.ofMillis(700));
			cluster.advance(Duration.ofSeconds(1));
		}
		assertThat(sick.memberlist().gossipMembers()).hasSize(1);
	}

	@Test
	void gossipFromOthersIsAcceptedDuringAndAfterAStall() {
		SimulatedCluster cluster = Memberlists.cluster(61, Memberlists::unassisted);
		SimulatedMember a = cluster.start("a");
		ScriptedPeer witness = ScriptedPeer.joined(cluster, "witness", a);
		ScriptedPeer.joined(cluster, "b", a);
		a.pause(Duration.ofSeconds(5));
		witness.tell(a, witness.exited("b", 1));
		cluster.advance(Duration.ofSeconds(6));
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.FAILED);
	}

	@Test
	void pausesThatAreTooShortToDelayATimerAddUpToAStall() {
		SimulatedCluster cluster = Memberlists.cluster(64);
		List<SimulatedMember> members = cluster.form(6);
		members.get(1).faults().throttle(Duration.ofMillis(20), Duration.ofMillis(100));
		members.get(2).faults().throttle(Duration.ofMillis(80), Duration.ofMillis(100));
		cluster.advance(Duration.ofSeconds(30));
		assertThat(InternalMemberlist.of(members.get(1).memberlist()).metrics().count(Counter.STALLS))
			.isGreaterThan(20);
		assertThat(InternalMemberlist.of(members.get(2).memberlist()).metrics().count(Counter.STALLS)).isZero();
		assertNobodyFailed(members);
		members.get(1).faults().throttle(Duration.ofMillis(100), Duration.ofMillis(100));
		cluster.advance(Duration.ofSeconds(3));
		assertThat(InternalMemberlist.of(members.get(1).memberlist()).metrics().isStalled()).isFalse();
	}

	private static void assertNobodyFailed(List<SimulatedMember> members, SimulatedMember... except) {
		List<String> names = List.of(except).stream().map((member) -> member.name()).toList();
		for (SimulatedMember member : members) {
			assertThat(member.memberEvents()
				.stream()
				.filter((event) -> event.type() == MemberChange.FAILED)
				.filter((event) -> !names.contains(event.member().name()))).as("events of " + member.name()).isEmpty();
		}
	}

}
