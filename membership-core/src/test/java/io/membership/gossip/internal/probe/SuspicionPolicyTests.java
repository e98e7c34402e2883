package io.membership.gossip.internal.probe;

import java.time.Duration;
import java.util.List;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.gossip.internal.MemberlistMetrics.SuspicionOutcome;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Verifies;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

	@ParameterizedTest
	@CsvSource(textBlock = """
			# earlier report at incarnation 5, report, its incarnation, status, event, relayed as
			none, suspect, 4, ALIVE, ,
			none, suspect, 5, SUSPECT, SUSPECTED, suspect
			none, verdict, 4, ALIVE, ,
			none, verdict, 5, SUSPECT, SUSPECTED, suspect
			none, exit, 4, ALIVE, ,
			none, exit, 5, FAILED, FAILED, exit
			none, exit, 6, FAILED, FAILED, exit
			none, leave, 4, ALIVE, ,
			none, leave, 5, LEFT, LEFT, leave
			suspect, suspect, 5, SUSPECT, ,
			suspect, exit, 4, SUSPECT, ,
			suspect, exit, 5, FAILED, FAILED, exit
			suspect, leave, 6, LEFT, LEFT, leave
			exit, suspect, 6, FAILED, ,
			exit, verdict, 6, FAILED, ,
			exit, exit, 5, FAILED, ,
			exit, leave, 6, FAILED, ,
			leave, suspect, 6, LEFT, ,
			leave, verdict, 6, LEFT, ,
			leave, exit, 6, LEFT, ,
			leave, leave, 5, LEFT, ,
			""")
	void aReportIsPublishedAndRelayedExactlyIfItChangesTheStatus(String earlier, String kind, long incarnation,
			MemberStatus status, @Nullable MemberChange event, @Nullable String relayed) {
		if (!earlier.equals("none")) {
			this.c.tell(this.a, report(earlier, "b", 5));
		}
		drain();
		this.a.clearEvents();
		this.witness.heard.clear();
		this.c.tell(this.a, report(kind, "b", incarnation));
		drain();
		assertThat(this.a.statusOf("b")).isEqualTo(status);
		assertThat(this.a.memberEvents("b")).isEqualTo((event != null) ? List.of(event) : List.of());
		assertThat(relayedReports())
			.isEqualTo((relayed != null) ? List.of(report(relayed, "b", incarnation)) : List.of());
	}

	@ParameterizedTest
	@ValueSource(strings = { "suspect", "verdict", "exit", "leave" })
	void onlyACurrentReportAboutAnActiveLocalMemberIsRefuted(String kind) {
		this.c.tell(this.a, report(kind, "nobody", 20), report(kind, "a", 0), report(kind, "a", 20));
		assertThat(this.a.memberlist().healthScore()).isOne();
		drain();
		assertThat(this.witness.heard(Message.Alive.class))
			.extracting((alive) -> alive.node() + " " + alive.incarnation())
			.containsOnly("a 21");
		assertThat(relayedReports()).isEmpty();
		assertThat(this.a.statusOf("nobody")).isNull();
		assertThat(this.a.statusOf("a")).isEqualTo(MemberStatus.ALIVE);
		this.cluster.await(this.a.memberlist().leave(Duration.ofSeconds(5)));
		this.c.tell(this.a, report(kind, "a", 30));
		assertThat(this.a.statusOf("a")).isEqualTo(MemberStatus.LEFT);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().count(Counter.REFUTATIONS)).isOne();
	}

	@Test
	void aSuspicionWithAHigherIncarnationIsAdopted() {
		this.c.tell(this.a, this.c.suspect("b", 9));
		assertThat(this.a.memberlist().gossipMember("b").orElseThrow().incarnation()).isEqualTo(9);
		this.b.tell(this.a, this.b.alive(9));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.SUSPECT);
		this.b.tell(this.a, this.b.alive(10));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
	}

	@ParameterizedTest
	@CsvSource({ "c, 24", "witness, 4" })
	void onlyANewAccuserMovesTheDeadlineOfOurOwnVerdict(String accuser, int seconds) {
		this.c.tell(this.a, this.c.suspect("b", 5));
		this.cluster.advance(Duration.ofSeconds(1));
		this.c.tell(this.a, new Message.Suspect(5, "b", accuser));
		Duration start = this.cluster.now().minusSeconds(1);
		if (accuser.equals("witness")) {
			this.c.tell(this.a, new Message.Suspect(5, "b", "third"));
		}
		this.cluster.await("b fails", () -> this.a.statusOf("b") == MemberStatus.FAILED, Duration.ofSeconds(60));
		assertThat(this.cluster.now().minus(start)).isCloseTo(Duration.ofSeconds(seconds), Duration.ofMillis(700));
		drain();
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED, MemberChange.SUSPECTED,
				MemberChange.FAILED);
		assertThat(this.witness.heard(Message.Dead.class)).containsOnly(new Message.Dead(5, "b", "a"));
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().suspicions(SuspicionOutcome.STARTED)).isOne();
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().suspicions(SuspicionOutcome.EXPIRED)).isOne();
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().suspicions(SuspicionOutcome.OVERTAKEN))
			.isZero();
	}

	@Test
	void aRefutedSuspicionNeverExpires() {
		this.c.tell(this.a, this.c.suspect("b", 5), this.b.alive(6));
		this.cluster.advance(Duration.ofSeconds(40));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().suspicions(SuspicionOutcome.REFUTED)).isOne();
	}

	private Message report(String kind, String node, long incarnation) {
		return switch (kind) {
			case "suspect" -> this.c.suspect(node, incarnation);
			case "verdict" -> this.c.dead(node, incarnation);
			case "exit" -> this.c.exited(node, incarnation);
			case "leave" -> new Message.Dead(incarnation, node, node);
			default -> throw new IllegalArgumentException(kind);
		};
	}

	private List<Message> relayedReports() {
		return this.witness.heard.stream()
			.map(ScriptedPeer.Heard::message)
			.filter((message) -> message instanceof Message.Suspect || message instanceof Message.Dead)
			.distinct()
			.toList();
	}

	@Test
	void theNameOfAMemberThatHasLeftMovesImmediatelyIfTheMemberIsSilent() {
		this.b.tell(this.a, this.b.dead("b", 5));
		this.b.acks = false;
		ScriptedPeer returned = new ScriptedPeer(this.cluster, "b");
		returned.tell(this.a, returned.alive(1));
		this.cluster.advance(Duration.ofMillis(700));
		assertThat(this.a.memberlist().gossipMember("b").orElseThrow().address()).isEqualTo(returned.address);
	}

	@Test
	void anAccusationOfTheFormerHolderOfANameDoesNotHarmTheNewHolder() {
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
	void anAccusationOfTheNewHolderOfANameCounts() {
		this.b.tell(this.a, this.b.dead("b", 5));
		this.b.acks = false;
		SimulatedMember moved = this.cluster.start("b");
		this.c.tell(this.a, new Message.Alive(1, "b", moved.address().getAddress().getAddress(),
				moved.address().getPort(), null, this.b.alive(1).vsn()));
		this.cluster.advance(Duration.ofMillis(700));
		long incarnation = moved.memberlist().gossipMember("b").orElseThrow().incarnation();
		moved.crash();
		this.c.tell(this.a, this.c.dead("b", incarnation));
		assertThat(this.a.memberlist().gossipMember("b").orElseThrow().address()).isEqualTo(moved.address());
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.SUSPECT);
	}

	@Test
	void aNewHolderThatHasNotSupersededTheFormerOneIsAskedAgainAtItsNextPing() {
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
	@Verifies("members-partition")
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
	void theDeathOfASuspectEndsTheSuspicion() {
		this.c.tell(this.a, this.c.suspect("b", 5), this.c.exited("b", 5));
		this.cluster.advance(Duration.ofSeconds(40));
		assertThat(this.a.memberEvents("b")).endsWith(MemberChange.SUSPECTED, MemberChange.FAILED);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().suspicions(SuspicionOutcome.EXPIRED)).isZero();
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().suspicions(SuspicionOutcome.OVERTAKEN))
			.isEqualTo(1);
	}

	@Test
	void aReplayedAliveMessageDoesNotReviveAMemberThatHasLeft() {
		this.b.tell(this.a, this.b.dead("b", 5));
		this.cluster.advance(Duration.ofSeconds(20));
		this.c.tell(this.a, this.b.alive(5), this.b.alive(4), this.b.alive(1));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.LEFT);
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
