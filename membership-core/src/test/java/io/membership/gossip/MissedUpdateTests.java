package io.membership.gossip;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** How a member that gossip has missed catches up before its next push/pull. */
class MissedUpdateTests {

	private final SimulatedCluster cluster = Memberlists.cluster(17, Memberlists::unassisted);

	private final SimulatedMember a = this.cluster.start("a");

	private final ScriptedPeer b = ScriptedPeer.joined(this.cluster, "b", this.a);

	private final ScriptedPeer c = ScriptedPeer.joined(this.cluster, "c", this.a);

	@ParameterizedTest
	@CsvSource({ "FAILED, 1, FAILED", "FAILED, 0, SUSPECT", "SUSPECT, 1, SUSPECT", "ALIVE, 1, SUSPECT" })
	void aSuspicionWithoutConfirmationsEndsEarlyOnlyIfAnotherMemberHasTheVerdict(MemberStatus there, long incarnation,
			MemberStatus expected) {
		for (ScriptedPeer other : List.of(this.c, ScriptedPeer.joined(this.cluster, "d", this.a))) {
			other.nacks = true;
			other.state = List.of(other.entry(1, MemberStatus.ALIVE), this.b.entry(incarnation, there));
		}
		this.b.acks = false;
		this.b.acksOnStreams = false;
		this.cluster.await("suspected", () -> this.a.statusOf("b") == MemberStatus.SUSPECT, Duration.ofSeconds(10));
		this.cluster.advance(Duration.ofMillis(3900));
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().count(Counter.PUSH_PULLS)).isZero();
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(this.a.statusOf("b")).isEqualTo(expected);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().count(Counter.PUSH_PULLS)).isOne();
	}

	@Test
	void aPeerThatMissedAReturnFromALeaveIdentifiesItselfToTheReturnedMember() {
		lose(this.b.dead("b", 1));
		ping(this.b);
		assertThat(this.b.heard(Message.Suspect.class)).containsExactly(new Message.Suspect(1, "b", "a"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "b", "unknown" })
	void aMemberThatPingsFromAnUnknownAddressIsAskedForItsState(String name) {
		lose(this.c.dead("b", 1));
		ScriptedPeer missed = new ScriptedPeer(this.cluster, name);
		missed.state = List.of(missed.entry(2, MemberStatus.ALIVE));
		ping(missed);
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(this.a.statusOf(name)).isEqualTo(MemberStatus.ALIVE);
	}

	@Test
	void aClaimOvertakenByItsOwnLeaveDoesNotReviveTheMember() {
		lose(this.b.dead("b", 1));
		ScriptedPeer guest = new ScriptedPeer(this.cluster, "b");
		guest.acks = false;
		guest.tell(this.a, guest.alive(2), guest.dead("b", 2), guest.alive(2));
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.LEFT);
		ScriptedPeer next = new ScriptedPeer(this.cluster, "b");
		next.tell(this.a, next.alive(2));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
	}

	/** Go memberlist ignores a suspicion that it has already refuted. */
	@Test
	void aSuspectThatRespondsButDoesNotRepeatItsRefutationIsAskedForItsState() {
		this.b.state = List.of(this.b.entry(2, MemberStatus.ALIVE));
		this.c.tell(this.a, this.c.dead("b", 1));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.SUSPECT);
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		assertThat(this.a.memberEvents()).noneMatch((event) -> event.type() == MemberChange.FAILED);
	}

	@Test
	void aSweepOfTheNeighborsIsRepeatedAfterAPause() {
		List<ScriptedPeer> lost = Stream.of("d", "e", "f")
			.map((name) -> ScriptedPeer.joined(this.cluster, name, this.a))
			.toList();
		lost.forEach((peer) -> this.cluster.simulation().network().cut(this.a.address(), peer.address));

		this.c.tell(this.a, this.c.suspect("d", 1));
		this.a.pause(Duration.ofMillis(900));
		this.cluster.advance(Duration.ofMillis(2500));
		assertThat(lost).allMatch((peer) -> this.a.statusOf(peer.name) == MemberStatus.SUSPECT);
	}

	private void lose(Message.Dead dead) {
		this.b.acks = false;
		this.c.tell(this.a, dead);
		this.cluster.advance(Duration.ofMinutes(1));
	}

	private void ping(ScriptedPeer from) {
		from.tell(this.a, new Message.Ping(1, "a", null, 0, from.name));
	}

}
