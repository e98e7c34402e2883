package io.membership.gossip;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import ch.qos.logback.classic.Level;
import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.PacketProtocol;
import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.Middleboxes;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A member can open connections, but its peers cannot reach it. */
class UnreachableMemberTests {

	private static final LinkConditions NO_UDP = LinkConditions.GOOD.withPacketsBlocked();

	private static final InetAddress NOWHERE = FakeNetwork.ip("203.0.113.9");

	private final RecordedLog log = new RecordedLog("io.membership.gossip");

	@AfterEach
	void closeLog() {
		this.log.close();
	}

	@ParameterizedTest
	@CsvSource({ "1, UDP", "2, UDP", "2, TCP", "20, UDP" })
	@Tag("ci")
	void aMemberWithAWrongAddressFailsAtMostTwiceAndLogsWhy(int peers, PacketProtocol packets) {
		SimulatedCluster cluster = Memberlists.cluster(peers,
				(config) -> config.withTransport((transport) -> transport.withPackets(packets)));
		List<SimulatedMember> others = cluster.form(peers);
		SimulatedMember member = cluster.startMemberlist("x",
				(config) -> withSeed(withWrongAddress(config), others.get(0)));
		cluster.advance(Duration.ofMinutes(5));
		others.forEach((other) -> assertThatHasStayedOut(member, other));
		assertThat(this.log.messagesAt(Level.WARN)).noneMatch((line) -> line.contains("not by UDP"))
			.filteredOn((line) -> line.contains("cannot reach this member at its advertised address 203.0.113.9:7946"))
			.hasSize(1);
		assertThat(cluster.await(member.memberlist().diagnose()).findings()).singleElement()
			.satisfies((finding) -> assertThat(finding.problem()).contains("cannot be reached at the address"));
	}

	@Test
	void aSeedWithAWrongAddressStaysOutAlthoughJoinsAndDiagnosesReachIt() {
		SimulatedCluster cluster = Memberlists.cluster(1);
		SimulatedMember seed = cluster.startMemberlist("x", UnreachableMemberTests::withWrongAddress);
		SimulatedMember a = cluster.startMemberlist("a", (config) -> withSeed(config, seed));
		for (int i = 0; i < 15; i++) {
			cluster.advance(Duration.ofSeconds(20));
			cluster.await(a.memberlist().diagnose());
		}
		assertThatHasStayedOut(seed, a);
	}

	@Test
	void aMemberThatRestartsUnderItsNameWithAWrongAddressStaysOut() {
		SimulatedCluster cluster = new Outages(3, 1).world;
		SimulatedMember before = cluster.member(3);
		before.stop();
		SimulatedMember member = cluster.startMemberlist(before.name(), before.address(),
				(config) -> withSeed(withWrongAddress(config), cluster.member(1)), Delegates.none());
		cluster.advance(Duration.ofMinutes(1));
		assertThatHasStayedOut(member, cluster.member(1));
	}

	@Test
	void neitherNewTagsNorNewMembersBringItBack() {
		SimulatedCluster cluster = SimulatedCluster.of(2).start();
		SimulatedMember member = cluster.start("x",
				(config) -> config.withMemberlist(UnreachableMemberTests::withWrongAddress));
		member.join(cluster.member(1));
		cluster.advance(Duration.ofMinutes(2));
		cluster.member(1).clearEvents();
		member.setTags(Map.of("role", "web"));
		ScriptedPeer.joined(cluster, "go", cluster.member(1));
		cluster.start("new").join(cluster.member(1));
		cluster.advance(Duration.ofMinutes(2));
		assertThat(cluster.member(1).changesOf("x")).isEmpty();
		assertThat(member.cluster().isActive()).isFalse();
	}

	@ParameterizedTest
	@CsvSource({ "25, true", "600, true", "600, false" })
	void aMemberReturnsWhenTheFirewallOpens(int closedSeconds, boolean opensForUdp) {
		SimulatedCluster cluster = Memberlists.cluster(closedSeconds);
		SimulatedMember member = cluster.form(3).get(2);
		cluster.simulation().network().inbound(member.address(), NO_UDP);
		Middleboxes firewall = cluster.simulation().network().middleboxes();
		cluster.members().forEach((other) -> firewall.reject(other.address(), member.address()));
		cluster.advance(Duration.ofSeconds(closedSeconds));
		assertThatHasStayedOut(member, cluster.member(1));
		cluster.simulation().network().inbound(member.address(), opensForUdp ? null : NO_UDP);
		firewall.clear();
		cluster.awaitAgreement(Duration.ofSeconds(10));
		assertThat(member.memberlist().isActive()).isTrue();
		assertThat(this.log.messagesAt(Level.INFO)).containsOnlyOnce("This member takes part in the cluster again");
	}

	@Test
	void aMemberThatDiagnosesItselfStaysOutUntilTheFirewallOpens() {
		SimulatedCluster cluster = Memberlists.cluster(1);
		SimulatedMember peer = cluster.start("a");
		InternalSimulation.of(cluster.simulation())
			.decorateTransports((factory) -> (options) -> boundToAllInterfaces(factory.bind(options)));
		SimulatedMember member = cluster.startMemberlist("x", (config) -> withSeed(config, peer)
			.withNetwork((network) -> network.withAdvertiseAddress(network.bindAddress())));
		cluster.awaitAgreement(Duration.ofSeconds(10));
		cluster.simulation().network().inbound(member.address(), NO_UDP);
		Middleboxes firewall = cluster.simulation().network().middleboxes();
		firewall.reject(peer.address(), member.address());
		cluster.advance(Duration.ofMinutes(1));
		assertThatHasStayedOut(member, peer);
		peer.clearEvents();
		for (int i = 0; i < 5; i++) {
			cluster.await(member.memberlist().diagnose());
			assertThat(member.memberlist().isActive()).as("isActive after a diagnosis").isFalse();
			cluster.advance(Duration.ofSeconds(15));
		}
		assertThat(peer.memberEvents("x")).isEmpty();
		cluster.simulation().network().inbound(member.address(), null);
		firewall.clear();
		cluster.awaitAgreement(Duration.ofSeconds(10));
		assertThat(member.memberlist().isActive()).isTrue();
		assertThat(peer.memberEvents("x")).containsExactly(MemberChange.JOINED);
	}

