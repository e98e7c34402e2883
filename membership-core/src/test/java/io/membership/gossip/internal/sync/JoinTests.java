package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.membership.ConfigException;
import io.membership.Keyring;
import io.membership.MemberStatus;
import io.membership.gossip.CidrBlock;
import io.membership.gossip.Delegates;
import io.membership.gossip.Diagnosis;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Member;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.StreamPeer;
import io.membership.gossip.TrafficTests;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.JoinAddress;
import io.membership.gossip.internal.config.DefaultNetworkConfig;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.gossip.internal.node.GossipCore;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.WireDrop;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Who gets into a cluster, by which address, and who does not. */
class JoinTests {

	private final SimulatedCluster cluster = Memberlists.cluster(17);

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			dnssrv+_gossip._tcp.orders            | membership.seeds.srv=_gossip._tcp.orders
			dnssrvnoa+orders.service.consul:7946  | membership.seeds.srv=orders.service.consul
			_gossip._tcp.orders                   | membership.seeds.srv=_gossip._tcp.orders
			akka://system@10.0.0.1:2552           | use 10.0.0.1 or 10.0.0.1:port
			akka.tcp://system@[fd00::1]:2552      | use [fd00::1] or [fd00::1]:port
			rabbit@orders                         | use orders or orders:port
			http://user:secret@orders:8761/eureka | use orders or orders:port
			dns:///orders:7946                    | use orders or orders:port
			infra0=https://orders:2380            | use orders or orders:port
			provider=aws secret_access_key=secret | membership.seeds.jdbc.enabled=true
			10.0.0.1-10                           | ranges are not scanned
			10.0.0.*:5701                         | ranges are not scanned
			10.0.0.0/24                           | ranges are not scanned
			10.0.0.256                            | is not an IP address
			7946                                  | is not an IP address
			orders:5701-5703                      | invalid port
			one,two                               | commas between several addresses
			other+orders:7946                     | use host, host:port
			""")
	void anotherToolsNotationIsRejectedAtStartupWithTheCorrectSyntax(String text, String advice) {
		assertThatExceptionOfType(ConfigException.class)
			.isThrownBy(() -> this.cluster.startMemberlist("a",
					(config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of(text)))))
			.withMessageContaining(advice)
			.withMessageNotContaining("secret");
	}

	@ParameterizedTest
	@CsvSource({ "10.9.9.9, 10.9.9.9, 7946", "10.9.9.9:8000, 10.9.9.9, 8000", "host, host, 7946",
			"host:8000, host, 8000", "[fd00::1]:8000, fd00::1, 8000", "[fd00::1], fd00::1, 7946",
			"fd00::1, fd00::1, 7946", "name/10.9.9.9:8000, 10.9.9.9, 8000", "name/host, host, 7946",
			"name/[fd00::1]:8000, fd00::1, 8000", "[fe80::1%eth0]:8000, fe80::1%eth0, 8000",
			"'  host:8000 ', host, 8000", "dns+host:8000, host, 8000", "10.0.0.1[7600], 10.0.0.1, 7600",
			"host[7600], host, 7600", "fd00::1[7600], fd00::1, 7600", "my_host., my_host., 7946",
			"123456789012, 123456789012, 7946" })
	void theSupportedFormsOfAJoinAddressAreParsed(String text, String host, int port) {
		assertThat(JoinAddress.parse(text, 7946)).isEqualTo(new JoinAddress(host, port));
	}

	@ParameterizedTest
	@CsvSource({ "''", "':8000'", "host:0", "host:65536", "host:port", "name/", "[fd00::1]:x", "http://10.0.0.1:7946",
			"10.0.0.1:7946;10.0.0.1:7947", "host:7946:7947", "10.0.0.1 10.0.0.2" })
	void anInvalidAddressFailsSeparatelyAndTheOthersAreTried(String text) {
		SimulatedMember a = this.cluster.start("a");
		SimulatedMember b = this.cluster.start("b");
		JoinResult result = this.cluster.await(b.memberlist().join(List.of(text, "10.0.0.1:7946")));
		assertThat(result.reached()).isEqualTo(1);
		assertThat(result.failures()).containsOnlyKeys(text);
		assertThat(Memberlists.unsuspected(a)).containsExactly("a", "b");
	}

	@Test
	void controlCharactersAndOverlongTextAreRefusedWhateverTheNotation() {
		assertThatIllegalArgumentException().isThrownBy(() -> JoinAddress.parse("na\nme/host", 1))
			.withMessageContaining("control character");
		assertThatIllegalArgumentException().isThrownBy(() -> JoinAddress.parse("a".repeat(513), 1))
			.withMessageContaining("512 characters");
		assertThat(JoinAddress.parse("a".repeat(512) + "\r\n", 1).host()).hasSize(512);
	}

	/** If the pattern failed at the separator, it would backtrack for milliseconds. */
	@ParameterizedTest
	@ValueSource(strings = { "\u2028", "\u2029" })
	void aUrlWithAUnicodeLineSeparatorIsRecognized(String separator) {
		assertThatIllegalArgumentException().isThrownBy(() -> JoinAddress.parse("a@orders:" + separator + "x", 1))
			.withMessageContaining("use orders or orders:port");
	}

	static Stream<String> hostileSeeds() {
		return Stream.of("a@" + "a".repeat(500) + ":\nx", "x,".repeat(30_000), "host\u001b[2J", "a@b\u202e",
				"dnssrv+a\u202e", "host:1\u202e", "http://user:secret@orders", "http://user:secret:1/2@orders",
				"http://user:p@secret@orders", "name/user:secret@orders", "user:secret\n@orders",
				"user:secret" + "x".repeat(600) + "@orders", "provider=aws secret_access_key=secret");
	}

	@ParameterizedTest(name = "{index}")
	@MethodSource("hostileSeeds")
	void aBadSeedIsReportedBrieflyWithEscapesAndWithoutCredentials(String seed) {
		assertThatIllegalArgumentException().isThrownBy(() -> JoinAddress.parse(seed, 1))
			.satisfies((ex) -> assertSafe(ex.getMessage()));
		this.cluster.start("a");
		List<String> seeds = List.of(seed, "10.0.0.1:7946");
		SimulatedMember b = this.cluster.startMemberlist("b",
				(config) -> config.withSeeds((join) -> join.withProvider(() -> seeds)));
		this.cluster.await("the provider's other seed is joined", this.cluster::agreed, Duration.ofSeconds(15));
		JoinResult result = this.cluster.await(b.memberlist().join(seeds));
		assertThat(result.reached()).isOne();
		assertThat(result.failures()).hasSize(1);
		assertSafe(result.failures().toString());
		assertThatIllegalArgumentException().isThrownBy(() -> JoinAddress.parse(seed, 1))
			.withMessage(result.failures().values().iterator().next());
		Diagnosis diagnosis = this.cluster.await(b.memberlist().diagnose());
		assertThat(diagnosis.seeds()).filteredOn((each) -> each.error() != null).hasSize(1);
		assertThat(diagnosis.toString()).doesNotContain("secret", "\u001b", "\u202e", "\nx");
	}

	private static void assertSafe(String message) {
		assertThat(message).hasSizeLessThan(600).doesNotContain("secret", "\n", "\u001b", "\u202e");
	}

	@Test
	@Tag("ci")
	void theTimeToAcceptAListOfAddressesIsNotQuadraticInItsLength() {
		SimulatedMember a = this.cluster.start("a");
		List<String> many = IntStream.range(0, 100_000)
			.mapToObj((i) -> "10." + (1 + (i >> 16)) + "." + (i >> 8 & 255) + "." + (i & 255))
			.toList();
		ThreadMXBean threads = ManagementFactory.getThreadMXBean();
		long start = threads.getCurrentThreadCpuTime();
		a.memberlist().join(many);
		this.cluster.advance(Duration.ofMillis(100));
		Duration cpuTime = Duration.ofNanos(threads.getCurrentThreadCpuTime() - start);
		assertThat(cpuTime).isLessThan(Duration.ofSeconds(15));
	}

	@ParameterizedTest
	@CsvSource({ "7946, 7946", "8000, 8000", "0, 7946" })
	void aSeedWithoutAPortUsesTheConfiguredPortAndNeverAnEphemeralOne(int bindPort, int port) {
		assertThat(DefaultNetworkConfig.defaults().withBindPort(bindPort).seedPort()).isEqualTo(port);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Verifies("security-cluster-name")
	void clustersOnOneNetworkAreKeptApartByTheirLabels(boolean encrypted) {
		List<SimulatedMember> members = new ArrayList<>();
		for (String label : List.of("", "prod", "test", "prod2")) {
			for (String role : List.of("-web", "-db")) {
				members.add(this.cluster.startMemberlist(label + role,
						(config) -> config.withLabel(label)
							.withEncryption((encryption) -> encryption
								.withKeyring(encrypted ? TrafficTests.key(3) : Keyring.empty()))));
			}
		}
		for (SimulatedMember member : members) {
			JoinResult result = this.cluster.await(member.join(members.toArray(SimulatedMember[]::new)));
			String label = member.memberlist().config().label();
			assertThat(result.failures()).hasSize(6);
			assertThat(member.alive()).containsOnly(label + "-web", label + "-db");
		}
		assertThat(members).allMatch(
				(member) -> InternalMemberlist.of(member.memberlist()).metrics().drops(WireDrop.LABEL_MISMATCH) > 0);
	}

	@ParameterizedTest
	@ValueSource(strings = { "network", "veto" })
	@Verifies("security-cluster-name")
	void anExcludedNodeGetsInNeitherDirectlyNorThroughAnotherMember(String rule) {
		boolean byNetwork = rule.equals("network");
		// one match is enough, and all of IPv6 includes no IPv4 address
		List<CidrBlock> allowed = byNetwork
				? List.of(CidrBlock.parse("::/0"), CidrBlock.parse("10.0.0.0/25"), CidrBlock.parse("172.20.0.0/16"))
				: List.of();
		SimulatedMember guard = this.cluster.startMemberlist("guard", this.cluster.simulation().nextAddress(),
				(config) -> config.withTransport((transport) -> transport.withCidrsAllowed(allowed)), Delegates.none()
					.withAlive((member) -> (!byNetwork && member.name().equals("excluded")) ? "not invited" : null));
		SimulatedMember open = startAt("open", "10.0.0.127", Delegates.none());
		SimulatedMember excluded = startAt("excluded", "10.0.0.128", Delegates.none());
		this.cluster.await(excluded.join(guard));
		this.cluster.await(excluded.join(open));
		this.cluster.await(guard.join(open));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(open.statusOf("excluded")).isNotNull();
		assertThat(guard.memberlist().gossipMembers()).extracting(Member::name).containsOnly("guard", "open");
		assertThat(InternalMemberlist.of(guard.memberlist()).metrics().drops(GossipDrop.ADDRESS_NOT_ALLOWED) > 0)
			.isEqualTo(byNetwork);
		this.cluster.advance(guard.memberlist().config().pushPull().interval().multipliedBy(4));
		assertThat(open.alive()).contains("excluded");
		assertThat(guard.alive()).containsOnly("guard", "open");
		assertThat(guard.memberEvents("excluded")).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aMergeVetoBindsOnlyItsIssuer(boolean issuerJoins) {
		// the veto covers the exchange, not the gossip that follows it
		this.cluster.simulation().network().conditions(LinkConditions.GOOD.withPacketsBlocked());
		List<Member> offered = new ArrayList<>();
		SimulatedMember issuer = startAt("issuer", "10.0.3.1", Delegates.none().withMerge((members) -> {
			offered.addAll(members);
			return "maintenance";
		}));
		SimulatedMember other = this.cluster.start("other");
		JoinResult result = this.cluster.await(issuerJoins ? issuer.join(other) : other.join(issuer));
		this.cluster.await("both have decided", () -> !offered.isEmpty() && other.statusOf("issuer") != null,
				Duration.ofSeconds(1));
		assertThat(result.reached()).isEqualTo(issuerJoins ? 0 : 1);
		assertThat(result.failures().toString().contains("maintenance")).isEqualTo(issuerJoins);
		assertThat(offered).extracting(Member::name).containsExactly("other");
		assertThat(issuer.alive()).containsExactly("issuer");
	}

	@Test
	void aJoinAccountsForEveryAddressOfAStaleDnsRecordAndEndsByTheTcpTimeout() throws IOException {
		InetAddress vacant = InetAddress.getByName("10.0.4.4");
		InetAddress[] record = { vacant, this.cluster.start("east").address().getAddress(),
				this.cluster.start("west").address().getAddress() };
		InternalMemberlist a = startWithDnsRecord(record);
		JoinResult result = this.cluster.await(a.join(List.of("typo.example", "orders.example")));
		assertThat(result.reached()).isEqualTo(2);
		assertThat(result.failures()).containsOnlyKeys("typo.example", "10.0.4.4:7946");
		assertThat(a.gossipMembers()).extracting(Member::name).containsOnly("a", "east", "west");

		String mute = StreamPeer.mute(this.cluster).address.getAddress().getHostAddress() + ":7946";
		Duration start = this.cluster.now();
		assertThat(this.cluster.await(a.join(List.of(mute))).failures()).containsOnlyKeys(mute);
		assertThat(this.cluster.now().minus(start)).isCloseTo(Duration.ofSeconds(3), Duration.ofMillis(100));
	}

	@Test
	void aJoinTriesEveryAddressOfAVeryLargeDnsAnswer() throws IOException {
		InetAddress[] record = new InetAddress[Joiner.MAX_CONCURRENCY + 50];
		List<String> vacant = new ArrayList<>();
		for (int i = 0; i < record.length - 1; i++) {
			record[i] = InetAddress.getByName("10.8." + (i / 200) + "." + (1 + i % 200));
			vacant.add(record[i].getHostAddress() + ":7946");
		}
		record[record.length - 1] = this.cluster.start("last").address().getAddress();
		InternalMemberlist a = startWithDnsRecord(record);
		JoinResult result = this.cluster.await(a.join(List.of("orders.example")));
		assertThat(result.reached()).isOne();
		assertThat(result.failures()).containsOnlyKeys(vacant);
		assertThat(a.gossipMembers()).extracting(Member::name).containsOnly("a", "last");
	}

	@Test
	void aPeerThatSendsNoVersionsAndNoPortIsAMemberToo() {
		SimulatedMember a = this.cluster.start("a");
		ScriptedPeer old = new ScriptedPeer(this.cluster, "old");
		old.tell(a, new Message.Alive(1, "old", old.address.getAddress().getAddress(), 0, null, null));
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(a.statusOf("old")).isEqualTo(MemberStatus.ALIVE);
		assertThat(old.heard(Message.Ping.class)).isNotEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "10.0.5.1, 10.0.5.2, 10.7.7.7, 31000", "fd00::51, fd00::52, fd00::77, 31000",
			"fd00::51, fd00::52, fd00::52, 7946" })
	void aSeedRecordsWhatANewcomerAdvertises(String seedHost, String bound, String host, int port) {
		InetSocketAddress advertised = new InetSocketAddress(host, port);
		SimulatedMember seed = startAt("seed", seedHost, Delegates.none());
		SimulatedMember newcomer = this.cluster.startMemberlist("newcomer", new InetSocketAddress(bound, 7946),
				(config) -> config.withNetwork(
						(network) -> network.withAdvertiseAddress(advertised.getAddress()).withAdvertisePort(port)),
				Delegates.none());
		assertThat(this.cluster.await(newcomer.join(seed)).reached()).isOne();
		this.cluster.advance(Duration.ofMillis(10));
		assertThat(seed.memberlist().gossipMember("newcomer").orElseThrow().address()).isEqualTo(advertised);
		assertThat(newcomer.memberlist().gossipMember("seed").orElseThrow().address()).isEqualTo(seed.address());
	}

	private InternalMemberlist startWithDnsRecord(InetAddress[] record) throws IOException {
		InetAddress own = this.cluster.simulation().nextAddress().getAddress();
		MemberlistConfig config = MemberlistConfig.lan("a")
			.withEncryption((encryption) -> encryption.withRequired(false))
			.withNetwork((network) -> network.withBindAddress(own))
			.withTransport((transport) -> transport.withTcpTimeout(Duration.ofSeconds(3)));
		GossipCore core = new GossipCore(config, Delegates.none(), null,
				InternalSimulation.of(this.cluster.simulation()).transportFactory(), (host) -> {
					if (!host.equals("orders.example")) {
						throw new UnknownHostException(host);
					}
					return record;
				});
		core.start();
		return DefaultMemberlist.of(core);
	}

	private SimulatedMember startAt(String name, String host, Delegates delegates) {
		return this.cluster.startMemberlist(name, new InetSocketAddress(host, 7946), (config) -> config, delegates);
	}

}
