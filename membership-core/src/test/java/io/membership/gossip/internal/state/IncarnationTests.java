package io.membership.gossip.internal.state;

import java.time.Duration;
import java.util.List;

import io.membership.MemberStatus;
import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.rules.Incarnations;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Incarnations are unsigned and never wrap, and an accusation that cannot be outbid
 * evicts no member (memberlist issue 358).
 */
class IncarnationTests {

	private static final long MAX = Incarnations.MAX;

	private final SimulatedCluster cluster = Memberlists.cluster(11);

	@ParameterizedTest
	@ValueSource(longs = { 0x7fff_fffeL, 0x7fff_ffffL, 0x8000_0000L, 0x8000_0001L,
			Incarnations.RESERVED_RANGE_START - 2, Incarnations.RESERVED_RANGE_START - 1,
			Incarnations.RESERVED_RANGE_START, Incarnations.RESERVED_RANGE_START + 1, MAX - 1, MAX })
	@Tag("ci")
	void noForgedAccusationEvictsALiveMember(long incarnation) {
		List<SimulatedMember> members = this.cluster.form(5);
		ScriptedPeer liar = new ScriptedPeer(this.cluster, "liar");
		for (SimulatedMember member : members) {
			liar.tell(member, new Message.Suspect(incarnation, "m3", "liar"));
		}
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.cluster.agreed()).isTrue();
		for (SimulatedMember member : members) {
			liar.tell(member, new Message.Dead(incarnation, "m3", "m1"));
		}
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(this.cluster.agreed()).isTrue();
		for (SimulatedMember member : members) {
			liar.tell(member, new Message.Dead(incarnation, "m3", "m3"));
		}
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(this.cluster.agreed()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(longs = { 0x7fff_ffffL, 0x8000_0000L, Incarnations.RESERVED_RANGE_START - 1,
			Incarnations.RESERVED_RANGE_START, MAX - 1, MAX })
	void afterAForgedAliveMessageAMemberCanStillUpdateItsMetadata(long incarnation) {
		List<SimulatedMember> members = this.cluster.form(4);
		ScriptedPeer liar = new ScriptedPeer(this.cluster, "liar");
		for (SimulatedMember member : members) {
			liar.tell(member, ScriptedPeer.alive("m3", incarnation, members.get(3).address(), new byte[] { 66 },
					ScriptedPeer.VSN));
		}
		this.cluster.advance(Duration.ofSeconds(10));
		this.cluster.await(members.get(3).memberlist().updateMetadata(new byte[] { 1, 2, 3 }));
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(members)
			.allSatisfy((member) -> assertThat(member.memberlist().gossipMember("m3").orElseThrow().metadata())
				.containsExactly(1, 2, 3));
	}

	@ParameterizedTest
	@ValueSource(longs = { 0x7fff_ffffL, 0x8000_0000L, Incarnations.RESERVED_RANGE_START - 1,
			Incarnations.RESERVED_RANGE_START, MAX })
	void aMemberThatCrashesAfterAForgedAccusationIsStillDeclaredDead(long incarnation) {
		List<SimulatedMember> members = this.cluster.form(5);
		ScriptedPeer liar = new ScriptedPeer(this.cluster, "liar");
		for (SimulatedMember member : members) {
			liar.tell(member, new Message.Suspect(incarnation, "m3", "liar"));
		}
		this.cluster.advance(Duration.ofSeconds(10));
		members.get(3).crash();
		this.cluster.await("m3 is failed for all",
				() -> Memberlists.everyoneSees(this.cluster, "m3", MemberStatus.FAILED), Duration.ofMinutes(2));
	}

	@ParameterizedTest
	@ValueSource(longs = { 0x7fff_ffffL, 0x8000_0000L, Incarnations.RESERVED_RANGE_START - 1, MAX })
	void aMemberThatRestartsAfterAForgedAccusationRejoins(long incarnation) {
		List<SimulatedMember> members = this.cluster.form(5);
		ScriptedPeer liar = new ScriptedPeer(this.cluster, "liar");
		for (SimulatedMember member : members) {
			liar.tell(member, new Message.Suspect(incarnation, "m3", "liar"));
		}
		this.cluster.advance(Duration.ofSeconds(10));
		members.get(3).crash();
		this.cluster.advance(Duration.ofMinutes(2));
		SimulatedMember again = this.cluster.startMemberlist("m3", members.get(3).address(), (config) -> config,
				Delegates.none());
		this.cluster.await(again.join(members.get(0)));
		this.cluster.await("m3 is back", this.cluster::agreed, Duration.ofSeconds(30));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aMemberWithAReservedIncarnationCanRestartAtOne(boolean hasFailed) {
		SimulatedCluster quiet = Memberlists.cluster(12, Memberlists::quiet);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer b = ScriptedPeer.joined(quiet, "b", a);
		b.tell(a, b.alive(Incarnations.RESERVED_RANGE_START - 1), b.alive(Incarnations.RESERVED_RANGE_START));
		if (hasFailed) {
			b.tell(a, new Message.Dead(Incarnations.RESERVED_RANGE_START, "b", "other", 1));
		}
		else {
			b.state = List.of(b.entry(1, MemberStatus.ALIVE));
		}
		quiet.advance(Duration.ofSeconds(6));
		b.tell(a, b.alive(1));
		quiet.advance(Duration.ofSeconds(1));
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		assertThat(a.memberlist().gossipMember("b").orElseThrow().incarnation()).isOne();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aJumpToAReservedIncarnationCountsOnlyIfTheNodeItselfConfirmsIt(boolean known) {
		SimulatedCluster quiet = Memberlists.cluster(12, Memberlists::quiet);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer b = known ? ScriptedPeer.joined(quiet, "b", a) : new ScriptedPeer(quiet, "b");
		long reserved = 0xffff_0000L;
		b.tell(a, b.alive(reserved));
		quiet.advance(Duration.ofSeconds(2));
		assertThat(a.memberlist().gossipMember("b").filter((member) -> member.incarnation() == reserved)).isEmpty();
		b.state = List.of(b.entry(reserved, MemberStatus.ALIVE));
		b.tell(a, b.alive(reserved));
		quiet.advance(Duration.ofSeconds(1));
		assertThat(a.memberlist().gossipMember("b").orElseThrow().incarnation()).isEqualTo(reserved);
	}

	@ParameterizedTest
	@ValueSource(longs = { 0, 1 })
	void anInvalidSelfReportDoesNotMakeTheIncarnationNegative(long incarnation) {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer b = ScriptedPeer.joined(this.cluster, "b", a);
		b.tell(a, b.alive(Incarnations.RESERVED_RANGE_START - 1), b.alive(Incarnations.RESERVED_RANGE_START));
		b.state = List.of(b.entry(1, MemberStatus.ALIVE).withState(-1, incarnation));
		b.tell(a, b.alive(1));
		b.acks = false;
		b.acksOnStreams = false;
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.FAILED);
	}

	@Test
	void incarnationsAreComparedUnsigned() {
		SimulatedCluster quiet = Memberlists.cluster(12, Memberlists::quiet);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer b = ScriptedPeer.joined(quiet, "b", a);
		b.tell(a, b.alive(0x7fff_ffffL));
		b.tell(a, b.alive(0x8000_0000L));
		assertThat(a.memberlist().gossipMember("b").orElseThrow().incarnation()).isEqualTo(0x8000_0000L);
		b.tell(a, b.suspect("b", 0x7fff_ffffL), b.dead("b", 1));
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		b.tell(a, b.alive(0xc000_0000L), b.alive(0x8000_0001L));
		assertThat(a.memberlist().gossipMember("b").orElseThrow().incarnation()).isEqualTo(0xc000_0000L);
	}

	@Test
	void anAccusationWithTheMaximumIncarnationIsCountedAndIgnored() {
		SimulatedCluster quiet = Memberlists.cluster(13, Memberlists::quiet);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer b = ScriptedPeer.joined(quiet, "b", a);
		b.tell(a, b.suspect("a", MAX), b.dead("a", MAX), b.dead("b", MAX), b.suspect("b", MAX));
		assertThat(a.memberlist().localMember().incarnation()).isEqualTo(1);
		assertThat(a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().count(Counter.REFUTATIONS)).isZero();
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(GossipDrop.INCARNATION_RESERVED)).isEqualTo(4);
	}

	/** The attacker waits for each refutation and accuses just in it. */
	@Test
	void theIncarnationNeverWrapsAroundEvenUnderIncrementalAccusations() {
		SimulatedCluster quiet = Memberlists.cluster(14, Memberlists::quiet);
		SimulatedMember a = quiet.start("a");
		ScriptedPeer b = ScriptedPeer.joined(quiet, "b", a);
		b.tell(a, b.suspect("a", Incarnations.RESERVED_RANGE_START - 3));
		long before = a.memberlist().localMember().incarnation();
		for (int i = 0; i < 100; i++) {
			b.tell(a, b.suspect("a", a.memberlist().localMember().incarnation()));
			long after = a.memberlist().localMember().incarnation();
			assertThat(after).isGreaterThanOrEqualTo(before).isLessThanOrEqualTo(MAX);
			before = after;
		}
		quiet.await(a.memberlist().updateMetadata(new byte[] { 1 }));
		assertThat(a.memberlist().localMember().incarnation()).isBetween(before, MAX);
	}

}
