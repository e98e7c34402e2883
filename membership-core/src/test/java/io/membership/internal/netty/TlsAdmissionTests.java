package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;

import io.membership.PacketProtocol;
import io.membership.TlsEngines;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportOptions;
import io.membership.testing.Eventually;
import io.membership.testing.ShiftedClock;
import io.membership.testing.TestCertificates;
import io.membership.testing.Verifies;
import io.netty.channel.ServerChannel;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Only peers with a certificate that is still trusted reach the protocol. */
class TlsAdmissionTests {

	private static final Duration PAST_EXPIRY = Duration.ofDays(200 * 365);

	private final NettyTransportFactory factory = new NettyTransportFactory(1, Sockets.NIO);

	@AfterEach
	void close() {
		this.factory.close();
	}

	@Test
	@Verifies("security-tls")
	void aPeerWithARefusedCertificateNeitherSendsNorReceivesPackets() throws IOException {
		TestNode member = node(new Engines());
		TestNode refused = node(TestTls.engines(TestCertificates.OTHER_AUTHORITY));
		refused.send(member.address(), new byte[] { 1 });
		await("the refusal").until(() -> member.drops.contains(TransportDrop.TLS_REFUSED));
		assertThat(failureOfPacket(member, refused)).hasMessageContaining("PKIX path building failed");
		assertThat(member.packets).isEmpty();
		assertThat(refused.packets).isEmpty();
	}

	@Test
	@Verifies("security-tls")
	void aMemberWithTlsHasNoUdpSocket() throws IOException {
		NettyTransport transport = (NettyTransport) node(new Engines()).transport;
		assertThat(transport.boundSockets()).singleElement().isInstanceOf(ServerChannel.class);
	}

	@Test
	void theTransportRefusesTlsWithUdp() throws IOException {
		TlsEngines engines = new Engines();
		assertThatIllegalArgumentException().isThrownBy(() -> TestTls.options(engines, PacketProtocol.UDP));
	}

	@Test
	void packetsThatWaitForASilentPeerAreBounded() throws IOException {
		TestNode member = node(new Engines());
		AtomicLong refused = new AtomicLong();
		try (ServerSocket silent = new ServerSocket(0, 1, TestNode.LOOPBACK.getAddress())) {
			InetSocketAddress address = (InetSocketAddress) silent.getLocalSocketAddress();
			member.onLoop(() -> IntStream.range(0, 160)
				.forEach((i) -> member.transport.sendPacket(address, new byte[1024], (cause) -> refused
					.addAndGet(String.valueOf(cause.getMessage()).startsWith("too many") ? 1 : 0))));
			await("the refusals").until(() -> refused.get() == 160 - PacketConnection.MAX_QUEUED_BYTES / 1024);
		}
	}

