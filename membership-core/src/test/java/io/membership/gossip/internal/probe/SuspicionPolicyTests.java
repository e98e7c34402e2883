package io.membership.gossip.internal.probe;

import java.time.Duration;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.MemberlistMetrics.SuspicionOutcome;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What a member makes of messages that suspect a node or say that it is dead. */
class SuspicionPolicyTests {

	private final SimulatedCluster cluster = Memberlists.cluster(3, Memberlists::unassisted);

	private final SimulatedMember a = this.cluster.start("a");

	/** Hears what is gossiped. */
	private final ScriptedPeer witness = ScriptedPeer.joined(this.cluster, "witness", this.a);

	/** The accused one: answers pings, but does not refute. */
	private final ScriptedPeer b = ScriptedPeer.joined(this.cluster, "b", this.a);

	private final ScriptedPeer c = ScriptedPeer.joined(this.cluster, "c", this.a);

	SuspicionPolicyTests() {
		this.b.tell(this.a, this.b.alive(5));
		drain();
		this.witness.heard.clear();
	}

	@Test
	void aSuspicionOfAnUnknownNodeIsIgnored() {
		this.c.tell(this.a, this.c.suspect("nobody", 1));
		assertThat(this.a.memberlist().member("nobody")).isEmpty();
		drain();
		assertThat(this.witness.heard(Message.Suspect.class)).isEmpty();
	}

