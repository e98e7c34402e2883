package io.membership.seeds;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

import io.membership.gossip.ArrivalState;
import io.membership.gossip.Delegates;
import io.membership.gossip.FakeNetwork;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.Memberlists;
import io.membership.internal.runtime.dns.JndiDns;
import io.membership.internal.runtime.dns.SearchDomains;
import io.membership.internal.runtime.dns.SystemDns;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which missing names delay a new member. It runs in virtual time, and asks a name
 * server on loopback that stands in for the one in its {@code resolv.conf}.
 */
class FirstStartTests {

	private static final String DOCKER = "nameserver 127.0.0.11\nsearch lan\noptions ndots:0";

	private static final String NO_DIRECT_LOOKUP = "";

	private static final int SERVFAIL = 2;

	private final SimulatedCluster cluster = Memberlists.cluster(5);

	private final InetSocketAddress own = this.cluster.simulation().nextAddress();

	/** What the system's resolver knows. */
	private final Map<String, InetAddress> system = new HashMap<>();

	@AutoClose
	private final TinyDnsServer dns = new TinyDnsServer();

	@TempDir
	private Path folder;

	FirstStartTests() throws IOException {
	}

	@Test
	@Verifies("startup-missing-answers")
	void withoutADirectLookupAMemberFindsItsClusterAfterAnOutage() {
		SimulatedMember old = this.cluster.startMemberlist("old", (config) -> config);
		use(NO_DIRECT_LOOKUP);
		SimulatedMember member = start("orders.test");
		assertThat(stateAfter(25, member)).isEqualTo(ArrivalState.SEARCHING);
		this.system.put("orders.test", old.address().getAddress());
		assertThat(stateAfter(3, member)).isEqualTo(ArrivalState.FOUND);
	}

	@Test
	void withoutADirectLookupAMissingNameCostsTheMinuteAlthoughTheOwnNameResolves() {
		use(NO_DIRECT_LOOKUP);
		this.system.put("node-1", this.own.getAddress());
		assertStartsAfterTheMinute(start("node-1", "node-2"));
	}

	@Test
	void withoutADirectLookupNamesThatResolveCostNothing() {
		use(NO_DIRECT_LOOKUP);
		this.system.put("node-1", this.own.getAddress());
		this.system.put("node-2", this.cluster.simulation().nextAddress().getAddress());
		assertStartsAfterTheGrace(start("node-1", "node-2"));
	}

	@Test
	void aMemberThatIsBoundToLoopbackDoesNotWaitForAnUnknownName() {
		use(NO_DIRECT_LOOKUP);
		InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
		assertStartsAfterTheGrace(this.cluster.startMemberlist("new", new InetSocketAddress(loopback, 7001),
				seeds("orders.test"), Delegates.none()));
	}

