package io.membership.gossip;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import ch.qos.logback.classic.Level;
import io.membership.gossip.internal.diagnosis.Diagnoser;
import io.membership.gossip.internal.diagnosis.Findings;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.gossip.internal.node.GossipCore;
import io.membership.gossip.internal.sync.Reconnector;
import io.membership.internal.runtime.HostResolver;
import io.membership.internal.wire.Message;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.RecordedLog;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A member says what keeps it from the others. */
class DiagnosisTests {

	private final SimulatedCluster cluster = Memberlists.cluster(10);

	private final RecordedLog log = new RecordedLog(Diagnoser.class.getName());

	@AfterEach
	void stop() {
		this.log.close();
	}

	@Test
	void aResponsiveSeedIsShownWithItsRoundTripsAndNoFindings() {
		this.cluster.start("a");
		SimulatedMember b = this.cluster.startMemberlist("b", seeds("10.0.0.1:7946"));
		this.cluster.await("b has joined", this.cluster::agreed, Duration.ofSeconds(10));
		Diagnosis diagnosis = diagnose(b);
		assertThat(diagnosis.self().name()).isEqualTo("b");
		assertThat(diagnosis.self().advertised()).isEqualTo("10.0.0.2:7946");
		assertThat(diagnosis.self().reason()).isEqualTo("bind-address");
		assertThat(diagnosis.self().members()).isEqualTo(2);
		assertThat(diagnosis.self().arrival()).isEqualTo(ArrivalState.FOUND);
		assertThat(diagnosis.seeds()).singleElement().satisfies((seed) -> {
			assertThat(seed.seed()).isEqualTo("10.0.0.1:7946");
			Diagnosis.Target target = seed.targets().get(0);
			assertThat(target.udp().roundTrip()).isPositive();
			assertThat(target.tcp().roundTrip()).isPositive();
			assertThat(target.lastJoin().error()).isNull();
		});
		assertThat(diagnosis.findings()).isEmpty();
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.log.messagesAt(Level.WARN)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "100", "3000" })
	void gossipThatMemberlistPiggybacksOnItsAnswerIsIgnored(long delayMillis) {
		SimulatedMember a = this.cluster.startMemberlist("a", (config) -> seeds("10.0.0.2:7946").apply(config)
			.withSeeds((seeds) -> seeds.withRetry((retry) -> retry.withEnabled(false))));
		this.cluster.advance(Duration.ofSeconds(20));
		ScriptedPeer peer = new ScriptedPeer(this.cluster, "b");
		CompletableFuture<Diagnosis> diagnosis = a.memberlist().diagnose();
		this.cluster.advance(Duration.ofMillis(delayMillis));
		Message.Ping ping = (Message.Ping) peer.heard.stream()
			.filter((heard) -> heard.packet() >= 0)
			.findFirst()
			.orElseThrow()
			.message();
		peer.tell(a, new Message.Ack(ping.seqNo(), null), peer.alive(1));
		this.cluster.await(diagnosis);
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(a.memberlist().gossipMember("b")).isEmpty();
		peer.tell(a, peer.alive(1));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(a.memberlist().gossipMember("b")).isPresent();
	}

	@Test
	void aRefusalIsShownAndIsNotReportedAgainAfterThirtySeconds() {
		this.cluster.start("a");
		SimulatedMember b = this.cluster.startMemberlist("b",
				(config) -> seeds("10.0.0.1:7946").apply(config).withLabel("other"));
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.log.messagesAt(Level.WARN)).noneMatch((line) -> line.contains("has reached no other member"));
		Diagnosis diagnosis = diagnose(b);
		assertThat(diagnosis.self().arrival()).isEqualTo(ArrivalState.REFUSED);
		assertThat(diagnosis.findings().get(0).toString()).contains("membership.cluster-name");
	}

	@Test
	void aSeedThatIsDownIsReportedOnceAfterThirtySeconds() {
		SimulatedMember a = this.cluster.startMemberlist("a", seeds("10.0.0.9:7946"));
		this.cluster.advance(Duration.ofSeconds(29));
		assertThat(this.log.messagesAt(Level.WARN)).isEmpty();
		this.cluster.advance(Duration.ofMinutes(10));
		assertThat(this.log.messagesAt(Level.WARN)).singleElement()
			.asString()
			.startsWith("Member a has reached no other member within 30 s. "
					+ "It advertises the address 10.0.0.1:7946 (bind-address).")
			.contains(System.lineSeparator() + "  - ")
			.contains("10.0.0.9:7946");
		Diagnosis diagnosis = diagnose(a);
		assertThat(diagnosis.findings()).singleElement()
			.satisfies((finding) -> assertThat(finding.toString()).contains("10.0.0.9:7946"));
		Diagnosis.Target target = diagnosis.seeds().get(0).targets().get(0);
		assertThat(target.udp()).isEqualTo(new Diagnosis.Answer(null, "no answer in time"));
		assertThat(target.tcp().error()).isNotBlank();
		assertThat(target.lastJoin().error()).isNotBlank();
	}

	@Test
	void theFirstFailureToJoinNamesEachAddressOnce() {
		try (RecordedLog joins = new RecordedLog(Reconnector.class.getName())) {
			this.cluster.startMemberlist("a", seeds("10.0.0.9:7946"));
			this.cluster.advance(Duration.ofSeconds(20));
			assertThat(joins.messagesAt(Level.INFO)).singleElement()
				.asString()
				.startsWith("No seed was reached yet: ")
				.containsOnlyOnce("10.0.0.9:7946");
		}
	}

	@Test
	void aMemberWhosePeersHaveLeftIsNotMistakenForOneThatNeverJoined() {
		SimulatedMember a = this.cluster.startMemberlist("a", seeds("10.0.0.2:7946"));
		SimulatedMember b = this.cluster.start("b");
		this.cluster.await("a has joined", this.cluster::agreed, Duration.ofSeconds(10));
		this.cluster.await(b.memberlist().leave(Duration.ofSeconds(5)));
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(Memberlists.unsuspected(a)).containsExactly("a");
		assertThat(this.log.messagesAt(Level.WARN)).isEmpty();
	}

	@Test
	@Verifies("security-keys-hidden")
	void aKeyMismatchIsDetectedOnBothSidesAndNoKeyIsShown() {
		SimulatedMember a = this.cluster.startMemberlist("a", key(1));
		SimulatedMember b = this.cluster.startMemberlist("b",
				(config) -> key(2).apply(seeds("10.0.0.1:7946").apply(config)));
		this.cluster.advance(Duration.ofSeconds(5));
		Diagnosis refusing = diagnose(a);
		Diagnosis joining = diagnose(b);
		assertThat(refusing.findings())
			.anySatisfy((finding) -> assertThat(finding.problem()).isEqualTo("10.0.0.2 uses another encryption key."));
		assertThat(joining.findings()).anySatisfy(
				(finding) -> assertThat(finding.problem()).isEqualTo("10.0.0.1:7946 uses another encryption key."));
		assertThat(refusing.refusals()).anySatisfy((refusal) -> {
			assertThat(refusal.reason()).isEqualTo("DECRYPTION_FAILED");
			assertThat(refusal.peers()).contains("10.0.0.2");
		});
		assertThat(refusing.fingerprints().keys()).hasSize(1).isNotEqualTo(joining.fingerprints().keys());
	}

	@Test
	void equalSettingsHaveEqualFingerprints() {
		UnaryOperator<MemberlistConfig> settings = (config) -> key(1).apply(config.withLabel("orders"));
		Diagnosis.Fingerprints a = diagnose(this.cluster.startMemberlist("a", settings)).fingerprints();
		assertThat(diagnose(this.cluster.startMemberlist("b", settings)).fingerprints()).isEqualTo(a);
		Diagnosis.Fingerprints other = diagnose(
				this.cluster.startMemberlist("c", (config) -> config.withLabel("order")))
			.fingerprints();
		assertThat(other.clusterName()).matches("[0-9a-f]{8}").isNotEqualTo(a.clusterName());
		assertThat(other.keys()).isEmpty();
	}

	@Test
	void anUnknownHostNameIsReported() throws IOException {
		assertThat(findings((host) -> {
			throw new UnknownHostException(host);
		})).containsExactly("The seed members.example leads to no address: the host name is unknown. "
				+ "Correct membership.join, or check the name server.");
	}

	@Test
	void concurrentCallsShareOneCheck() {
		SimulatedMember a = this.cluster.startMemberlist("a", seeds("10.0.0.9:7946"));
		CompletableFuture<Diagnosis> first = a.memberlist().diagnose();
		CompletableFuture<Diagnosis> second = a.memberlist().diagnose();
		assertThat(this.cluster.await(first)).isSameAs(this.cluster.await(second));
	}

	@Test
	void aMemberWithoutSeedsIsAdvisedToSetThem() {
		assertThat(diagnose(this.cluster.start("a")).findings()).extracting(Diagnosis.Finding::toString)
			.containsExactly("No member to join is configured. Set membership.join to the address of another member.");
	}

	@Test
	void seedsThatLeadOnlyToTheMemberItselfCauseNoWarning() throws IOException {
		assertThat(findings((host) -> new InetAddress[] { InetAddress.getByName("10.0.0.1") }))
			.containsExactly(Findings.ALL_SEEDS_ARE_SELF.toString());
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.log.messagesAt(Level.WARN)).isEmpty();
	}

	@Test
	void aFailingProviderIsReported() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withSeeds((seeds) -> seeds.withProvider(() -> {
					throw new IOException("registry\nis down");
				})));
		this.cluster.advance(Duration.ofSeconds(2));
		Diagnosis diagnosis = diagnose(a);
		assertThat(diagnosis.providers()).singleElement()
			.satisfies((provider) -> assertThat(provider.last().error()).contains("registry\\nis down"));
		assertThat(diagnosis.findings()).singleElement()
			.satisfies((finding) -> assertThat(finding.problem()).contains("has failed"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "true | false | answers by TCP, but not by UDP.",
					"false | true | answers by UDP, but not by TCP.",
					"true | true | does not answer, neither by TCP nor by UDP." })
	void aFirewallInFrontOfASeedIsDetected(boolean udp, boolean tcp, String problem) {
		LinkConditions link = udp ? LinkConditions.GOOD.withPacketsBlocked() : LinkConditions.GOOD;
		this.cluster.simulation()
			.network()
			.inbound(this.cluster.start("a").address(), tcp ? link.withStreamsBlocked() : link);
		assertThat(problems(this.cluster.startMemberlist("b", seeds("10.0.0.1:7946"))))
			.contains("10.0.0.1:7946 " + problem);
	}

	@Test
	void aRefusedConnectionIsReportedWithoutWaitingForTheTimeout() {
		assertThat(problems(this.cluster.startMemberlist("a", seeds("10.0.0.9:7946")))).singleElement()
			.asString()
			.startsWith("There is no member at 10.0.0.9:7946");
		assertThat(this.cluster.simulation().now()).isLessThan(Duration.ofSeconds(1));
	}

	@Test
	void anAddressThatTheSeedCannotUseIsReported() {
		SimulatedMember a = this.cluster.startMemberlist("a", new InetSocketAddress("127.0.0.1", 7946),
				seeds("[fd00::9]:7946"), Delegates.none());
		assertThat(problems(a)).satisfiesExactly(
				(family) -> assertThat(family).endsWith("is an IPv6 address, but this member is bound to IPv4."),
				(loopback) -> assertThat(loopback).startsWith("This member advertises 127.0.0.1:7946"));
	}

	@Test
	void anUnreachableIpv6SeedThatSeemsToEndInAPortGetsAdvice() {
		SimulatedMember a = this.cluster.startMemberlist("a", seeds("fd00::4:7946"));
		assertThat(diagnose(a).findings().toString()).contains("write [address]:port, as in [fd00::4]:7946");
		assertThat(this.cluster.await(a.memberlist().join(List.of("fd00::4:7946"))).failures().get("fd00::4:7946"))
			.contains("write [address]:port");
	}

	@Test
	void aProviderWithoutAddressesIsReported() {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withSeeds((seeds) -> seeds.withProvider(List::of)));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(problems(a)).singleElement().asString().endsWith("returned no addresses.");
	}

	@Test
	void problemsInARunningClusterAreReported() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer deaf = ScriptedPeer.joined(this.cluster, "deaf", a);
		deaf.acks = false;
		ScriptedPeer.joined(this.cluster, "a", a);
		a.pause(Duration.ofSeconds(5));
		for (int second = 0; second < 9; second++) {
			deaf.request(a, new Message.Ping(second, "a", null, 0, "deaf"));
			this.cluster.advance(Duration.ofSeconds(1));
		}
		assertThat(problems(a)).hasSize(3)
			.contains("Another node at 10.0.0.3:7946 claims the name of member a (10.0.0.1:7946).",
					"10.0.0.2:7946 answers by TCP, but not by UDP.")
			.anyMatch((problem) -> problem.startsWith("This member was stalled for 4"));
	}

	@Test
	void aPauseThatPeersTolerateIsNotReported() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer.joined(this.cluster, "b", a);
		a.pause(Duration.ofMillis(1300));
		this.cluster.advance(Duration.ofSeconds(6));
		assertThat(diagnose(a).condition().stalls()).isOne();
		assertThat(problems(a)).isEmpty();
	}

	private List<String> problems(SimulatedMember member) {
		return diagnose(member).findings().stream().map(Diagnosis.Finding::problem).toList();
	}

	private List<String> findings(HostResolver resolver) throws IOException {
		InetSocketAddress address = this.cluster.simulation().nextAddress();
		MemberlistConfig config = seeds("members.example").apply(MemberlistConfig.lan("a"))
			.withNetwork((network) -> network.withBindAddress(address.getAddress()).withBindPort(address.getPort()));
		GossipCore core = new GossipCore(config, Delegates.none(), null,
				InternalSimulation.of(this.cluster.simulation()).transportFactory(), resolver);
		core.start();
		return this.cluster.await(DefaultMemberlist.of(core).diagnose())
			.findings()
			.stream()
			.map(Diagnosis.Finding::toString)
			.toList();
	}

	private Diagnosis diagnose(SimulatedMember member) {
		return this.cluster.await(member.memberlist().diagnose());
	}

	private static UnaryOperator<MemberlistConfig> seeds(String... addresses) {
		return (config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of(addresses)));
	}

	private static UnaryOperator<MemberlistConfig> key(int key) {
		return (config) -> config.withEncryption((encryption) -> encryption.withKeyring(TrafficTests.key(key)));
	}

}
