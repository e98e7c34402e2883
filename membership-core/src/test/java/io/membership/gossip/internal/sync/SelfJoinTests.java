package io.membership.gossip.internal.sync;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import ch.qos.logback.classic.Level;
import io.membership.gossip.Delegates;
import io.membership.gossip.JoinResult;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.Memberlists;
import io.membership.gossip.internal.node.GossipCore;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import static org.assertj.core.api.Assertions.assertThat;

/** Seeds that lead to the member itself. */
class SelfJoinTests {

	private static final String FIRST = "This member has found no established member, so it is the first of its cluster";

	@AutoClose
	private final RecordedLog log = new RecordedLog(Reconnector.class.getPackageName(), Level.INFO);

	@Test
	void aNameThatResolvesOnlyToTheMemberItselfIsRetriedSoon() throws IOException {
		SimulatedCluster cluster = Memberlists.cluster(23);
		InetSocketAddress mine = cluster.simulation().nextAddress();
		List<InetAddress> answer = new ArrayList<>(List.of(mine.getAddress()));
		MemberlistConfig config = MemberlistConfig.lan("first")
			.withNetwork((network) -> network.withBindAddress(mine.getAddress()).withBindPort(mine.getPort()))
			.withSeeds((seeds) -> seeds.withAddresses(List.of("cluster.example")));
		GossipCore core = new GossipCore(config, Delegates.none(), null,
				InternalSimulation.of(cluster.simulation()).transportFactory(),
				(host) -> answer.toArray(InetAddress[]::new));
		core.start();
		cluster.advance(Duration.ofSeconds(12));
		assertThat(this.log.messages()).containsExactly(FIRST);
		SimulatedMember second = cluster.start("second");
		answer.add(second.address().getAddress());
		cluster.await("the new address is joined", () -> Memberlists.unsuspected(second).contains("first"),
				Duration.ofSeconds(3));
		cluster.advance(Duration.ofSeconds(1));
		assertThat(this.log.messages()).containsExactly(FIRST, FIRST,
				"Joined the cluster through 10.0.0.2:7946 (1 of 1 seeds reached)");
	}

	@Test
	void aMemberThatIsItsOwnOnlySeedIsTheFirstOfItsCluster() {
		SimulatedCluster cluster = Memberlists.cluster(24);
		cluster.startMemberlist("first",
				(config) -> config.withSeeds((seeds) -> seeds.withAddresses(List.of("10.0.0.1:7946"))));
		cluster.advance(Duration.ofMinutes(5));
		assertThat(this.log.messages()).containsExactly(FIRST);
	}

	@Test
	void reachingItselfThroughALoadBalancerDoesNotCountAsAJoin() throws IOException {
		try (NettyTransportFactory transports = new NettyTransportFactory();
				Memberlist alone = start("alone", transports);
				Forwarder balancer = new Forwarder(alone.localMember().address())) {
			assertThat(alone.join(List.of(balancer.address())).join()).isEqualTo(new JoinResult(0, Map.of()));
			try (Memberlist other = start("other", transports)) {
				assertThat(other.join(List.of(balancer.address())).join()).isEqualTo(new JoinResult(1, Map.of()));
			}
		}
	}

	@EnabledIf("io.membership.testing.Ports#hasSeveralLoopbackAddresses")
	@Test
	void anotherAddressOfThisMachineIsRecognizedAsTheMemberItself() throws IOException {
		try (NettyTransportFactory transports = new NettyTransportFactory()) {
			MemberlistConfig config = Memberlists.onLoopback("alone")
				.withEncryption((encryption) -> encryption.withRequired(false))
				.withNetwork((network) -> network.withBindAddress(null));
			try (Memberlist alone = InternalMemberlist.create(config, Delegates.none(), transports)) {
				alone.start();
				int port = alone.localMember().address().getPort();
				assertThat(alone.join(List.of("127.0.0.1:" + port, "127.0.1.1:" + port, "[::1]:" + port)).join())
					.isEqualTo(new JoinResult(0, Map.of()));
			}
		}
	}

	private static Memberlist start(String name, NettyTransportFactory transports) throws IOException {
		MemberlistConfig config = Memberlists.onLoopback(name);
		Memberlist list = InternalMemberlist.create(config, Delegates.none(), transports);
		list.start();
		return list;
	}

	/** Passes connections on, as a load balancer does. */
	private static final class Forwarder implements AutoCloseable {

		private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());

		private final ExecutorService threads = Executors.newCachedThreadPool();

		private final InetSocketAddress target;

		Forwarder(InetSocketAddress target) throws IOException {
			this.target = target;
			this.threads.execute(this::accept);
		}

		String address() {
			return "127.0.0.1:" + this.server.getLocalPort();
		}

		private void accept() {
			while (!this.server.isClosed()) {
				try {
					Socket from = this.server.accept();
					Socket to = new Socket(this.target.getAddress(), this.target.getPort());
					this.threads.execute(() -> copy(from, to));
					this.threads.execute(() -> copy(to, from));
				}
				catch (IOException ex) {
					// closed
				}
			}
		}

		private static void copy(Socket from, Socket to) {
			try (InputStream in = from.getInputStream()) {
				in.transferTo(to.getOutputStream());
				to.shutdownOutput();
			}
			catch (IOException ex) {
				// one side has closed the connection
			}
		}

		@Override
		public void close() {
			try {
				this.server.close();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			this.threads.shutdownNow();
		}

	}

}
