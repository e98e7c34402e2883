package io.membership.gossip.internal.context;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import io.membership.gossip.CidrBlock;
import io.membership.gossip.JoinResult;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.TrafficTests;
import io.membership.gossip.internal.advice.RefusalAdvice;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.gossip.internal.state.Transitions;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.wire.WireDrop;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.PrivateFields;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/** Two members that do not understand each other both say why. */
class RefusalTests {

	private static final UnaryOperator<MemberlistConfig> KEY_1 = key(1);

	private static final UnaryOperator<MemberlistConfig> KEY_2 = key(2);

	private static final UnaryOperator<MemberlistConfig> PLAIN = UnaryOperator.identity();

	private static final String SERF_AGENT_HINT = " It may also be a Serf agent, which cannot have a cluster name.";

	private final SimulatedCluster cluster = Memberlists.cluster(9, Memberlists::quiet);

	private final RecordedLog log = new RecordedLog(Refusals.class.getName());

	@AfterEach
	void stop() {
		this.log.close();
	}

	static Stream<Arguments> mistakes() {
		return Stream.of(arguments(KEY_1, KEY_2,
				"10.0.0.2 uses another encryption key. Compare membership.encryption.keys of both members. If either has a membership.encryption.keyring-file, that file overrides them.",
				"membership.encryption.keys"),
				arguments(KEY_1, PLAIN,
						"10.0.0.2 sends plaintext, but this member requires encryption. "
								+ "Set membership.encryption.keys of both members to the same keys.",
						"membership.encryption.keys"),
				arguments(PLAIN, KEY_1,
						"10.0.0.2 encrypts, but this member has no key. "
								+ "Set membership.encryption.keys of both members to the same keys.",
						"membership.encryption.keys"),
				arguments(label("red"), label("blue"),
						"10.0.0.2 belongs to a cluster of another name. Compare membership.cluster-name of both members."
								+ SERF_AGENT_HINT,
						"membership.cluster-name"),
				arguments(label("red"), PLAIN,
						"10.0.0.2 belongs to a cluster of another name. Compare membership.cluster-name of both members."
								+ SERF_AGENT_HINT,
						"membership.cluster-name"));
	}

	@ParameterizedTest
	@MethodSource("mistakes")
	void bothSidesOfAJoinNameThePropertyThatDiffers(UnaryOperator<MemberlistConfig> first,
			UnaryOperator<MemberlistConfig> second, String warning, String property) {
		SimulatedMember refusing = this.cluster.startMemberlist("refusing", first);
		SimulatedMember joining = this.cluster.startMemberlist("joining", second);
		JoinResult result = this.cluster.await(joining.join(refusing));
		assertThat(this.log.messagesAt(Level.WARN)).containsExactly(warning);
		assertThat(result.reached()).isZero();
		assertThat(result.failures().get("10.0.0.1:7946")).startsWith("10.0.0.1:7946 ").contains(property);
	}

	@Test
	void aWrongKeyMentionsSerfAgentsWithoutAdviceToStopTheCluster() {
		assertThat(RefusalAdvice.of(new FrameRefusedException(WireDrop.DECRYPTION_FAILED, "no key fits"), "peer",
				MemberlistConfig.lan("a").withLabel("red")))
			.asString()
			.contains("membership.encryption.keys", "Serf agent")
			.doesNotContain("stop all members");
	}

	@Test
	void onlyAMemberWithAClusterNameSuspectsASerfAgent() {
		IOException failure = new EOFException();
		MemberlistConfig unnamed = MemberlistConfig.lan("a");
		assertThat(RefusalAdvice.of(failure, "agent", unnamed.withLabel("red"))).asString().endsWith(SERF_AGENT_HINT);
		assertThat(RefusalAdvice.of(failure, "agent", unnamed)).asString().doesNotContain(SERF_AGENT_HINT);
	}

	@Test
	void aPeerThatNamesItsApplicationIsNotTakenForASerfAgent() {
		assertThat(RefusalAdvice.of(new FrameRefusedException(WireDrop.DECRYPTION_FAILED, "no key fits", 42), "peer",
				MemberlistConfig.lan("a").withLabel("red")))
			.asString()
			.contains("membership.encryption.keys")
			.doesNotContain("Serf");
	}

	@Test
	void aPacketFromAnotherClusterIsLoggedWithThePortOfItsSender() {
		SimulatedMember a = this.cluster.startMemberlist("a", label("red"));
		ScriptedPeer blue = new ScriptedPeer(this.cluster, "blue", this.cluster.simulation().nextAddress(), "blue");
		blue.tell(a, blue.alive(1));
		assertThat(this.log.messagesAt(Level.WARN)).singleElement()
			.asString()
			.startsWith("10.0.0.2:7946 belongs to a cluster of another name.");
	}

	@Test
	void incompatibleVersionsAreReportedWithTheNodeThatUsesThem() {
		SimulatedMember serf = this.cluster.startMemberlist("serf", (config) -> config
			.withVersions((versions) -> versions.withDelegateMin(2).withDelegateMax(5).withDelegateCurrent(5)));
		SimulatedMember plain = this.cluster.start("plain");
		JoinResult result = this.cluster.await(plain.join(serf));
		assertThat(result.failures().values()).singleElement().asString().contains("membership.protocol");
		assertThat(this.log.messagesAt(Level.WARN)).singleElement()
			.asString()
			.startsWith("10.0.0.2 speaks another version of the protocol.")
			.contains("membership.protocol")
			.contains("'plain'");
	}

