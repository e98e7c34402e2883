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
import io.membership.gossip.internal.MemberlistMetrics.Counter;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.WireDrop;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

	@ParameterizedTest
	@CsvSource(textBlock = """
			# status at incarnation 5 with metadata 1, new incarnation and metadata, accepted, events
			ALIVE, 4, 2, false, ''
			ALIVE, 5, 1, false, ''
			ALIVE, 5, 2, false, ''
			ALIVE, 6, 1, true, ''
			ALIVE, 6, 2, true, UPDATED
			SUSPECT, 5, 2, false, ''
			SUSPECT, 6, 1, true, RECOVERED
			SUSPECT, 6, 2, true, RECOVERED UPDATED
			FAILED, 5, 2, false, ''
			FAILED, 6, 2, true, JOINED
			LEFT, 5, 1, false, ''
			LEFT, 6, 1, true, JOINED
			, 1, 2, true, JOINED
			""")
	void onlyAHigherIncarnationIsStoredAndRelayed(@Nullable MemberStatus known, long incarnation, byte metadata,
			boolean accepted, String events) {
		if (known != null) {
			introduceAs(known);
		}
		drain();
		this.a.clearEvents();
		this.witness.heard.clear();
		Instant sent = wallClock();
		this.b.tell(this.a, this.b.alive(incarnation, new byte[] { metadata }));
		drain();
		Member stored = this.a.memberlist().gossipMember("b").orElseThrow();
		assertThat(stored.address()).isEqualTo(this.b.address);
		assertThat(stored.status()).isEqualTo(accepted ? MemberStatus.ALIVE : known);
		assertThat(stored.incarnation()).isEqualTo(accepted ? incarnation : 5);
		assertThat(stored.metadata()).containsExactly(accepted ? metadata : 1);
		assertThat(stored.since().isBefore(sent.minusMillis(1))).isEqualTo(stored.status() == known);
		assertThat(String.join(" ", this.a.memberEvents("b").stream().map(MemberChange::name).toList()))
			.isEqualTo(events);
		assertThat(this.witness.heard(Message.Alive.class).stream().map(Message.Alive::incarnation).distinct().toList())
			.isEqualTo(accepted ? List.of(incarnation) : List.of());
	}

	@ParameterizedTest
	@ValueSource(strings = { "000502000000", "010002000000", "050102000000" })
	void aNodeWithAnInvalidVersionVectorIsNotAdmitted(String vector) {
		this.b.vsn = HexFormat.of().parseHex(vector);
		this.b.tell(this.a, this.b.alive(1));
		assertThat(this.a.memberlist().gossipMember("b")).isEmpty();
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().drops(WireDrop.VERSION_INVALID)).isEqualTo(1);
		assertThat(this.a.memberEvents("b")).isEmpty();
	}

	@Test
	void aKnownNodeKeepsItsStateWhenItsVersionVectorTurnsInvalid() {
		this.b.tell(this.a, this.b.alive(1));
		this.b.vsn = new byte[] { 0, 5, 2, 0, 0, 0 };
		this.b.tell(this.a, this.b.alive(2));
		assertThat(this.a.memberlist().gossipMember("b").orElseThrow().incarnation()).isEqualTo(1);
	}

	@Test
	void aChangedVersionVectorIsAnUpdateToo() {
		this.b.tell(this.a, this.b.alive(1));
		this.b.vsn = new byte[] { 1, 5, 2, 0, 7, 0 };
		this.b.tell(this.a, this.b.alive(2));
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED, MemberChange.UPDATED);
		assertThat(this.a.memberlist().gossipMember("b").orElseThrow().versions().delegateMax()).isEqualTo(7);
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

	@ParameterizedTest
	@CsvSource({ "0, 9, 1", "1, 1, 1", "1, 9, 2", "7, 1, 8", "7, 9, 8" })
	void dataAboutTheLocalMemberIsSupersededUnlessItIsOutdatedOrAnEcho(long incarnation, byte metadata, long expected) {
		this.b.tell(this.a, new Message.Alive(incarnation, "a", this.a.address().getAddress().getAddress(),
				this.a.address().getPort(), new byte[] { metadata }, ScriptedPeer.VSN, 0, this.a.memberlist().runId()));
		drain();
		assertThat(this.a.memberlist().localMember().incarnation()).isEqualTo(expected);
		assertThat(this.a.memberlist().localMember().metadata()).containsExactly(1);
		assertThat(this.a.memberlist().healthScore()).isEqualTo((expected == 1) ? 0 : 1);
		assertThat(this.witness.heard(Message.Alive.class).isEmpty()).isEqualTo(expected == 1);
		assertThat(this.witness.heard(Message.Alive.class)).allSatisfy((alive) -> {
			assertThat(alive.incarnation()).isEqualTo(expected);
			assertThat(alive.meta()).containsExactly(1);
		});
	}

	@Test
	void aMemberThatHasLeftDoesNotRefuteFalseDataAboutItself() {
		this.cluster.await(this.a.memberlist().leave(Duration.ofSeconds(5)));
		long incarnation = this.a.memberlist().localMember().incarnation();
		this.b.tell(this.a, new Message.Alive(7, "a", this.a.address().getAddress().getAddress(),
				this.a.address().getPort(), new byte[] { 9 }, ScriptedPeer.VSN, 0, this.a.memberlist().runId()));
		drain();
		assertThat(this.a.statusOf("a")).isEqualTo(MemberStatus.LEFT);
		assertThat(this.a.memberlist().localMember().incarnation()).isEqualTo(incarnation);
		assertThat(this.a.memberlist().healthScore()).isZero();
		assertThat(this.witness.heard(Message.Alive.class)).isEmpty();
	}

	@Test
	void anUpdateAfterARefutationHasAnEvenHigherIncarnation() {
		this.b.tell(this.a, this.b.suspect("a", 40));
		this.cluster.await(this.a.memberlist().updateMetadata(new byte[] { 2 }));
		assertThat(this.a.memberlist().localMember().incarnation()).isEqualTo(42);
	}

	@ParameterizedTest
	@CsvSource({ "LEFT, 0, true", "FAILED, 5100, true", "FAILED, 4900, false", "SUSPECT, 5100, false",
			"ALIVE, 5100, false" })
	void aClaimMovesAFreeNameAndIsOtherwiseAConflict(MemberStatus holder, long millis, boolean moves) {
		introduceAs(holder);
		this.b.acks = holder.isPresent();
		this.cluster.advance(Duration.ofMillis(millis));
		this.witness.tell(this.a, claim(9));
		this.cluster.advance(Duration.ofMillis(600));
		assertThat(this.a.memberlist().gossipMember("b").orElseThrow().address())
			.isEqualTo(moves ? elsewhere() : this.b.address);
		assertThat(this.a.statusOf("b")).isEqualTo(moves ? MemberStatus.ALIVE : holder);
		assertThat(this.conflicts).hasSize(moves ? 0 : 1);
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().count(Counter.NAME_CONFLICTS))
			.isEqualTo(moves ? 0 : 1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "LEFT", "FAILED" })
	void aFreeNameJoinsAtAnotherAddressWithALowerIncarnation(MemberStatus holder) {
		introduceAs(holder);
		this.b.acks = false;
		this.cluster.advance(Duration.ofMillis(5100));
		this.a.clearEvents();
		this.witness.tell(this.a, claim(2));
		this.cluster.advance(Duration.ofMillis(600));
		assertThat(this.a.memberlist().gossipMember("b").orElseThrow())
			.extracting(Member::address, Member::status, Member::incarnation)
			.containsExactly(elsewhere(), MemberStatus.ALIVE, 2L);
		assertThat(this.a.memberEvents("b")).containsExactly(MemberChange.JOINED);
	}

	private void introduceAs(MemberStatus status) {
		this.b.tell(this.a, this.b.alive(5, new byte[] { 1 }));
		switch (status) {
			case SUSPECT -> this.b.tell(this.a, this.witness.suspect("b", 5));
			case FAILED -> this.b.tell(this.a, this.witness.exited("b", 5));
			case LEFT -> this.b.tell(this.a, this.b.dead("b", 5));
			default -> assertThat(status).isEqualTo(MemberStatus.ALIVE);
		}
	}

	@Test
	void anotherPortForALiveNameIsAConflictToo() {
		this.b.tell(this.a, this.b.alive(1));
		InetSocketAddress other = new InetSocketAddress(this.b.address.getAddress(), 1234);
		this.b.tell(this.a, ScriptedPeer.alive("b", 9, other, new byte[0], ScriptedPeer.VSN));
		assertThat(this.a.memberlist().gossipMember("b").orElseThrow().address()).isEqualTo(this.b.address);
		assertThat(this.conflicts).hasSize(1);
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
		assertThat(this.a.memberlist().gossipMember("b")).isEmpty();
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
		assertThat(slow.memberlist().gossipMember("b").orElseThrow().incarnation()).isEqualTo(2);
		this.cluster.advance(Duration.ofMinutes(11));
		assertThat(slow.memberlist().gossipMember("b").orElseThrow().incarnation()).isEqualTo(3);
		assertThat(asked).hasSize(2);
	}

	@Test
	void aLeaveThatArrivesWhileTheVetoDelegateRunsIsNotLost() {
		SimulatedMember slow = this.cluster.startMemberlist("slow", this.cluster.simulation().nextAddress(),
				(config) -> config, Delegates.none().withAlive((member) -> null));
		slow.faults().stickBlocking(Duration.ofSeconds(2));
		this.b.tell(slow, this.b.alive(1), this.b.dead("b", 1));
		assertThat(slow.memberlist().gossipMember("b")).isEmpty();
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(slow.statusOf("b")).isEqualTo(MemberStatus.LEFT);
		assertThat(slow.memberEvents("b")).containsExactly(MemberChange.JOINED, MemberChange.LEFT);
	}

	@Test
	void aNodeWithAnOversizedVersionVectorIsNotAdmitted() {
		this.b.vsn = Arrays.copyOf(ScriptedPeer.VSN, 1000);
		this.b.tell(this.a, this.b.alive(1));
		assertThat(this.a.memberlist().gossipMember("b")).isEmpty();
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
		assertThat(this.a.memberlist().gossipMember("b")).isEmpty();
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().drops(GossipDrop.METADATA_TOO_LARGE))
			.isEqualTo(1);
		this.b.tell(this.a, this.b.alive(1, new byte[512]));
		assertThat(this.a.memberlist().gossipMember("b")).isPresent();
	}

	@Test
	void aProtocolOneNodeWithoutAPortIsAssumedToUseTheLocalPort() {
		this.b.tell(this.a, new Message.Alive(1, "b", this.b.address.getAddress().getAddress(), 0, null, null));
		assertThat(this.a.memberlist().gossipMember("b").orElseThrow().address()).isEqualTo(this.b.address);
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
