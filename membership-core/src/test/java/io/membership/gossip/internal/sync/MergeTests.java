package io.membership.gossip.internal.sync;

import java.time.Duration;
import java.util.List;

import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.rules.VersionRules;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StatusCodes;
import io.membership.internal.wire.WireDrop;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What a member makes of the state that another one sends in a push/pull. */
class MergeTests {

	private final SimulatedCluster cluster = Memberlists.cluster(4, Memberlists::quiet);

	private final SimulatedMember a = this.cluster.start("a");

	private final ScriptedPeer witness = ScriptedPeer.joined(this.cluster, "witness", this.a);

	private final ScriptedPeer b = new ScriptedPeer(this.cluster, "b");

	/**
	 * The local state of a node in incarnation 5, what the remote side says of it in
	 * which incarnation, and the result.
	 */
	@ParameterizedTest
	@CsvSource({ "none, ALIVE 5, ALIVE 5", "none, SUSPECT 5, none", "none, FAILED 5, none", "none, LEFT 5, none",

			"ALIVE, ALIVE 4, ALIVE 5", "ALIVE, ALIVE 5, ALIVE 5", "ALIVE, ALIVE 6, ALIVE 6",
			"ALIVE, SUSPECT 4, ALIVE 5", "ALIVE, SUSPECT 5, SUSPECT 5", "ALIVE, SUSPECT 6, SUSPECT 6",
			"ALIVE, FAILED 4, ALIVE 5", "ALIVE, FAILED 5, SUSPECT 5", "ALIVE, FAILED 6, SUSPECT 6",
			"ALIVE, LEFT 4, ALIVE 5", "ALIVE, LEFT 5, LEFT 5", "ALIVE, LEFT 6, LEFT 6",

			"SUSPECT, ALIVE 5, SUSPECT 5", "SUSPECT, ALIVE 6, ALIVE 6", "SUSPECT, SUSPECT 6, SUSPECT 5",
			"SUSPECT, FAILED 5, SUSPECT 5", "SUSPECT, LEFT 4, SUSPECT 5", "SUSPECT, LEFT 5, LEFT 5",

			"FAILED, ALIVE 5, FAILED 5", "FAILED, ALIVE 6, ALIVE 6", "FAILED, SUSPECT 6, FAILED 5",
			"FAILED, FAILED 6, FAILED 5", "FAILED, LEFT 6, FAILED 5",

			"LEFT, ALIVE 5, LEFT 5", "LEFT, ALIVE 6, ALIVE 6", "LEFT, SUSPECT 6, LEFT 5", "LEFT, FAILED 6, LEFT 5",
			"LEFT, LEFT 6, LEFT 5" })
	void theStateOfANodeAfterAMergeDependsOnBothSides(String local, String remote, String result) {
		switch (local) {
			case "ALIVE" -> this.b.tell(this.a, this.b.alive(5));
			case "SUSPECT" -> this.b.tell(this.a, this.b.alive(5), this.witness.suspect("b", 5));
			case "FAILED" -> this.b.tell(this.a, this.b.alive(5), this.witness.exited("b", 5));
			case "LEFT" -> this.b.tell(this.a, this.b.alive(5), this.b.dead("b", 5));
			default -> assertThat(local).isEqualTo("none");
		}
		String[] said = remote.split(" ");
		this.witness.exchange(this.a, false, this.b.entry(Long.parseLong(said[1]), MemberStatus.valueOf(said[0])));
		assertThat(this.a.memberlist()
			.gossipMember("b")
			.map((member) -> member.status() + " " + member.incarnation())
			.orElse("none")).isEqualTo(result);
	}

