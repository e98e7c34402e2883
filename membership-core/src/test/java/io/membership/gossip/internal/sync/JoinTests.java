package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import io.membership.ConfigException;
import io.membership.Keyring;
import io.membership.MemberStatus;
import io.membership.gossip.CidrBlock;
import io.membership.gossip.Delegates;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Member;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.StreamPeer;
import io.membership.gossip.TrafficTests;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.gossip.internal.JoinAddress;
import io.membership.gossip.internal.config.DefaultNetworkConfig;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.gossip.internal.node.GossipCore;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.WireDrop;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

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

	@ParameterizedTest
	@CsvSource({ "7946, 7946", "8000, 8000", "0, 7946" })
	void aSeedWithoutAPortUsesTheConfiguredPortAndNeverAnEphemeralOne(int bindPort, int port) {
		assertThat(DefaultNetworkConfig.defaults().withBindPort(bindPort).seedPort()).isEqualTo(port);
	}

	@Test
	void allAddressesOfANameWithManyAddressesAreTried() throws IOException {
		SimulatedMember a = this.cluster.start("a");
		InetSocketAddress mine = this.cluster.simulation().nextAddress();
		MemberlistConfig config = MemberlistConfig.lan("b")
			.withNetwork((network) -> network.withBindAddress(mine.getAddress()).withBindPort(mine.getPort()));
		// far more than fit into an answer by UDP; only the last one is there
		InetAddress[] answer = new InetAddress[300];
		for (int i = 0; i < answer.length; i++) {
			answer[i] = InetAddress.getByAddress(new byte[] { 10, 1, (byte) (i >> 8), (byte) i });
		}
		answer[answer.length - 1] = a.address().getAddress();
		GossipCore core = new GossipCore(config, Delegates.none(), null,
				InternalSimulation.of(this.cluster.simulation()).transportFactory(), (host) -> {
					if (host.equals("big.example")) {
						return answer;
					}
					throw new UnknownHostException(host);
				});
		core.start();
		JoinResult result = this.cluster.await(DefaultMemberlist.of(core).join(List.of("big.example", "none.example")));
		assertThat(result.reached()).isEqualTo(1);
		assertThat(result.failures()).hasSize(300).containsKey("none.example");
		assertThat(Memberlists.unsuspected(a)).containsExactly("a", "b");
	}

	@ParameterizedTest
	@CsvSource({ "'', '', false, 1", "one, one, false, 1", "one, '', false, 0", "'', one, false, 0",
			"one, two, false, 0", "one, one, true, 1", "one, two, true, 0", "one, '', true, 0", "'', '', true, 1" })
	void onlyANodeWithTheSameLabelCanJoin(String label, String other, boolean encrypted, int reached) {
		Keyring keyring = encrypted ? TrafficTests.key(1) : Keyring.empty();
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config.withLabel(label).withEncryption((encryption) -> encryption.withKeyring(keyring)));
		SimulatedMember b = this.cluster.startMemberlist("b",
				(config) -> config.withLabel(other).withEncryption((encryption) -> encryption.withKeyring(keyring)));
		assertThat(this.cluster.await(b.join(a)).reached()).isEqualTo(reached);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(Memberlists.unsuspected(a)).hasSize(1 + reached);
		assertThat(Memberlists.unsuspected(b)).hasSize(1 + reached);
	}

	@ParameterizedTest
	@CsvSource({ "10.0.0.0/8, true", "10.0.0.0/30, true", "10.0.0.2/32, true", "10.0.0.1/32, false",
			"192.168.0.0/16, false", "192.168.0.0/16 10.0.0.0/24, true", "fd00::/8, false" })
	void onlyAddressesInAnAllowedNetworkBecomeMembers(String networks, boolean admitted) {
		SimulatedMember a = this.cluster.startMemberlist("a", (config) -> config.withTransport((transport) -> transport
			.withCidrsAllowed(List.of(networks.split(" ")).stream().map(CidrBlock::parse).toList())));
		SimulatedMember b = this.cluster.start("b");
		this.cluster.await(b.join(a));
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(a.memberlist().member("b").isPresent()).isEqualTo(admitted);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(GossipDrop.ADDRESS_NOT_ALLOWED) > 0)
			.isNotEqualTo(admitted);
	}

	@Test
	void aMemberOutsideTheAllowedNetworksIsNotLetInByGossipOrAPushPullEither() {
		SimulatedMember a = this.cluster.startMemberlist("a", (config) -> config
			.withTransport((transport) -> transport.withCidrsAllowed(List.of(CidrBlock.parse("10.0.0.0/29")))));
		SimulatedMember b = this.cluster.start("b");
		this.cluster.await(b.join(a));
		SimulatedMember outside = this.cluster.startMemberlist("c", new InetSocketAddress("10.5.0.1", 7946),
				(config) -> config, Delegates.none());
		this.cluster.await(outside.join(b));
		this.cluster.advance(Duration.ofMinutes(3));
		assertThat(Memberlists.unsuspected(b)).containsExactly("a", "b", "c");
		assertThat(Memberlists.unsuspected(a)).containsExactly("a", "b");
	}

	@ParameterizedTest
	@CsvSource({ "true, false", "false, true", "true, true" })
	void aMergeVetoAppliesOnlyToTheSideThatIssuesIt(boolean vetoHere, boolean vetoThere) {
		List<String> asked = new ArrayList<>();
		SimulatedMember a = startWithMerge("a", vetoThere, asked);
		SimulatedMember b = startWithMerge("b", vetoHere, asked);
		JoinResult result = this.cluster.await(b.join(a));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(asked).containsExactlyInAnyOrder("a is asked of [b]", "b is asked of [a]");
		assertThat(result.reached()).isEqualTo(vetoHere ? 0 : 1);
		if (vetoHere) {
			assertThat(result.failures().values()).singleElement().asString().contains("vetoed", "not with us");
		}
		if (vetoHere && vetoThere) {
			assertThat(Memberlists.unsuspected(a)).containsExactly("a");
			assertThat(Memberlists.unsuspected(b)).containsExactly("b");
		}
	}

	private SimulatedMember startWithMerge(String name, boolean veto, List<String> asked) {
		return this.cluster.startMemberlist(name, this.cluster.simulation().nextAddress(), (config) -> config,
				Delegates.none().withMerge((members) -> {
					asked.add(name + " is asked of " + members.stream().map(Member::name).toList());
					return veto ? "not with us" : null;
				}));
	}

	@Test
	void aVetoedNodeIsKeptOutHoweverItIsIntroduced() {
		Set<String> asked = new TreeSet<>();
		SimulatedMember a = this.cluster.startMemberlist("a", this.cluster.simulation().nextAddress(),
				(config) -> config, Delegates.none().withAlive((member) -> {
					asked.add(member.name());
					return member.name().equals("bad") ? "we know why" : null;
				}));
		SimulatedMember good = this.cluster.start("good");
		SimulatedMember bad = this.cluster.start("bad");
		this.cluster.await(good.join(a));
		this.cluster.await(bad.join(good));
		this.cluster.await(bad.join(a));
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(asked).contains("good", "bad");
		assertThat(Memberlists.unsuspected(a)).containsExactly("a", "good");
		assertThat(Memberlists.unsuspected(good)).containsExactly("a", "bad", "good");
	}

	@ParameterizedTest
	@CsvSource({ "1 5 2, 1 5 2, true", "1 5 2, 2 5 5, true", "1 5 1, 2 5 2, false", "1 2 2, 3 5 3, false",
			"1 5 2, 1 3 3, true", "1 5 5, 1 3 3, false", "1 5 2, 1 1 1, false" })
	void onlyNodesWithCompatibleVersionsCanJoin(String mine, String its, boolean admitted) {
		SimulatedMember a = this.cluster.startMemberlist("a",
				(config) -> config
					.withVersions((versions) -> versions.withGossip(Character.getNumericValue(mine.charAt(4)))
						.withDelegateMin(Character.getNumericValue(mine.charAt(0)))
						.withDelegateMax(Character.getNumericValue(mine.charAt(2)))
						.withDelegateCurrent(Character.getNumericValue(mine.charAt(4)))));
		ScriptedPeer peer = new ScriptedPeer(this.cluster, "peer");
		byte min = (byte) Character.getNumericValue(its.charAt(0));
		byte max = (byte) Character.getNumericValue(its.charAt(2));
		byte current = (byte) Character.getNumericValue(its.charAt(4));
		// the application's versions differ, those of the protocol fit
		peer.vsn = new byte[] { 1, 5, 2, min, max, current };
		peer.exchange(a, true, peer.entry(1, MemberStatus.ALIVE));
		assertThat(a.memberlist().member("peer").isPresent()).isEqualTo(admitted);
		assertThat(InternalMemberlist.of(a.memberlist()).metrics().drops(WireDrop.VERSION_INVALID) > 0)
			.isNotEqualTo(admitted);
	}

	@Test
	void aJoinThroughASilentListenerEndsAtTheDeadline() {
		SimulatedMember a = this.cluster.start("a");
		StreamPeer mute = StreamPeer.mute(this.cluster);
		Duration start = this.cluster.simulation().now();
		CompletableFuture<JoinResult> join = a.memberlist().join(List.of("10.0.0.2:7946"));
		JoinResult result = this.cluster.await(join);
		assertThat(mute.requests).hasSize(1);
		assertThat(result.reached()).isZero();
		assertThat(result.failures()).containsOnlyKeys("10.0.0.2:7946");
		assertThat(this.cluster.simulation().now().minus(start)).isBetween(Duration.ofMillis(9_900),
				Duration.ofMillis(10_100));
	}

	@Test
	void peersWithTheOldestAndNewestProtocolsJoinEachOther() {
		SimulatedMember oldest = this.cluster.startMemberlist("v1",
				(config) -> config.withVersions((versions) -> versions.withGossip(1)));
		SimulatedMember usual = this.cluster.start("v2");
		SimulatedMember newest = this.cluster.startMemberlist("v5",
				(config) -> config.withVersions((versions) -> versions.withGossip(5)));
		assertThat(this.cluster.await(usual.join(oldest)).reached()).isEqualTo(1);
		assertThat(this.cluster.await(newest.join(usual)).reached()).isEqualTo(1);
		this.cluster.await("all three agree", this.cluster::agreed, Duration.ofSeconds(5));
		newest.crash();
		this.cluster.await("the crash is noticed",
				() -> Memberlists.everyoneSees(this.cluster, "v5", MemberStatus.FAILED), Duration.ofSeconds(60));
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

	@Test
	void membersJoinOverIpv6() {
		SimulatedMember a = this.cluster.startMemberlist("a", this.cluster.simulation().nextIpv6Address(),
				(config) -> config, Delegates.none());
		SimulatedMember b = this.cluster.startMemberlist("b", this.cluster.simulation().nextIpv6Address(),
				(config) -> config, Delegates.none());
		JoinResult result = this.cluster
			.await(b.memberlist().join(List.of("[" + a.address().getAddress().getHostAddress() + "]:7946")));
		assertThat(result.reached()).isEqualTo(1);
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(Memberlists.unsuspected(a)).containsExactly("a", "b");
		assertThat(a.memberlist().member("b").orElseThrow().address()).isEqualTo(b.address());
	}

	@Test
	void theAdvertisedAddressIsSentInsteadOfTheBindAddress() throws IOException {
		SimulatedMember a = this.cluster.start("a");
		InetAddress outside = InetAddress.getByAddress(new byte[] { (byte) 192, 0, 2, 7 });
		SimulatedMember b = this.cluster.startMemberlist("b", (config) -> config
			.withNetwork((network) -> network.withAdvertiseAddress(outside).withAdvertisePort(9000)));
		this.cluster.await(b.join(a));
		assertThat(a.memberlist().member("b").orElseThrow().address()).isEqualTo(new InetSocketAddress(outside, 9000));
		assertThat(b.memberlist().localMember().address()).isEqualTo(new InetSocketAddress(outside, 9000));
	}

}
