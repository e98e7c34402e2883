package io.membership.gossip.internal.state;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.gossip.Delegates;
import io.membership.gossip.Member;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.WireDrop;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What a member makes of a message that says that a node is alive. */
class AliveTests {

	private final List<String> conflicts = new ArrayList<>();

	private final SimulatedCluster cluster = Memberlists.cluster(2, Memberlists::quiet);

	private final SimulatedMember a = this.cluster.startMemberlist("a", this.cluster.simulation().nextAddress(),
			(config) -> config.withMetadata(new byte[] { 1 }),
			Delegates.none().withConflict((existing, other) -> this.conflicts.add(existing + " / " + other)));

	/** Hears what is gossiped. */
	private final ScriptedPeer witness = ScriptedPeer.joined(this.cluster, "witness", this.a);

	private final ScriptedPeer b = new ScriptedPeer(this.cluster, "b");

	AliveTests() {
		drain();
		this.witness.heard.clear();
	}

	@Test
	void anUnknownNodeIsStoredAndReportedAsJoinedAndGossiped() {
		this.cluster.advance(Duration.ofSeconds(7));
		this.b.tell(this.a, this.b.alive(3, new byte[] { 9 }));
		Member member = this.a.memberlist().member("b").orElseThrow();
		assertThat(member.status()).isEqualTo(MemberStatus.ALIVE);
		assertThat(member.incarnation()).isEqualTo(3);
		assertThat(member.address()).isEqualTo(this.b.address);
		assertThat(member.metadata()).containsExactly(9);
		assertThat(Duration.between(member.since(), wallClock())).isBetween(Duration.ZERO, Duration.ofMillis(5));
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED);
		drain();
		assertThat(this.witness.heard(Message.Alive.class)).isNotEmpty().allSatisfy((alive) -> {
			assertThat(alive.node()).isEqualTo("b");
			assertThat(alive.incarnation()).isEqualTo(3);
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "000502000000", "010002000000", "050102000000" })
	void aNodeWithAnInvalidVersionVectorIsNotAdmitted(String vector) {
		this.b.vsn = HexFormat.of().parseHex(vector);
		this.b.tell(this.a, this.b.alive(1));
		assertThat(this.a.memberlist().member("b")).isEmpty();
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().drops(WireDrop.VERSION_INVALID)).isEqualTo(1);
		assertThat(this.a.memberEvents("b")).isEmpty();
	}

	@Test
	void aKnownNodeKeepsItsStateWhenItsVersionVectorTurnsInvalid() {
		this.b.tell(this.a, this.b.alive(1));
		this.b.vsn = new byte[] { 0, 5, 2, 0, 0, 0 };
		this.b.tell(this.a, this.b.alive(2));
		assertThat(this.a.memberlist().member("b").orElseThrow().incarnation()).isEqualTo(1);
	}

	@Test
	void theSameIncarnationDoesNotClearASuspicionButAHigherOneDoes() {
		this.b.tell(this.a, this.b.alive(1), this.witness.suspect("b", 1), this.b.alive(1));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.SUSPECT);
		this.b.tell(this.a, this.b.alive(2));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED, MemberChange.SUSPECTED,
				MemberChange.RECOVERED);
		// and nothing comes of the suspicion later
		this.cluster.advance(Duration.ofDays(2));
		assertThat(this.a.memberEvents("b")).doesNotContain(MemberChange.FAILED);
	}

	@Test
	void aDuplicateMessageIsNeitherReportedNorGossiped() {
		this.b.tell(this.a, this.b.alive(1));
		drain();
		this.witness.heard.clear();
		this.b.tell(this.a, this.b.alive(1));
		this.b.tell(this.a, this.b.alive(1), this.b.alive(1), this.b.alive(0));
		drain();
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED);
		assertThat(this.witness.heard(Message.Alive.class)).isEmpty();
	}

	@Test
	void newMetadataWithAHigherIncarnationIsAnUpdate() {
		this.b.tell(this.a, this.b.alive(1), this.b.alive(2, new byte[] { 5 }));
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED, MemberChange.UPDATED);
		assertThat(this.a.memberlist().member("b").orElseThrow().metadata()).containsExactly(5);
		this.b.tell(this.a, this.b.alive(3, new byte[] { 5 }));
		assertThat(this.a.memberEvents("b")).hasSize(2);
	}

	@Test
	void aChangedVersionVectorIsAnUpdateToo() {
		this.b.tell(this.a, this.b.alive(1));
		this.b.vsn = new byte[] { 1, 5, 2, 0, 7, 0 };
		this.b.tell(this.a, this.b.alive(2));
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED, MemberChange.UPDATED);
		assertThat(this.a.memberlist().member("b").orElseThrow().versions().delegateMax()).isEqualTo(7);
	}

	@Test
	void aNewRunOfAPresentNodeIsAConfirmedFailureAndAJoin() {
		this.b.tell(this.a, aliveInRun(1, 100), aliveInRun(2, 100), aliveInRun(3, 200));
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED, MemberChange.FAILED,
				MemberChange.JOINED);
		assertThat(this.a.memberEvents()).filteredOn((event) -> event.type() == MemberChange.FAILED)
			.allMatch((event) -> event.member().failureConfirmed());
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		drain();
		assertThat(this.witness.heard(Message.Dead.class)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(longs = { 2, 3 })
	void aNewRunIsNoticedAfterARelayHasDroppedTheRun(long incarnation) {
		this.b.tell(this.a, aliveInRun(1, 100), this.b.alive(2), aliveInRun(incarnation, 200));
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED, MemberChange.FAILED,
				MemberChange.JOINED);
	}

	@Test
	void aRunThatARelayDropsTemporarilyDoesNotCountAsARestart() {
		this.b.tell(this.a, this.b.alive(1), aliveInRun(1, 100), this.b.alive(2), aliveInRun(2, 100), this.b.alive(3),
				aliveInRun(4, 100));
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED);
	}

	@Test
	void aRestartThatWasReportedIsNotReportedAgainWhenItsRunBecomesKnown() {
		this.b.tell(this.a, aliveInRun(1, 100), this.b.dead("b", 1), this.b.alive(2), aliveInRun(2, 200));
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED, MemberChange.LEFT,
				MemberChange.JOINED);
	}

	@Test
	void neitherALateMessageFromAnEarlierRunNorItsRefutationCountsAsARestart() {
		this.b.tell(this.a, aliveInRun(1, 200), aliveInRun(5, 100), aliveInRun(6, 200));
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED);
	}

	private Message.Alive aliveInRun(long incarnation, long run) {
		return new Message.Alive(incarnation, "b", this.b.address.getAddress().getAddress(), this.b.address.getPort(),
				null, this.b.vsn, 0, run);
	}

	@Test
	void anAliveMessageAboutTheLocalMemberWithAnotherPayloadIsSuperseded() {
		Message.Alive forged = ScriptedPeer.alive("a", 40, this.a.address(), new byte[] { 66 }, ScriptedPeer.VSN);
		this.b.tell(this.a, forged);
		assertThat(this.a.memberlist().localMember().incarnation()).isEqualTo(41);
		assertThat(this.a.memberlist().localMember().metadata()).containsExactly(1);
		assertThat(this.a.memberlist().healthScore()).isEqualTo(1);
		drain();
		assertThat(this.witness.heard(Message.Alive.class)).isNotEmpty().allSatisfy((alive) -> {
			assertThat(alive.node()).isEqualTo("a");
			assertThat(alive.incarnation()).isEqualTo(41);
			assertThat(alive.meta()).containsExactly(1);
		});
	}

	@Test
	void anUpdateAfterARefutationHasAnEvenHigherIncarnation() {
		this.b.tell(this.a, this.b.suspect("a", 40));
		this.cluster.await(this.a.memberlist().updateMetadata(new byte[] { 2 }));
		assertThat(this.a.memberlist().localMember().incarnation()).isEqualTo(42);
	}

	@Test
	void anotherAddressForALiveNameIsAConflictAndChangesNothing() {
		this.b.tell(this.a, this.b.alive(1));
		this.b.tell(this.a, claim(9));
		assertThat(this.a.memberlist().member("b").orElseThrow().address()).isEqualTo(this.b.address);
		assertThat(this.a.memberlist().member("b").orElseThrow().incarnation()).isEqualTo(1);
		assertThat(this.conflicts).hasSize(1);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().count(Counter.NAME_CONFLICTS)).isEqualTo(1);
	}

	@Test
	void anotherPortForALiveNameIsAConflictToo() {
		this.b.tell(this.a, this.b.alive(1));
		InetSocketAddress other = new InetSocketAddress(this.b.address.getAddress(), 1234);
		this.b.tell(this.a, ScriptedPeer.alive("b", 9, other, new byte[0], ScriptedPeer.VSN));
		assertThat(this.a.memberlist().member("b").orElseThrow().address()).isEqualTo(this.b.address);
		assertThat(this.conflicts).hasSize(1);
	}

	@Test
	void anotherAddressForADeadNameIsAcceptedAfterTheReclaimTime() {
		this.b.tell(this.a, this.b.alive(7), this.witness.exited("b", 7));
		this.b.acks = false;
		this.cluster.advance(Duration.ofSeconds(4));
		this.b.tell(this.a, claim(1));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.FAILED);
		this.cluster.advance(Duration.ofSeconds(2));
		this.b.tell(this.a, claim(1));
		this.cluster.advance(Duration.ofMillis(500));
		Member member = this.a.memberlist().member("b").orElseThrow();
		assertThat(member.status()).isEqualTo(MemberStatus.ALIVE);
		assertThat(member.address()).isEqualTo(elsewhere());
		assertThat(member.incarnation()).isEqualTo(1);
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED, MemberChange.FAILED,
				MemberChange.JOINED);
	}

	@Test
	void conflictsAreReportedAtALimitedRate() {
		this.b.tell(this.a, this.b.alive(1));
		for (int i = 0; i < 100; i++) {
			this.b.tell(this.a, claim(9));
		}
		assertThat(this.conflicts).hasSize(1);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().count(Counter.NAME_CONFLICTS)).isEqualTo(100);
		this.cluster.advance(Duration.ofSeconds(11));
		this.b.tell(this.a, claim(9));
		assertThat(this.conflicts).hasSize(2);
	}

	@ParameterizedTest
	@ValueSource(strings = { "00000000", "e0000001", "ffffffff", "0a0000", "", "ff020000000000000000000000000001",
			"00000000000000000000000000000000" })
	void aNodeWithAnUnusableAddressIsNotAdmitted(String raw) {
		this.b.tell(this.a, new Message.Alive(1, "b", HexFormat.of().parseHex(raw), 7946, null, ScriptedPeer.VSN));
		assertThat(this.a.memberlist().member("b")).isEmpty();
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().drops(GossipDrop.ADDRESS_NOT_ALLOWED))
			.isEqualTo(1);
	}

	@Test
	void aSuspectIsClearedImmediatelyHoweverLongTheVetoDelegateTakes() {
		List<Member> asked = new ArrayList<>();
		SimulatedMember slow = this.cluster.startMemberlist("slow", this.cluster.simulation().nextAddress(),
				(config) -> config, Delegates.none().withAlive((member) -> {
					asked.add(member);
					return null;
				}));
		this.b.tell(slow, this.b.alive(1));
		assertThat(slow.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		slow.faults().stickBlocking(Duration.ofMinutes(10));
		this.b.tell(slow, this.witness.suspect("b", 1), this.b.alive(2));
		assertThat(slow.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		// but what has changed is asked for
		this.b.tell(slow, this.b.alive(3, new byte[] { 7 }));
		assertThat(slow.memberlist().member("b").orElseThrow().incarnation()).isEqualTo(2);
		this.cluster.advance(Duration.ofMinutes(11));
		assertThat(slow.memberlist().member("b").orElseThrow().incarnation()).isEqualTo(3);
		assertThat(asked).hasSize(2);
	}

	@Test
	void aLeaveThatArrivesWhileTheVetoDelegateRunsIsNotLost() {
		SimulatedMember slow = this.cluster.startMemberlist("slow", this.cluster.simulation().nextAddress(),
				(config) -> config, Delegates.none().withAlive((member) -> null));
		slow.faults().stickBlocking(Duration.ofSeconds(2));
		this.b.tell(slow, this.b.alive(1), this.b.dead("b", 1));
		assertThat(slow.memberlist().member("b")).isEmpty();
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(slow.statusOf("b")).isEqualTo(MemberStatus.LEFT);
		assertThat(slow.memberEvents("b")).containsExactly(MemberChange.JOINED, MemberChange.LEFT);
	}

	@Test
	void aNodeWithAnOversizedVersionVectorIsNotAdmitted() {
		this.b.vsn = Arrays.copyOf(ScriptedPeer.VSN, 1000);
		this.b.tell(this.a, this.b.alive(1));
		assertThat(this.a.memberlist().member("b")).isEmpty();
	}

	@Test
	void aNodeWithoutANameIsNotAdmitted() {
		this.b.tell(this.a, ScriptedPeer.alive("", 1, this.b.address, new byte[0], ScriptedPeer.VSN));
		this.b.tell(this.a, ScriptedPeer.alive("x".repeat(256), 1, this.b.address, new byte[0], ScriptedPeer.VSN));
		assertThat(this.a.memberlist().allMembers()).hasSize(2);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().drops(GossipDrop.NAME_INVALID)).isEqualTo(2);
	}

	@Test
	void theLengthOfANameIsMeasuredInBytes() {
		// 200 characters of three bytes each
		this.b.tell(this.a, ScriptedPeer.alive("\u4e2d".repeat(200), 1, this.b.address, new byte[0], ScriptedPeer.VSN));
		assertThat(this.a.memberlist().allMembers()).hasSize(2);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().drops(GossipDrop.NAME_INVALID)).isEqualTo(1);
	}

	@Test
	void aNodeWithMoreMetadataThanAllowedIsNotAdmitted() {
		this.b.tell(this.a, this.b.alive(1, new byte[513]));
		assertThat(this.a.memberlist().member("b")).isEmpty();
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().drops(GossipDrop.METADATA_TOO_LARGE))
			.isEqualTo(1);
		this.b.tell(this.a, this.b.alive(1, new byte[512]));
		assertThat(this.a.memberlist().member("b")).isPresent();
	}

	@Test
	void aProtocolOneNodeWithoutAPortIsAssumedToUseTheLocalPort() {
		this.b.tell(this.a, new Message.Alive(1, "b", this.b.address.getAddress().getAddress(), 0, null, null));
		assertThat(this.a.memberlist().member("b").orElseThrow().address()).isEqualTo(this.b.address);
	}

	private InetSocketAddress elsewhere() {
		return new InetSocketAddress("10.9.9.9", 7946);
	}

	private Message.Alive claim(long incarnation) {
		return ScriptedPeer.alive("b", incarnation, elsewhere(), new byte[0], ScriptedPeer.VSN);
	}

	private void drain() {
		this.cluster.await("drained",
				() -> InternalMemberlist.of(this.a.memberlist()).metrics().broadcastQueueDepth() == 0,
				Duration.ofMinutes(1));
		this.cluster.advance(Duration.ofMillis(5));
	}

	private Instant wallClock() {
		return Instant.parse("2026-01-01T00:00:00Z").plus(this.cluster.simulation().now());
	}

	@Test
	void aPingFromAnUnknownNodeMakesTheMemberRequestItsState() {
		SimulatedMember a = this.cluster.start("pinged");
		ScriptedPeer peer = new ScriptedPeer(this.cluster, "unknown");
		peer.state = List.of(peer.entry(3, MemberStatus.ALIVE));
		peer.tell(a, new Message.Ping(1, "pinged", peer.address.getAddress().getAddress(), peer.address.getPort(),
				"unknown"));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(a.statusOf("unknown")).isEqualTo(MemberStatus.ALIVE);
	}

}
