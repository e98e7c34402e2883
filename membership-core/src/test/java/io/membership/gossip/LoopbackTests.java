package io.membership.gossip;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.testing.Ports;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** What only real sockets can show. */
class LoopbackTests {

	private final NettyTransportFactory transports = new NettyTransportFactory();

	private final List<Memberlist> started = new ArrayList<>();

	@AfterEach
	void stop() {
		this.started.forEach(Memberlist::close);
		this.transports.close();
	}

	@Test
	void thePortIsFreeAfterShutdown() throws IOException {
		Memberlist a = start("a", (config) -> config.withNetwork((network) -> network.withBindPort(Ports.reserve())));
		InetSocketAddress address = a.localMember().address();
		a.close();
		assertThat(a.isRunning()).isFalse();
		new DatagramSocket(address).close();
		try (ServerSocket socket = new ServerSocket()) {
			socket.setReuseAddress(true);
			socket.bind(address);
		}
		Memberlist again = start("a",
				(config) -> config.withNetwork((network) -> network.withBindPort(address.getPort())));
		assertThat(again.localMember().address()).isEqualTo(address);
	}

	@Test
	void membersJoinOverIpv6OnLoopback() throws IOException {
		InetAddress loopback = InetAddress.getByName("::1");
		try (ServerSocket socket = new ServerSocket()) {
			socket.bind(new InetSocketAddress(loopback, 0));
		}
		catch (IOException ex) {
			Assumptions.abort("this machine has no IPv6");
		}
		Memberlist a = start("a", (config) -> config.withNetwork((network) -> network.withBindAddress(loopback)));
		Memberlist b = start("b", (config) -> config.withNetwork((network) -> network.withBindAddress(loopback)));
		join(b, "[::1]:" + a.localMember().address().getPort());
		assertThat(a.gossipMember("b").orElseThrow().address().getAddress()).isEqualTo(loopback);
	}

	@EnabledIf("io.membership.testing.Ports#hasSeveralLoopbackAddresses")
	@Test
	void aMemberIsReachedAtAnAdvertisedAddressThatDiffersFromItsBindAddress() throws IOException {
		Memberlist a = start("a", (config) -> config);
		InetAddress advertised = InetAddress.getByName("127.0.0.2");
		Memberlist b = start("b", (config) -> config.withEncryption((encryption) -> encryption.withRequired(false))
			.withNetwork((network) -> network.withBindAddress(null).withAdvertiseAddress(advertised)));
		join(b, "127.0.0.1:" + a.localMember().address().getPort());
		assertThat(a.gossipMember("b").orElseThrow().address().getAddress()).isEqualTo(advertised);
		await("an answer within the probe timeout").ignoreExceptions()
			.untilAsserted(() -> assertThat(a.ping(a.gossipMember("b").orElseThrow()).join()).isPositive());
		a.sendReliable(a.gossipMember("b").orElseThrow(), new byte[] { 1 }).join();
	}

	private void join(Memberlist joiner, String address) {
		assertThat(joiner.join(List.of(address)).join().reached()).isEqualTo(1);
		eventually(() -> assertThat(this.started).allSatisfy((list) -> assertThat(list.gossipMembers()).hasSize(2)));
	}

	private Memberlist start(String name, UnaryOperator<MemberlistConfig> more) throws IOException {
		MemberlistConfig config = Memberlists.onLoopback(name);
		Memberlist list = InternalMemberlist.create(more.apply(config), Delegates.none(), this.transports);
		list.start();
		this.started.add(list);
		return list;
	}

}