	@Test
	void theLastMemberIsActiveAlthoughNothingReachesIt() {
		SimulatedCluster cluster = Memberlists.cluster(1);
		SimulatedMember a = cluster.start("a");
		SimulatedMember member = cluster.startMemberlist("x", (config) -> withSeed(withWrongAddress(config), a));
		cluster.awaitAsserted(() -> assertThat(member.memberlist().isActive()).as("isActive").isFalse(),
				Duration.ofSeconds(30));
		a.stop();
		cluster.awaitAsserted(() -> assertThat(member.memberlist().isActive()).as("isActive").isTrue(),
				Duration.ofSeconds(15));
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 3, 20 })
	@Tag("ci")
	void membersKeepTheirPlaceIfOnlyUdpIsBlocked(int size) {
		SimulatedCluster cluster = new Outages(size, size).world;
		cluster.simulation().network().conditions(NO_UDP);
		cluster.start("new").join(cluster.member(1));
		for (int second = 0; second < 240; second++) {
			cluster.advance(Duration.ofSeconds(1));
			assertThat(cluster.members()).allMatch((member) -> member.memberlist().isActive());
		}
		assertThat(cluster.members()).flatMap(SimulatedMember::memberEvents)
			.allMatch((event) -> event.type() == MemberChange.JOINED);
		assertThat(this.log.messagesAt(Level.WARN)).hasSize(size + 1).allMatch((line) -> line.contains("not by UDP"));
	}

	@Test
	@Tag("slow")
	void membersOfALargeClusterKeepTheirPlaceIfOnlyUdpIsBlocked() {
		membersKeepTheirPlaceIfOnlyUdpIsBlocked(200);
	}

	/** Like Go members, these peers do not contact a member that has failed. */
	@Test
	void aMemberWithoutUdpReturnsFromAPauseByItself() {
		SimulatedCluster cluster = Memberlists.cluster(1,
				(config) -> config.withSeeds((seeds) -> seeds.withRetry((retry) -> retry.withEnabled(false))));
		SimulatedMember member = cluster.form(3).get(2);
		cluster.simulation().network().conditions(NO_UDP);
		member.pause(Duration.ofSeconds(15));
		cluster.advance(Duration.ofSeconds(15));
		assertThat(Memberlists.everyoneSees(cluster, member.name(), MemberStatus.FAILED)).isTrue();
		cluster.awaitAgreement(Duration.ofMinutes(1));
		assertThat(this.log.messagesAt(Level.WARN)).noneMatch((line) -> line.contains("cannot reach this member"));
	}

	@Test
	void aMemberDoesNotTakeThePingOfItsOwnDiagnosisForContactByAPeer() throws IOException {
		SimulatedCluster cluster = Memberlists.cluster(1);
		SimulatedMember seed = cluster.startMemberlist("seed", (config) -> config
			.withTransport((transport) -> transport.withCidrsAllowed(List.of(CidrBlock.parse("10.0.0.1/32")))));
		InetAddress address = FakeNetwork.ip("10.0.0.2");
		MemberlistConfig config = withSeed(
				MemberlistConfig.lan("x").withEncryption((encryption) -> encryption.withRequired(false)), seed)
			.withNetwork((network) -> network.withBindAddress(address).withAdvertiseAddress(address));
		Memberlist member = InternalMemberlist.create(config, Delegates.none(), (options) -> boundToAllInterfaces(
				InternalSimulation.of(cluster.simulation()).transportFactory().bind(options)));
		member.start();
		cluster.await(member.diagnose());
		cluster.advance(Duration.ofSeconds(20));
		assertThat(this.log.messagesAt(Level.WARN))
			.filteredOn((line) -> line.contains("no other member has contacted it"))
			.hasSize(1);
	}

	private static void assertThatHasStayedOut(SimulatedMember member, SimulatedMember observer) {
		assertThat(observer.memberEvents(member.name())).filteredOn(MemberChange.FAILED::equals).hasSizeBetween(1, 2);
		assertThat(observer.alive()).doesNotContain(member.name());
		assertThat(member.memberlist().isActive()).isFalse();
		assertThat(observer.memberlist().isActive()).isTrue();
	}

	/**
	 * A diagnosis pings the advertised address only if it differs from the bound one, and
	 * the simulator cannot bind the wildcard address.
	 */
	private static Transport boundToAllInterfaces(Transport transport) {
		InetSocketAddress wildcard = new InetSocketAddress(FakeNetwork.ip("0.0.0.0"),
				transport.boundAddress().getPort());
		return (Transport) Proxy.newProxyInstance(Transport.class.getClassLoader(), new Class<?>[] { Transport.class },
				(proxy, method, arguments) -> method.getName().equals("boundAddress") ? wildcard
						: method.invoke(transport, arguments));
	}

	private static MemberlistConfig withWrongAddress(MemberlistConfig config) {
		return config.withNetwork((network) -> network.withAdvertiseAddress(NOWHERE));
	}

	private static MemberlistConfig withSeed(MemberlistConfig config, SimulatedMember seed) {
		return config.withSeeds((seeds) -> seeds.withAddresses(List.of(seed.joinAddress())));
	}

}