	@Test
	void aSuspicionIsGossipedAndEndsWhenTheNodeIsDeclaredDead() {
		this.c.tell(this.a, this.c.suspect("b", 5));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.SUSPECT);
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(this.witness.heard(Message.Suspect.class)).isNotEmpty()
			.allSatisfy((suspect) -> assertThat(suspect).isEqualTo(this.c.suspect("b", 5)));
		this.cluster.await("b fails", () -> this.a.statusOf("b") == MemberStatus.FAILED, Duration.ofSeconds(30));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(this.a.memberEvents("b")).endsWith(MemberChange.SUSPECTED, MemberChange.FAILED);
		assertThat(this.witness.heard(Message.Dead.class)).isNotEmpty()
			.allSatisfy((dead) -> assertThat(dead).isEqualTo(new Message.Dead(5, "b", "a")));
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().suspicions(SuspicionOutcome.STARTED))
			.isEqualTo(1);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().suspicions(SuspicionOutcome.EXPIRED))
			.isEqualTo(1);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().suspicions(SuspicionOutcome.OVERTAKEN))
			.isZero();
	}

	@Test
	void aSuspicionWithAHigherIncarnationIsAdopted() {
		this.c.tell(this.a, this.c.suspect("b", 9));
		assertThat(this.a.memberlist().member("b").orElseThrow().incarnation()).isEqualTo(9);
		this.b.tell(this.a, this.b.alive(9));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.SUSPECT);
		this.b.tell(this.a, this.b.alive(10));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
	}

	@Test
	void aRepeatedAccuserNeitherResetsTheTimerNorIsGossiped() {
		this.c.tell(this.a, this.c.suspect("b", 5));
		Duration start = this.cluster.simulation().now();
		drain();
		this.witness.heard.clear();
		for (int second = 0; second < 20; second++) {
			this.cluster.advance(Duration.ofSeconds(1));
			this.c.tell(this.a, this.c.suspect("b", 5));
		}
		assertThat(this.witness.heard(Message.Suspect.class)).isEmpty();
		this.cluster.await("b fails", () -> this.a.statusOf("b") == MemberStatus.FAILED, Duration.ofSeconds(30));
		// four seconds, six times as long without confirmation
		assertThat(this.cluster.simulation().now().minus(start)).isBetween(Duration.ofMillis(23_900),
				Duration.ofMillis(24_100));
	}

	@Test
	void aSuspicionWithALowerIncarnationIsIgnored() {
		this.c.tell(this.a, this.c.suspect("b", 4));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		drain();
		assertThat(this.witness.heard(Message.Suspect.class)).isEmpty();
	}

	@Test
	void aSuspicionOfTheLocalMemberIsRefutedWithAHigherIncarnation() {
		this.c.tell(this.a, this.c.suspect("a", 1));
		assertThat(this.a.memberlist().localMember().incarnation()).isEqualTo(2);
		assertThat(this.a.memberlist().localMember().status()).isEqualTo(MemberStatus.ALIVE);
		assertThat(this.a.memberlist().healthScore()).isEqualTo(1);
		this.c.tell(this.a, this.c.suspect("a", 100));
		assertThat(this.a.memberlist().localMember().incarnation()).isEqualTo(101);
		this.c.tell(this.a, this.c.suspect("a", 50));
		assertThat(this.a.memberlist().localMember().incarnation()).isEqualTo(101);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().count(Counter.REFUTATIONS)).isEqualTo(2);
		drain();
		assertThat(this.witness.heard(Message.Alive.class, (alive) -> alive.node().equals("a"))).isNotEmpty();
		assertThat(this.witness.heard(Message.Suspect.class)).isEmpty();
	}

	@Test
	void theDeathOfAnUnknownNodeIsIgnored() {
		this.c.tell(this.a, this.c.dead("nobody", 1), new Message.Dead(1, "nobody", "nobody"));
		assertThat(this.a.memberlist().member("nobody")).isEmpty();
		drain();
		assertThat(this.witness.heard(Message.Dead.class)).isEmpty();
	}

	@Test
	void aMemberThatAnnouncesItsOwnDeathHasLeft() {
		this.b.tell(this.a, this.b.dead("b", 5));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.LEFT);
		assertThat(this.a.memberEvents("b")).endsWith(MemberChange.LEFT);
		drain();
		assertThat(this.witness.heard(Message.Dead.class)).isNotEmpty()
			.allSatisfy((dead) -> assertThat(dead.from()).isEqualTo("b"));
	}

	@Test
	void aMemberThatHasLeftMayReturnAtAnotherAddressAfterTheReclaimTime() {
		this.b.tell(this.a, this.b.dead("b", 5));
		this.b.acks = false;
		this.cluster.advance(Duration.ofSeconds(6));
		ScriptedPeer returned = new ScriptedPeer(this.cluster, "b");
		returned.tell(this.a, returned.alive(1));
		this.cluster.advance(Duration.ofMillis(500));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		assertThat(this.a.memberlist().member("b").orElseThrow().address()).isEqualTo(returned.address);
		assertThat(this.a.memberEvents("b")).endsWith(MemberChange.LEFT, MemberChange.JOINED);
	}

	@Test
	void theNameOfAMemberThatHasLeftMovesImmediatelyIfTheMemberIsSilent() {
		this.b.tell(this.a, this.b.dead("b", 5));
		this.b.acks = false;
		ScriptedPeer returned = new ScriptedPeer(this.cluster, "b");
		returned.tell(this.a, returned.alive(1));
		this.cluster.advance(Duration.ofMillis(700));
		assertThat(this.a.memberlist().member("b").orElseThrow().address()).isEqualTo(returned.address);
	}

	@Test
	void anAccusationOfTheFormerOwnerOfANameDoesNotHarmTheNewOwner() {
		this.b.tell(this.a, this.b.dead("b", 5));
		this.b.acks = false;
		ScriptedPeer returned = new ScriptedPeer(this.cluster, "b");
		returned.tell(this.a, returned.alive(1));
		this.cluster.advance(Duration.ofMillis(700));
		this.c.tell(this.a, this.c.suspect("b", 5), this.c.dead("b", 5), this.b.dead("b", 5));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		this.c.tell(this.a, this.c.suspect("b", 6));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.SUSPECT);
	}

	@Test
	void anAccusationOfTheNewOwnerOfANameCounts() {
		this.b.tell(this.a, this.b.dead("b", 5));
		this.b.acks = false;
		SimulatedMember moved = this.cluster.start("b");
		this.c.tell(this.a, new Message.Alive(1, "b", moved.address().getAddress().getAddress(),
				moved.address().getPort(), null, this.b.alive(1).vsn()));
		this.cluster.advance(Duration.ofMillis(700));
		long incarnation = moved.memberlist().member("b").orElseThrow().incarnation();
		moved.crash();
		this.c.tell(this.a, this.c.dead("b", incarnation));
		assertThat(this.a.memberlist().member("b").orElseThrow().address()).isEqualTo(moved.address());
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.SUSPECT);
	}

	@Test
	void aNewOwnerThatHasNotSupersededTheFormerOneIsAskedAgainAtItsNextPing() {
		this.b.tell(this.a, this.b.dead("b", 5));
		this.b.acks = false;
		ScriptedPeer moved = new ScriptedPeer(this.cluster, "b");
		this.c.tell(this.a, moved.alive(1));
		this.cluster.advance(Duration.ofSeconds(3));
		Message.Ping ping = new Message.Ping(1, "a", null, 0, "b");

		moved.heard.clear();
		moved.tell(this.a, ping);
		assertThat(moved.heard(Message.Suspect.class)).containsExactly(new Message.Suspect(5, "b", "a"));

		moved.tell(this.a, moved.alive(6));
		this.cluster.advance(Duration.ofSeconds(3));
		moved.heard.clear();
		moved.tell(this.a, ping);
		assertThat(moved.heard(Message.Suspect.class)).isEmpty();
	}

	@Test
	void anotherMembersVerdictIsASuspicionThatCanBeRefuted() {
		this.c.tell(this.a, this.c.dead("b", 5));
		this.c.tell(this.a, this.b.alive(6));
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED, MemberChange.SUSPECTED,
				MemberChange.RECOVERED);
	}

	@Test
	void aRefutationThatIsOlderThanAVerdictDoesNotEndTheSuspicion() {
		this.c.tell(this.a, this.c.suspect("b", 5), this.c.dead("b", 6), this.b.alive(6));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.SUSPECT);
	}

	@Test
	void aMemberWhoseExitAnotherHasConfirmedHasFailed() {
		this.c.tell(this.a, this.c.exited("b", 5));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.FAILED);
		assertThat(this.a.memberEvents("b")).endsWith(MemberChange.FAILED);
		drain();
		assertThat(this.witness.heard(Message.Dead.class)).isNotEmpty()
			.allSatisfy((dead) -> assertThat(dead).isEqualTo(this.c.exited("b", 5)));
	}

	@Test
	void theDeathOfASuspectEndsTheSuspicion() {
		this.c.tell(this.a, this.c.suspect("b", 5), this.c.exited("b", 5));
		this.cluster.advance(Duration.ofSeconds(40));
		assertThat(this.a.memberEvents("b")).endsWith(MemberChange.SUSPECTED, MemberChange.FAILED);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().suspicions(SuspicionOutcome.EXPIRED)).isZero();
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().suspicions(SuspicionOutcome.OVERTAKEN))
			.isEqualTo(1);
	}

	@Test
	void aDeathIsReportedAndGossipedOnlyOnce() {
		this.c.tell(this.a, this.c.exited("b", 5));
		drain();
		this.witness.heard.clear();
		this.c.tell(this.a, this.c.exited("b", 5), this.c.exited("b", 6), this.b.dead("b", 6));
		drain();
		assertThat(this.witness.heard(Message.Dead.class)).isEmpty();
		assertThat(this.a.memberEvents("b").stream().filter((type) -> type == MemberChange.FAILED)).hasSize(1);
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.FAILED);
	}

	@Test
	void aDeathWithALowerIncarnationIsIgnored() {
		this.c.tell(this.a, this.c.dead("b", 4), this.b.dead("b", 4));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		drain();
		assertThat(this.witness.heard(Message.Dead.class)).isEmpty();
	}

	@Test
	void aReplayedAliveMessageDoesNotReviveAFailedMember() {
		this.c.tell(this.a, this.c.exited("b", 5));
		this.c.tell(this.a, this.b.alive(5), this.b.alive(4), this.b.alive(1));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.FAILED);
		assertThat(this.a.memberEvents("b")).endsWith(MemberChange.FAILED);
	}

	@Test
	void aReplayedAliveMessageDoesNotReviveAMemberThatHasLeft() {
		this.b.tell(this.a, this.b.dead("b", 5));
		this.cluster.advance(Duration.ofSeconds(20));
		this.c.tell(this.a, this.b.alive(5), this.b.alive(4), this.b.alive(1));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.LEFT);
	}

	@Test
	void theLocalMemberRefutesItsDeathUnlessItIsLeaving() {
		this.c.tell(this.a, this.c.dead("a", 7));
		assertThat(this.a.memberlist().localMember().status()).isEqualTo(MemberStatus.ALIVE);
		assertThat(this.a.memberlist().localMember().incarnation()).isEqualTo(8);
		assertThat(this.a.memberlist().healthScore()).isEqualTo(1);
		drain();
		assertThat(this.witness.heard(Message.Alive.class, (alive) -> alive.incarnation() == 8)).isNotEmpty();

		this.cluster.await(this.a.memberlist().leave(Duration.ofSeconds(30)));
		this.witness.heard.clear();
		this.c.tell(this.a, this.c.dead("a", 9), this.c.suspect("a", 9),
				ScriptedPeer.alive("a", 11, this.a.address(), new byte[0], ScriptedPeer.VSN));
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.a.memberlist().localMember().status()).isEqualTo(MemberStatus.LEFT);
		assertThat(this.witness.heard(Message.Alive.class)).isEmpty();
	}

	@Test
	void theLocalMemberRefutesAForgedLeave() {
		this.c.tell(this.a, new Message.Dead(1, "a", "a"));
		assertThat(this.a.memberlist().localMember().status()).isEqualTo(MemberStatus.ALIVE);
		assertThat(this.a.memberlist().localMember().incarnation()).isEqualTo(2);
	}

	@Test
	void aMemberThatSuspectsANodeThatHasLeftIsSentTheLeave() {
		this.b.tell(this.a, this.b.dead("b", 5));
		drain();
		this.c.heard.clear();
		this.c.tell(this.a, this.c.suspect("b", 5));
		assertThat(this.c.heard(Message.Dead.class)).containsExactly(this.b.dead("b", 5));
	}

	@Test
	void anExitThatIsConfirmedAfterTheFailureIsGossiped() {
		this.c.tell(this.a, this.c.dead("b", 5));
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.FAILED);
		this.c.tell(this.a, this.c.exited("b", 5));
		drain();
		assertThat(this.witness.heard(Message.Dead.class)).contains(this.c.exited("b", 5));
	}

	private void drain() {
		this.cluster.await("drained",
				() -> InternalMemberlist.of(this.a.memberlist()).metrics().broadcastQueueDepth() == 0,
				Duration.ofMinutes(1));
		this.cluster.advance(Duration.ofMillis(5));
	}

}
