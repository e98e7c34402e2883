package io.membership.gossip;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

import ch.qos.logback.classic.Level;
import io.membership.MemberChange;
import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.ExtensionHandler;
import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.LinkConditions;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The machine changes its network while a member is running. */
class LostAddressTests {

	private final SimulatedCluster cluster = Memberlists.cluster(1);

	private final FakeNetwork network = new FakeNetwork().link("wlan0", 2, "10.0.0.1");

	@AutoClose
	private final RecordedLog log = new RecordedLog("io.membership.gossip.internal.diagnosis", Level.WARN);

	@Test
	void aLostAddressIsReportedOnceAndKeptUntilItReturns() throws IOException {
		Memberlist member = start((network) -> network);
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(InternalMemberlist.of(member).metrics().isAddressLost()).isFalse();
		moveTo("192.168.1.7");
		assertThat(InternalMemberlist.of(member).metrics().isAddressLost()).isTrue();
		assertThat(member.isActive()).as("a lone member keeps working").isTrue();
		assertThat(member.localMember().address().getAddress()).isEqualTo(FakeNetwork.ip("10.0.0.1"));
		assertThat(this.log.messages()).singleElement()
			.asString()
			.contains("no longer has the address 10.0.0.1", "Restart");
		moveTo("10.0.0.1");
		assertThat(InternalMemberlist.of(member).metrics().isAddressLost()).isFalse();
	}

	/** Otherwise, creating a map would block until the application is restarted. */
	@Test
	void aMemberWithoutItsAddressCanConcludeThatNobodyHasAState() throws IOException {
		Memberlist member = start((network) -> network);
		AtomicReference<ExtensionHost> host = new AtomicReference<>();
		InternalMemberlist.of(member).getOrCreateExtension(() -> (started) -> {
			host.set(started);
			return ExtensionHandler.NONE;
		});
		moveTo("192.168.1.7");
		assertThat(host.get().isRejoining()).isFalse();
	}

	@Test
	void aMemberWithoutItsAddressStaysFailedUntilTheAddressReturns() throws IOException {
		Memberlist member = start((network) -> network);
		InetSocketAddress address = member.localMember().address();
		SimulatedMember peer = this.cluster.startMemberlist("b",
				new InetSocketAddress(FakeNetwork.ip("10.0.0.2"), 7946), (config) -> config, Delegates.none());
		this.cluster.await(member.join(List.of(peer.joinAddress())));
		// the connections that it opens from its new address still work
		this.cluster.simulation().network().inbound(address, LinkConditions.GOOD.withPacketsBlocked());
		moveTo("192.168.1.7");
		this.cluster.advance(Duration.ofMinutes(3));
		assertThat(peer.memberEvents("a")).containsOnlyOnce(MemberChange.JOINED, MemberChange.FAILED);
		assertThat(member.isActive()).isFalse();
		assertThat(InternalMemberlist.of(peer.memberlist()).metrics().healthScore()).isLessThan(4);
		assertThat(this.cluster.await(member.diagnose()).findings().get(0).problem())
			.contains("no longer has the address 10.0.0.1");

		this.cluster.simulation().network().inbound(address, null);
		moveTo("10.0.0.1");
		assertThat(peer.alive()).contains("a");
		assertThat(member.isActive()).isTrue();
	}

	@Test
	void aConfiguredAdvertiseAddressDoesNotHaveToBeLocal() throws IOException {
		Memberlist member = start((network) -> network.withAdvertiseAddress(FakeNetwork.ip("203.0.113.9")));
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(InternalMemberlist.of(member).metrics().isAddressLost()).isFalse();
		assertThat(this.log.messages()).isEmpty();
	}

	@Test
	void aFailedLookupDoesNotWithdrawTheMember() throws IOException {
		start((network) -> network);
		this.cluster.advance(Duration.ofMinutes(1));
		this.network.failingLookups = 1;
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.log.messages()).isEmpty();
	}

	@Test
	void aFailedLookupDoesNotBringBackALostAddress() throws IOException {
		Memberlist member = start((network) -> network);
		moveTo("192.168.1.7");
		this.network.failingLookups = Integer.MAX_VALUE;
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(InternalMemberlist.of(member).metrics().isAddressLost()).isTrue();
	}

	private void moveTo(String address) {
		this.network.interfaces().clear();
		this.network.link("wlan0", 2, address);
		this.cluster.advance(Duration.ofMinutes(1));
	}

	private Memberlist start(UnaryOperator<NetworkConfig> more) throws IOException {
		MemberlistConfig config = MemberlistConfig.lan("a")
			.withEncryption((encryption) -> encryption.withRequired(false))
			.withNetwork((network) -> more.apply(network.withBindAddress(FakeNetwork.ip("10.0.0.1"))));
		Memberlist member = InternalMemberlist.create(config, Delegates.none(), (options) -> onTheFakeNetwork(
				InternalSimulation.of(this.cluster.simulation()).transportFactory().bind(options)));
		member.start();
		return member;
	}

	private Transport onTheFakeNetwork(Transport transport) {
		return (Transport) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Transport.class },
				(proxy, method, arguments) -> method.getName().equals("hostNetwork") ? this.network
						: method.invoke(transport, arguments));
	}

}
