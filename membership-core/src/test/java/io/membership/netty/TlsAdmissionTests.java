package io.membership.netty;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.runtime.PacketProtocol;
import io.membership.runtime.TlsEngines;
import io.membership.runtime.Transport;
import io.membership.runtime.TransportDrop;
import io.membership.runtime.TransportOptions;
import io.membership.testing.Eventually;
import io.membership.testing.ShiftedClock;
import io.membership.testing.TestCertificates;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** Only peers with a certificate that is still trusted reach the protocol. */
class TlsAdmissionTests {

	private static final Duration PAST_EXPIRY = Duration.ofDays(200 * 365);

	private final NettyTransportFactory factory = new NettyTransportFactory(1, Sockets.NIO);

	@AfterEach
	void close() {
		this.factory.close();
	}

	@Test
	void aPeerWithARefusedCertificateNeitherSendsNorReceivesDatagrams() throws IOException {
		TestNode member = node(new Engines(), PacketProtocol.UDP);
		TestNode refused = node(TestTls.engines(TestCertificates.STRANGER), PacketProtocol.UDP);
		assertThat(failureOfPacket(refused, member)).isInstanceOf(IOException.class);
		assertThat(failureOfPacket(member, refused)).hasMessageContaining("PKIX path building failed");
		assertThat(member.drops).contains(TransportDrop.TLS_REFUSED);
		assertThat(member.packets).isEmpty();
		assertThat(refused.packets).isEmpty();
	}

	@Test
	void datagramsOfAnySizeWithoutAHandshakeAreDropped() throws IOException {
		TestNode member = node(new Engines(), PacketProtocol.UDP);
		try (DatagramSocket socket = new DatagramSocket(TestNode.LOOPBACK)) {
			for (int size : List.of(1, Ticket.HEADER_BYTES, Ticket.HEADER_BYTES + 1, 1400)) {
				socket.send(new DatagramPacket(new byte[size], size, member.address()));
			}
		}
		await("the drops").until(() -> member.drops.size() == 3);
		assertThat(member.drops).containsOnly(TransportDrop.NOT_ADMITTED);
		assertThat(member.packets).isEmpty();
	}

	@Test
	void aDatagramIsAcceptedFromAnyAddressButNotWithOtherContent() throws IOException {
		TestNode member = node(new Engines(), PacketProtocol.UDP);
		byte[] ticket = requestTicket(member);
		byte[] datagram = new Ticket(ticket, new PeerTrust(new Engines(), 0, 0)).sign(Ticket.newMac(),
				new byte[] { 1 });
		byte[] forged = datagram.clone();
		forged[Ticket.HEADER_BYTES] = 2;
		try (DatagramSocket socket = new DatagramSocket(TestNode.LOOPBACK)) {
			socket.send(new DatagramPacket(forged, forged.length, member.address()));
			socket.send(new DatagramPacket(datagram, datagram.length, member.address()));
		}
		await("both datagrams").until(() -> !member.packets.isEmpty() && !member.drops.isEmpty());
		assertThat(firstBytes(member)).containsExactly(1);
		assertThat(member.drops).containsExactly(TransportDrop.NOT_ADMITTED);
	}

	@Test
	void noDatagramIsLostOrDuplicatedWhenTheReceiverReloads() throws IOException {
		Engines engines = new Engines();
		TestNode member = node(engines, PacketProtocol.UDP);
		TestNode peer = node(new Engines(), PacketProtocol.UDP);
		deliver(peer, member, 0);
		engines.reload(TestTls.context(TestCertificates.RENEWED));
		peer.onLoop(() -> IntStream.range(1, 20)
			.forEach((i) -> peer.transport.sendPacket(member.address(), new byte[] { (byte) i }, null)));
		await("all packets").until(() -> member.packets.size() >= 20);
		assertThat(firstBytes(member)).containsExactlyInAnyOrderElementsOf(IntStream.range(0, 20).boxed().toList());
	}