	@Test
	void aMemberOutsideTheAllowedNetworksIsReported() {
		SimulatedMember a = this.cluster.startMemberlist("a", (config) -> config
			.withTransport((transport) -> transport.withCidrsAllowed(List.of(CidrBlock.parse("10.0.0.1/32")))));
		ScriptedPeer b = new ScriptedPeer(this.cluster, "b\nb");
		b.tell(a, b.alive(1));
		assertThat(this.log.messagesAt(Level.WARN))
			.containsExactly("b\\nb (10.0.0.2:7946) has an address outside of the allowed networks. "
					+ "Add its network to membership.transport.cidrs-allowed.");
	}

	@Test
	void aMemberOverTheMemberLimitIsReported() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withMembers((members) -> members.withMax(2)));
		ScriptedPeer.joined(this.cluster, "b", a);
		ScriptedPeer.joined(this.cluster, "c", a);
		assertThat(this.log.messagesAt(Level.WARN)).singleElement()
			.asString()
			.startsWith("b (10.0.0.2:7946) does not fit")
			.contains("membership.members.max");
	}

	@Test
	void thePeerWithTooManyConnectionsIsReported() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withTransport((transport) -> transport.withMaxInboundStreams(1)));
		((DefaultMemberlist) a.memberlist()).core().parts().inbound.onDropped(TransportDrop.STREAM_LIMIT,
				new InetSocketAddress("10.0.0.9", 40000));
		assertThat(this.log.messagesAt(Level.WARN)).singleElement()
			.asString()
			.startsWith("10.0.0.9 opens more connections")
			.contains("membership.transport.max-inbound-streams");
	}

	@Test
	void aMemberOfTheOtherAddressFamilyIsReported() {
		try (RecordedLog changes = new RecordedLog(Transitions.class.getName())) {
			SimulatedMember a = this.cluster.start("a");
			ScriptedPeer b = new ScriptedPeer(this.cluster, "b");
			b.tell(a, ScriptedPeer.alive("six", 1, new InetSocketAddress("fd00::6", 7946), new byte[0],
					ScriptedPeer.VSN));
			assertThat(changes.messagesAt(Level.WARN)).singleElement()
				.asString()
				.startsWith("Member six ([fd00:0:0:0:0:0:0:6]:7946) has an IPv6 address")
				.contains("membership.bind-address");
		}
	}

	@Test
	void theSamePeerCausesOnlyOneWarningEveryTenMinutes() {
		SimulatedMember a = this.cluster.startMemberlist("a", label("red"));
		ScriptedPeer blue = new ScriptedPeer(this.cluster, "blue", this.cluster.simulation().nextAddress(), "blue");
		for (int minute = 0; minute < 15; minute++) {
			blue.tell(a, blue.alive(1));
			this.cluster.advance(Duration.ofMinutes(1));
		}
		assertThat(this.log.messagesAt(Level.WARN)).hasSize(2);
	}

	@Test
	void aPeerThatIsRefusedByPacketAndByStreamCausesOneWarning() {
		SimulatedMember a = this.cluster.startMemberlist("a", KEY_1);
		Refusals refusals = ((DefaultMemberlist) a.memberlist()).core().parts().context.refusals();
		for (String peer : List.of("10.0.0.7:7946", "10.0.0.7", "10.0.0.7:7946", "10.0.0.8", "10.0.0.8:7946",
				"fd00:0:0:0:0:0:0:9", "[fd00:0:0:0:0:0:0:9]:7946", "10.0.0.7:7947")) {
			refusals.recordDrop(WireDrop.DECRYPTION_FAILED, peer);
			this.cluster.advance(Refusals.LOG_INTERVAL);
		}
		assertThat(this.log.messagesAt(Level.WARN)).extracting((line) -> line.substring(0, line.indexOf(' ')))
			.as("and another member of the same host again")
			.containsExactly("10.0.0.7:7946", "10.0.0.8", "fd00:0:0:0:0:0:0:9", "10.0.0.7:7947");
	}

	@Test
	void forgedSendersFillNeitherTheLogNorTheMemory() {
		SimulatedMember a = this.cluster.startMemberlist("a", label("red"));
		Refusals refusals = ((DefaultMemberlist) a.memberlist()).core().parts().context.refusals();
		for (int i = 0; i < 10_000; i++) {
			refusals.recordDrop(WireDrop.LABEL_MISMATCH, "10.1." + i / 256 + "." + i % 256 + ":7946");
		}
		assertThat(this.log.messagesAt(Level.WARN)).hasSize(1);
		assertThat(refusals.summarizeByReason()).singleElement().satisfies((refusal) -> {
			assertThat(refusal.count()).isEqualTo(10_000);
			assertThat(refusal.peers()).hasSize(5).startsWith("10.1.39.15:7946");
		});
	}

	@Test
	@Verifies("bound-refusals")
	void onlyTheLatestSendersOfAReasonAreRemembered() {
		Refusals refusals = ((DefaultMemberlist) this.cluster.start("a").memberlist()).core().parts().context
			.refusals();
		for (int i = 0; i < 65; i++) {
			refusals.recordDrop(WireDrop.LABEL_MISMATCH, "10.1.0." + i);
			this.cluster.advance(Refusals.LOG_INTERVAL);
		}
		Object peers = ((Map<?, ?>) PrivateFields.get(refusals, "peersByReason")).get(WireDrop.LABEL_MISMATCH);
		assertThat((Map<?, ?>) PrivateFields.get(peers, "lastDropNanosByPeer")).hasSize(64);
		assertThat((Map<?, ?>) PrivateFields.get(peers, "lastLogNanosByPeer")).hasSize(64);
	}

	private static UnaryOperator<MemberlistConfig> key(int key) {
		return (config) -> config.withEncryption((encryption) -> encryption.withKeyring(TrafficTests.key(key)));
	}

	private static UnaryOperator<MemberlistConfig> label(String label) {
		return (config) -> config.withLabel(label);
	}

}