	@Test
	void aLaptopWithSystemdResolvedStartsWithTheSeedOfAKubernetesCluster() {
		use("nameserver 127.0.0.53");
		this.dns.replying(SERVFAIL, ".local");
		assertStartsAfterTheGrace(start("orders-gossip.shop.svc.cluster.local"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void dockerKnowsTheMemberSoTheOtherContainersAreNotRunning(boolean alsoInHostsFile) throws IOException {
		use(DOCKER);
		register("node-1", this.own.getAddress());
		if (alsoInHostsFile) {
			listInHostsFile("node-1");
		}
		this.dns.replying(SERVFAIL, "node-2").replying(SERVFAIL, ".lan");
		assertStartsAfterTheGrace(start("node-1", "node-2"));
	}

	@Test
	void aClusterWithoutAnUpstreamServerKnowsThePodSoTheOthersAreNotRunning() throws IOException {
		use("nameserver 10.96.0.10\nsearch svc lan\noptions ndots:5");
		register("orders-0.orders.svc", this.own.getAddress());
		this.dns.replying(SERVFAIL, ".orders").replying(SERVFAIL, ".lan");
		assertStartsAfterTheGrace(start("orders-0.orders", "orders-1.orders:" + this.own.getPort()));
	}

	@Test
	@Verifies("startup-missing-answers")
	void theHostsFileDoesNotShowThatTheNameServerWorks() throws IOException {
		SimulatedMember old = this.cluster.startMemberlist("old", (config) -> config);
		use(DOCKER);
		listInHostsFile("node-1");
		this.dns.replying(SERVFAIL, "");
		SimulatedMember member = start("node-1", "node-2");
		assertThat(stateAfter(25, member)).isEqualTo(ArrivalState.SEARCHING);
		this.system.put("node-2", old.address().getAddress());
		assertThat(stateAfter(3, member)).isEqualTo(ArrivalState.FOUND);
	}

	@Test
	void theHostsFileDoesNotCountIfALocalServerServesIt() throws IOException {
		use("nameserver 127.0.0.53\nsearch lan");
		listInHostsFile("node-1.eu");
		register("node-1.eu", this.own.getAddress());
		this.dns.replying(SERVFAIL, ".lan");
		assertStartsAfterTheMinute(start("node-1.eu", "node-2.eu"));
	}

	@Test
	void localhostDoesNotShowThatTheNameServerWorks() throws IOException {
		InetAddress loopback = InetAddress.getLoopbackAddress();
		use(DOCKER);
		this.system.put("localhost", loopback);
		register("localhost", loopback);
		this.dns.replying(SERVFAIL, "node-2").replying(SERVFAIL, ".lan");
		giveTheHostANetwork();
		assertStartsAfterTheMinute(startAdvertisingLoopback(seeds("localhost", "node-2")));
	}

	@Test
	void theOwnNameSaysNothingAboutAnotherDomain() throws IOException {
		use(DOCKER);
		register("node-1", this.own.getAddress());
		this.dns.replying(SERVFAIL, ".test").replying(SERVFAIL, ".lan");
		assertStartsAfterTheMinute(start("node-1", "node-2.test"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("ci")
	void aSeedThatResolvesDoesNotHideThatAnotherLookupFails(boolean isOwn) throws IOException {
		use("nameserver 10.96.0.10");
		register("node-1.test", (isOwn ? this.own : this.cluster.simulation().nextAddress()).getAddress());
		this.dns.replying(SERVFAIL, "node-2.test");
		assertStartsAfterTheMinute(start("node-1.test", "node-2.test"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Verifies("startup-missing-answers")
	void withoutANetworkAMissingNameFailsTheStart(boolean provider) {
		use("nameserver 127.0.0.53");
		this.dns.replying(SERVFAIL, "");
		UnaryOperator<MemberlistConfig> seeds = provider
				? (config) -> config.withSeeds((each) -> each.withProvider(List::of)) : seeds("node-1", "node-2");
		assertFailsAfterTheMinute(startAdvertisingLoopback(seeds));
	}

	@Test
	void withoutANetworkSeedsOnLoopbackCostNothing() {
		use("nameserver 127.0.0.53");
		this.system.put("localhost", InetAddress.getLoopbackAddress());
		assertStartsAfterTheGrace(startAdvertisingLoopback(seeds("localhost:7002")));
	}

	private void assertStartsAfterTheGrace(SimulatedMember member) {
		assertThat(stateAfter(13, member)).isEqualTo(ArrivalState.FIRST);
	}

	private void assertStartsAfterTheMinute(SimulatedMember member) {
		assertThat(stateAfter(59, member)).isEqualTo(ArrivalState.SEARCHING);
		assertThat(stateAfter(3, member)).isEqualTo(ArrivalState.FIRST);
	}

	private void assertFailsAfterTheMinute(SimulatedMember member) {
		assertThat(stateAfter(59, member)).isEqualTo(ArrivalState.SEARCHING);
		assertThat(stateAfter(3, member)).isEqualTo(ArrivalState.FAILED);
	}

	private ArrivalState stateAfter(int seconds, SimulatedMember member) {
		this.cluster.advance(Duration.ofSeconds(seconds));
		return InternalMemberlist.of(member.memberlist()).arrivalState();
	}

	private void use(String resolvConf) {
		JndiDns client = new JndiDns(this.dns.servers());
		SystemDns names = new SystemDns(this::askSystem, () -> client, () -> SearchDomains.parse(resolvConf),
				this.folder.resolve("hosts"));
		InternalSimulation.of(this.cluster.simulation()).resolveHostsWith(() -> names, names);
	}

	private InetAddress[] askSystem(String host) throws UnknownHostException {
		InetAddress address = this.system.get(host.toLowerCase(Locale.ROOT));
		if (address == null) {
			throw new UnknownHostException(host);
		}
		return new InetAddress[] { address };
	}

	private void register(String host, InetAddress address) throws IOException {
		this.dns.address(host, address.getHostAddress());
	}

	private void listInHostsFile(String host) throws IOException {
		Files.writeString(this.folder.resolve("hosts"), this.own.getHostString() + " " + host + "\n");
		this.system.put(host, this.own.getAddress());
	}

	private SimulatedMember start(String... hosts) {
		return this.cluster.startMemberlist("new", this.own, seeds(hosts), Delegates.none());
	}

	private void giveTheHostANetwork() {
		new FakeNetwork().link("eth0", 2, this.own.getHostString()).installIn(this.cluster.simulation());
	}

	/** A simulated host has no network interfaces, so such a member is offline. */
	private SimulatedMember startAdvertisingLoopback(UnaryOperator<MemberlistConfig> seeds) {
		return this.cluster.startMemberlist("new", this.own,
				(config) -> seeds.apply(config)
					.withNetwork((network) -> network.withAdvertiseAddress(InetAddress.getLoopbackAddress())),
				Delegates.none());
	}

	private static UnaryOperator<MemberlistConfig> seeds(String... hosts) {
		return (config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of(hosts)));
	}

}