	@Test
	void theProofOfAdmissionCountsTowardThePacketSize() throws IOException {
		MemberlistConfig config = MemberlistConfig.lan("a")
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0));
		TlsEngines engines = new Engines();
		try (Memberlist plain = Memberlist.create(config, Delegates.none(), this.factory);
				Memberlist secure = Memberlist.create(config.withTransport((transport) -> transport.withTls(engines)),
						Delegates.none(), this.factory)) {
			plain.start();
			secure.start();
			assertThat(secure.maxBroadcastBytes()).isEqualTo(plain.maxBroadcastBytes() - Ticket.HEADER_BYTES);
		}
	}

	@Test
	void packetsThatWaitForASilentPeerAreBounded() throws IOException {
		TestNode member = node(new Engines(), PacketProtocol.UDP);
		AtomicLong refused = new AtomicLong();
		try (ServerSocket silent = new ServerSocket(0, 1, TestNode.LOOPBACK.getAddress())) {
			InetSocketAddress address = (InetSocketAddress) silent.getLocalSocketAddress();
			member.onLoop(() -> IntStream.range(0, 160)
				.forEach((i) -> member.transport.sendPacket(address, new byte[1024], (cause) -> refused
					.addAndGet(String.valueOf(cause.getMessage()).startsWith("too many") ? 1 : 0))));
			await("the refusals").until(() -> refused.get() == 160 - 16);
		}
	}

	@ParameterizedTest
	@EnumSource
	void anExpiredCertificateStopsWorkingOnOpenAndResumedConnections(PacketProtocol packets) throws IOException {
		Engines engines = new Engines();
		TestNode member = node(engines, packets);
		TestNode peer = node(new Engines(), packets);
		deliver(peer, member, 1);
		deliver(member, peer, 1);
		engines.clock.shift(PAST_EXPIRY);
		// the JDK uses the real time, so it accepts the certificate as if it resumed
		peer.send(member.address(), new byte[] { 2 });
		await("the refusal").until(() -> member.drops.contains(TransportDrop.TLS_REFUSED));
		assertThat(peer.exchange(member.address(), TestFrames.frame(1), TestNode.TIMEOUT).failure()).isNotNull();
		assertThat(member.exchange(peer.address(), TestFrames.frame(1), TestNode.TIMEOUT).failure())
			.hasMessageContaining("its certificate has expired");
		assertThat(firstBytes(member)).containsOnly(1);
		assertThat(member.frames).isEmpty();
		assertThat(peer.frames).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	void aCertificateStopsWorkingWhenItsAuthorityIsRemoved(PacketProtocol packets) throws IOException {
		Engines engines = new Engines();
		TestNode member = node(engines, packets, Duration.ofSeconds(1));
		TestNode peer = node(new Engines(), packets);
		await("a packet").until(() -> {
			peer.send(member.address(), new byte[] { 1 });
			return !member.packets.isEmpty();
		});
		engines.reload(((JdkSslContext) SslContextBuilder
			.forServer(TestCertificates.MEMBER.certificate(), TestCertificates.MEMBER.key())
			.sslProvider(SslProvider.JDK)
			.trustManager(TestCertificates.STRANGER.certificate())
			.build()).context());
		await("the refusal").until(() -> {
			peer.send(member.address(), new byte[] { 1 });
			return member.drops.contains(TransportDrop.TLS_REFUSED);
		});
		peer.send(member.address(), new byte[] { 2 });
		assertThat(peer.exchange(member.address(), TestFrames.frame(1), TestNode.TIMEOUT).failure()).isNotNull();
		assertThat(firstBytes(member)).containsOnly(1);
		assertThat(member.frames).isEmpty();
	}

	@Test
	void aReloadClosesAnIdleConnectionWithoutTheResetThatMeansAnExit() throws IOException {
		Engines engines = new Engines();
		TestNode member = node(engines, PacketProtocol.UDP, Duration.ofSeconds(1));
		TestNode peer = node(new Engines(), PacketProtocol.UDP);
		member.onFrame = (frame, reply) -> reply.hold(frame.bytes(), true);
		CompletableFuture<Boolean> reset = new CompletableFuture<>();
		// the short stream timeout may end an attempt on a busy machine
		await("an open stream").until(() -> hold(peer, member, reset));
		engines.reload(TestTls.context(TestCertificates.RENEWED));
		assertThat(result(reset, "the end of the stream")).isFalse();
	}

	private static boolean hold(TestNode from, TestNode to, CompletableFuture<Boolean> wasReset) {
		CompletableFuture<Boolean> held = new CompletableFuture<>();
		from.onLoop(() -> from.transport.exchange(to.address(), TestFrames.frame(1), TestNode.TIMEOUT,
				new Transport.ExchangeCallback() {

					@Override
					public boolean keepOpen(Runnable close) {
						return true;
					}

					@Override
					public void closed(boolean reset) {
						wasReset.complete(reset);
					}

					@Override
					public void completed(byte[] reply) {
						held.complete(true);
					}

					@Override
					public void failed(Throwable cause) {
						held.complete(false);
					}

				}));
		return held.join();
	}

	private static byte[] requestTicket(TestNode from) throws IOException {
		try (Socket socket = TestTls.context(TestCertificates.MEMBER)
			.getSocketFactory()
			.createSocket(from.address().getAddress(), from.address().getPort())) {
			socket.setSoTimeout((int) Eventually.LIMIT.toMillis());
			socket.getOutputStream().write(TicketRequest.MARKER);
			return socket.getInputStream().readNBytes(Ticket.BYTES);
		}
	}

	private static void deliver(TestNode from, TestNode to, int value) {
		from.send(to.address(), new byte[] { (byte) value });
		await("the packet").until(() -> firstBytes(to).contains(value));
	}

	private static Throwable failureOfPacket(TestNode from, TestNode to) {
		CompletableFuture<Throwable> failure = new CompletableFuture<>();
		from.onLoop(() -> from.transport.sendPacket(to.address(), new byte[] { 1 }, failure::complete));
		return result(failure, "the failure");
	}

	private static List<Integer> firstBytes(TestNode node) {
		return node.packets.stream().map((packet) -> (int) packet.bytes()[0]).toList();
	}

	private TestNode node(TlsEngines engines, PacketProtocol packets) throws IOException {
		return node(engines, packets, Eventually.LIMIT);
	}

	/** A stream timeout below ten seconds is also the interval of the checks. */
	private TestNode node(TlsEngines engines, PacketProtocol packets, Duration streamTimeout) throws IOException {
		TransportOptions options = TestTls.withStreamTimeout(streamTimeout, TestTls.options(engines, packets));
		return new TestNode(this.factory, options).start();
	}

	private static final class Engines implements TlsEngines {

		private final ShiftedClock clock = new ShiftedClock();

		private final AtomicLong generation = new AtomicLong();

		private volatile SSLContext context;

		Engines() throws IOException {
			this.context = TestTls.context(TestCertificates.MEMBER);
		}

		void reload(SSLContext reloaded) {
			this.context = reloaded;
			this.generation.incrementAndGet();
		}

		@Override
		public SSLEngine create(InetSocketAddress peer) {
			return this.context.createSSLEngine(peer.getHostString(), peer.getPort());
		}

		@Override
		public long generation() {
			return this.generation.get();
		}

		@Override
		public Clock clock() {
			return this.clock;
		}

	}

}