	@Test
	void aNodeThatIsDeadOnTheOtherSideIsSuspectedByTheLocalMember() {
		this.b.tell(this.a, this.b.alive(5));
		this.witness.heard.clear();
		this.witness.exchange(this.a, false, this.b.entry(5, MemberStatus.FAILED));
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.witness.heard(Message.Suspect.class)).isNotEmpty()
			.allSatisfy((suspect) -> assertThat(suspect).isEqualTo(new Message.Suspect(5, "b", "a")));
	}

	@Test
	void theReplyIncludesDepartedNodesWithTheirState() {
		ScriptedPeer gone = ScriptedPeer.joined(this.cluster, "gone", this.a);
		ScriptedPeer left = ScriptedPeer.joined(this.cluster, "left", this.a);
		ScriptedPeer suspect = ScriptedPeer.joined(this.cluster, "suspect", this.a);
		this.witness.tell(this.a, this.witness.exited("gone", 1), left.dead("left", 1),
				this.witness.suspect("suspect", 1));
		Message.PushPull answer = this.witness.exchange(this.a, false);
		assertThat(answer.nodes())
			.extracting((node) -> node.name() + " " + StatusCodes.fromMemberlistCode(node.state()))
			.containsExactlyInAnyOrder("a ALIVE", "witness ALIVE", "gone FAILED", "left LEFT", "suspect SUSPECT");
		assertThat(answer.join()).isFalse();
		assertThat(this.witness.exchange(this.a, true).join()).isTrue();
		assertThat(gone.address).isNotEqualTo(suspect.address);
	}

	@Test
	void aNodeWithAVersionThatAnyMemberDoesNotSupportIsNotMerged() {
		this.b.vsn = new byte[] { 3, 5, 3, 0, 0, 0 };
		this.witness.exchange(this.a, false, this.b.entry(1, MemberStatus.ALIVE));
		// a speaks 2
		assertThat(this.a.memberlist().gossipMember("b")).isEmpty();
		assertThat(InternalMemberlist.of(this.a.memberlist()).metrics().drops(WireDrop.VERSION_INVALID)).isEqualTo(1);
	}

	@Test
	void anIncompatibleDelegateVersionIsNotMergedEither() {
		this.b.vsn = new byte[] { 1, 5, 2, 4, 6, 5 };
		this.witness.exchange(this.a, true, this.b.entry(1, MemberStatus.ALIVE));
		assertThat(this.a.memberlist().gossipMember("b")).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "%s000", "152%s" })
	void nodesAreCompatibleExactlyIfBothSpeakWithinTheOverlapOfTheirRanges(String layer) {
		ProtocolVersions own = versions(layer.formatted("243"));
		for (int min = 1; min <= 5; min++) {
			for (int max = 1; max <= 5; max++) {
				for (int spoken = 1; spoken <= 5; spoken++) {
					String other = layer.formatted(100 * min + 10 * max + spoken);
					boolean compatible = Math.max(min, 2) <= Math.min(spoken, 3)
							&& Math.max(spoken, 3) <= Math.min(max, 4);
					assertThat(VersionRules.findIncompatibility(vsn(other), own) == null).as(other)
						.isEqualTo(compatible);
				}
			}
		}
	}

	@Test
	void anExchangeFailsOnlyIfNoNodeOnTheOtherSideIsCompatible() {
		Message.NodeState good = node("good", "152000");
		Message.NodeState bad = node("bad", "159000");
		ProtocolVersions own = versions("152000");
		assertThat(VersionRules.findClusterIncompatibility(List.of(bad, good), "self", own)).isNull();
		assertThat(VersionRules.findClusterIncompatibility(List.of(), "self", own)).isNull();
		assertThat(VersionRules.findClusterIncompatibility(List.of(node("self", "152000"), bad), "self", own))
			.isEqualTo("cannot work with 'bad': protocol version 9 is not one of the supported versions, 1 to 5");
	}

	/** The vector says that the node speaks version 9 and understands 1 to 5. */
	@ParameterizedTest
	@ValueSource(strings = { "159000", "155009", "555000", "111000", "015000" })
	void aNodeWithInvalidOrIncompatibleVersionsDoesNotPreventAJoin(String vsn) {
		SimulatedCluster many = Memberlists.cluster(123);
		List<SimulatedMember> members = many.form(5);
		ScriptedPeer evil = new ScriptedPeer(many, "evil");
		evil.tell(members.get(2), ScriptedPeer.alive("evil", 1, evil.address, new byte[0], vsn(vsn)));
		many.advance(Duration.ofSeconds(5));
		SimulatedMember late = many.start("late");
		many.await(late.join(members.get(2)));
		many.await("the newcomer knows all", () -> Memberlists.unsuspected(late).size() == 6, Duration.ofSeconds(20));
		assertThat(members).allMatch((member) -> member.memberlist().gossipMember("evil").isEmpty());
	}

	@Test
	void anApplicationWithAnotherVersionLearnsWhyItCannotJoinAndDoesNotBlockOthers() {
		SimulatedCluster many = Memberlists.cluster(124);
		List<SimulatedMember> members = many.form(3);
		SimulatedMember odd = many.startMemberlist("odd", (config) -> config
			.withVersions((versions) -> versions.withDelegateMin(5).withDelegateMax(5).withDelegateCurrent(5)));
		JoinResult refused = many.await(odd.join(members.get(0)));
		assertThat(refused.reached()).isZero();
		assertThat(refused.failures().toString()).contains("delegate protocol version 0, but this member needs 5 to 5");
		SimulatedMember late = many.start("late");
		many.await(late.join(members.get(1)));
		many.await("the newcomer knows all", () -> Memberlists.unsuspected(late).size() == 4, Duration.ofSeconds(20));
		assertThat(Memberlists.unsuspected(odd)).containsExactly("odd");
	}

	@Test
	void oneBadRecordDoesNotKeepTheOthersOut() {
		Message.NodeState noVersions = node("bad", null, MemberStatus.ALIVE);
		Message.NodeState tooNew = node("tombstone", new byte[] { 9, 9, 9, 9, 9, 9 }, MemberStatus.FAILED);
		Message.NodeState short1 = node("short", new byte[] { 1 }, MemberStatus.ALIVE);
		Message.NodeState insane = node("insane", new byte[] { 5, 1, 9, 0, 0, 0 }, MemberStatus.ALIVE);
		this.witness.exchange(this.a, true, noVersions, tooNew, short1, insane, this.b.entry(1, MemberStatus.ALIVE));
		assertThat(this.a.statusOf("b")).isEqualTo(MemberStatus.ALIVE);
		assertThat(this.a.memberlist().gossipMember("insane")).isEmpty();
		assertThat(this.a.memberlist().gossipMember("tombstone")).isEmpty();
	}

	private static Message.NodeState node(String name, String digits) {
		return node(name, vsn(digits), MemberStatus.ALIVE);
	}

	private static byte[] vsn(String digits) {
		byte[] vsn = new byte[6];
		for (int i = 0; i < 6; i++) {
			vsn[i] = (byte) (digits.charAt(i) - '0');
		}
		return vsn;
	}

	private static ProtocolVersions versions(String digits) {
		return VersionRules.ofWire(vsn(digits));
	}

	private static Message.NodeState node(String name, byte @Nullable [] vsn, MemberStatus status) {
		return new Message.NodeState(name, new byte[] { 10, 1, 1, (byte) name.hashCode() }, 7946, null, 1,
				StatusCodes.toMemberlistCode(status), vsn);
	}

}