	@Test
	@Verifies({ "tls-expired", "security-certificate-expiry" })
	void anExpiredCertificateStopsWorkingOnOpenAndResumedConnections() throws IOException {
		Engines engines = new Engines();
		TestNode member = node(engines);
		TestNode peer = node(new Engines());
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

	@Test
	@Verifies("security-certificate-expiry")
	void aSilentPeerWithAnExpiredCertificateIsRefusedAtTheEndOfItsHandshake() throws IOException {
		Engines engines = new Engines();
		TestNode member = node(engines, Duration.ofHours(1));
		engines.clock.shift(PAST_EXPIRY);
		try (SSLSocket peer = (SSLSocket) TestTls.context(TestCertificates.RENEWED)
			.getSocketFactory()
			.createSocket(member.address().getAddress(), member.address().getPort())) {
			peer.startHandshake();
			await("the refusal").until(() -> member.drops.contains(TransportDrop.TLS_REFUSED));
			// a refusal by the periodic check would have read the generation again
			assertThat(engines.generationReads).hasValue(1);
		}
	}

	@Test
	@Verifies("security-certificate-expiry")
	void anIdleConnectionIsClosedWhenThePeersCertificateExpires() throws IOException {
		Engines engines = new Engines();
		TestNode member = node(engines, Duration.ofSeconds(1));
		TestNode peer = node(new Engines());
		member.onFrame = (frame, reply) -> reply.sendAndKeepOpen(frame.bytes(), true);
		CompletableFuture<Boolean> reset = new CompletableFuture<>();
		await("an open stream").until(() -> hold(peer, member, reset));
		engines.clock.shift(PAST_EXPIRY);
		assertThat(result(reset, "the end of the stream")).isFalse();
		assertThat(member.drops).contains(TransportDrop.TLS_REFUSED);
	}

	@Test
	@Verifies({ "tls-expired", "security-certificate-expiry" })
	void aCertificateStopsWorkingWhenItsAuthorityIsRemoved() throws IOException {
		Engines engines = new Engines();
		TestNode member = node(engines, Duration.ofSeconds(1));
		TestNode peer = node(new Engines());
		await("a packet").until(() -> {
			peer.send(member.address(), new byte[] { 1 });
			return !member.packets.isEmpty();
		});
		engines.reload(((JdkSslContext) SslContextBuilder
			.forServer(TestCertificates.MEMBER.certificate(), TestCertificates.MEMBER.key())
			.sslProvider(SslProvider.JDK)
			.trustManager(TestCertificates.OTHER_AUTHORITY.certificate())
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
	@Verifies({ "tls-renewed", "security-ca-replacement" })
	void aReloadClosesAnIdleConnectionWithoutTheResetThatSignalsAnExit() throws IOException {
		Engines engines = new Engines();
		TestNode member = node(engines, Duration.ofSeconds(1));
		TestNode peer = node(new Engines());
		member.onFrame = (frame, reply) -> reply.sendAndKeepOpen(frame.bytes(), true);
		CompletableFuture<Boolean> reset = new CompletableFuture<>();
		// the short stream timeout may end an attempt on a busy machine
		await("an open stream").until(() -> hold(peer, member, reset));
		engines.reload(TestTls.context(TestCertificates.RENEWED));
		assertThat(result(reset, "the end of the stream")).isFalse();
	}

	@Test
	@Tag("ci")
	@Verifies("tls-expired")
	void aReloadClosesAConnectionWithinAMinuteHoweverLongTheStreamTimeoutIs() throws IOException {
		Engines engines = new Engines();
		TestNode member = node(engines, Duration.ofHours(1));
		member.onFrame = (frame, reply) -> reply.sendAndKeepOpen(frame.bytes(), true);
		CompletableFuture<Boolean> closed = new CompletableFuture<>();
		assertThat(hold(node(new Engines()), member, closed)).isTrue();

		engines.reload(TestTls.context(TestCertificates.RENEWED));
		assertThat(closed).succeedsWithin(Duration.ofMinutes(1));
	}

	@Test
	@Verifies("tls-renewed")
	void aRenewalClosesAConnectionBeforeThePeerWouldRefuseTheOldCertificate() throws IOException {
		Engines engines = new Engines();
		engines.expiry = Instant.now().plus(Duration.ofDays(1));
		TestNode member = node(engines, Duration.ofSeconds(1));
		TestNode peer = node(new Engines());
		member.onFrame = (frame, reply) -> reply.sendAndKeepOpen(frame.bytes(), true);
		CompletableFuture<Boolean> reset = new CompletableFuture<>();
		await("an open stream").until(() -> hold(peer, member, reset));
		engines.expiry = Instant.now().plus(Duration.ofDays(2));
		engines.clock.shift(Duration.ofDays(1).minusMinutes(1));
		assertThat(result(reset, "the end of the stream")).isFalse();
		assertThat(member.drops).doesNotContain(TransportDrop.TLS_REFUSED);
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
					public void onClosed(boolean reset) {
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

	private TestNode node(TlsEngines engines) throws IOException {
		return node(engines, Eventually.TIMEOUT);
	}

	/** A stream timeout below ten seconds is also the interval of the checks. */
	private TestNode node(TlsEngines engines, Duration streamTimeout) throws IOException {
		TransportOptions options = TestTls.withStreamTimeout(streamTimeout,
				TestTls.options(engines, PacketProtocol.TCP));
		return new TestNode(this.factory, options).start();
	}

	private static final class Engines implements TlsEngines {

		private final ShiftedClock clock = new ShiftedClock();

		private final AtomicLong generation = new AtomicLong();

		private final AtomicLong generationReads = new AtomicLong();

		private volatile SSLContext context;

		private volatile Instant expiry = Instant.EPOCH;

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
			this.generationReads.incrementAndGet();
			return this.generation.get();
		}

		@Override
		public Optional<Instant> expiry() {
			return Optional.of(this.expiry);
		}

		@Override
		public Clock clock() {
			return this.clock;
		}

	}

}
