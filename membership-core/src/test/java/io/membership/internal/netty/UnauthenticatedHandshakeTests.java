package io.membership.internal.netty;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

import ch.qos.logback.classic.Level;
import io.membership.PacketProtocol;
import io.membership.TlsEngines;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportOptions;
import io.membership.testing.PrivateFields;
import io.membership.testing.RecordedLog;
import io.membership.testing.TestCertificates;
import io.membership.testing.Verifies;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** What a member with TLS holds for a peer whose certificate it has not verified. */
class UnauthenticatedHandshakeTests extends AllSockets {

	private static final int MAX_READ_BYTES = 64 * 1024;

	private InspectedTransport transport;

	private TestNode member;

	@BeforeEach
	void start() throws IOException {
		this.transport = new InspectedTransport(this.factory, this.sockets);
		this.member = new TestNode(this.transport, options(16 << 20)).start();
	}

	@AfterEach
	void stop() throws IOException {
		if (this.member != null) {
			this.transport.close();
		}
	}

	@Test
	@Verifies("bound-handshake-buffers")
	void aConnectionIsNotReadWhileItsHandshakeTaskWaits() throws IOException {
		this.transport.holdTasks();
		try (SocketChannel peer = SocketChannel.open(this.member.address())) {
			peer.write(ByteBuffer.wrap(HostileInput.clientHello("TLSv1.3")));
			await("the task").until(() -> this.transport.heldTasks() == 1);
			Channel connection = this.transport.awaitInboundChannel();
			peer.configureBlocking(false);
			for (int i = 0; i < 100; i++) {
				peer.write(ByteBuffer.allocate(MAX_READ_BYTES));
				assertThat(
						this.transport.onLoop(() -> InspectedTransport.bufferBytes(connection.pipeline().get("tls"))))
					.isZero();
			}
			eventually(() -> assertThat(this.transport.handshakeBufferBytes()).isBetween(1L, (long) MAX_READ_BYTES));
			assertThat(this.member.drops).isEmpty();
		}
		this.transport.releaseTasks();
		this.transport.awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-handshake-buffers")
	void waitingInputBeyondItsBudgetIsRefused() throws IOException {
		this.transport.close();
		this.member = new TestNode(this.transport, options(3000)).start();
		this.transport.holdTasks();
		byte[] input = HostileInput.concat(HostileInput.clientHello("TLSv1.3"), new byte[6000]);
		this.transport.send(input);
		this.transport.send(input);
		eventually(() -> assertThat(this.member.drops).containsOnly(TransportDrop.BYTE_BUDGET));
		this.transport.releaseTasks();
		this.transport.awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-tls-engine")
	void aHandshakeThatIsPaddedWithAlertsIsClosedAtItsByteLimit() throws IOException {
		this.transport.send(HostileInput.concat(HostileInput.clientHello("TLSv1.2"),
				HostileInput.warningAlerts(2_000_000), new byte[] { 22, 3, 3, 1, 0 }));
		await("the drop").until(() -> !this.member.drops.isEmpty());
		assertThat(this.member.drops).containsExactly(TransportDrop.TOO_LARGE);
		this.transport.awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-tls-engine")
	void theByteLimitAlsoAppliesToAServer() throws IOException {
		try (ServerSocket seed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			Outcome outcome = this.member.exchange((InetSocketAddress) seed.getLocalSocketAddress(),
					TestFrames.frame(1), TestNode.TIMEOUT);
			try (Socket server = seed.accept()) {
				server.getOutputStream().write(HostileInput.warningAlerts(TlsHandshakeHandler.MAX_HANDSHAKE_BYTES + 7));
				assertThat(outcome.failure()).hasMessageContaining("the TLS handshake is longer than");
			}
		}
		assertThat(this.member.drops).containsExactly(TransportDrop.TOO_LARGE);
		this.transport.awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-tls-engine")
	void aClientThatRepeatsItsHelloIsClosedAtTheOutputLimit() throws IOException {
		byte[] hellos = HostileInput.repeat(HostileInput.helloWithoutKeyShare(), 500);
		assertThat(hellos).hasSizeLessThan(TlsHandshakeHandler.MAX_HANDSHAKE_BYTES);
		this.transport.send(hellos);
		eventually(() -> assertThat(this.member.drops).containsExactly(TransportDrop.TOO_LARGE));
		this.transport.awaitEverythingReturned();
	}

	/**
	 * The JDK would answer all requests of one record before it writes anything. Tiny
	 * records hide the repetition, but then each response is written and counted.
	 */
	@ParameterizedTest
	@CsvSource({ "16384, more than one HelloRetryRequest", "7, the TLS handshake writes more than" })
	@Verifies("bound-tls-engine")
	void aSeedThatRepeatsItsRetryRequestIsClosed(int recordBytes, String problem) throws Exception {
		try (ServerSocket seed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			Outcome outcome = this.member.exchange((InetSocketAddress) seed.getLocalSocketAddress(),
					TestFrames.frame(1), TestNode.TIMEOUT);
			try (Socket server = seed.accept()) {
				byte[] sessionId = HostileInput.readSessionId(server.getInputStream());
				OutputStream output = server.getOutputStream();
				output.write(HostileInput.handshakeRecords(HostileInput.helloRetryRequest(sessionId, 32_000), 16_384));
				assertThat(server.getInputStream().readNBytes(32_000)).as("the second hello").hasSize(32_000);
				byte[] repetitions = HostileInput.repeat(HostileInput.helloRetryRequest(sessionId, 0), 10);
				output.write(HostileInput.handshakeRecords(repetitions, recordBytes));
				assertThat(outcome.failure()).hasMessageContaining(problem);
			}
		}
		assertThat(this.member.drops).containsExactly(TransportDrop.TOO_LARGE);
		this.transport.awaitEverythingReturned();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 4, 7 })
	@Verifies("bound-tls-engine")
	void aRepeatedRetryRequestIsNoticedIfItsMarkerSpansTwoReads(int markerBytesInFirstRead) throws Exception {
		try (ServerSocket seed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			Outcome outcome = this.member.exchange((InetSocketAddress) seed.getLocalSocketAddress(),
					TestFrames.frame(1), TestNode.TIMEOUT);
			try (Socket server = seed.accept()) {
				byte[] sessionId = HostileInput.readSessionId(server.getInputStream());
				OutputStream output = server.getOutputStream();
				output.write(HostileInput.handshakeRecords(HostileInput.helloRetryRequest(sessionId, 32_000), 16_384));
				assertThat(server.getInputStream().readNBytes(32_000)).as("the second hello").hasSize(32_000);
				byte[] repetition = HostileInput.handshakeRecords(HostileInput.helloRetryRequest(sessionId, 0), 16_384);
				// The marker follows the record header, the message header and the
				// version.
				int split = 5 + 4 + 2 + markerBytesInFirstRead;
				int permits = this.transport.handshakePermits();
				output.write(repetition, 0, split);
				eventually(() -> assertThat(this.transport.handshakePermits()).isEqualTo(permits + split));
				output.write(repetition, split, repetition.length - split);
				server.shutdownOutput();
				assertThat(outcome.failure()).hasMessageContaining("more than one HelloRetryRequest");
			}
		}
		this.transport.awaitEverythingReturned();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Verifies("bound-handshake-buffers")
	void anUnsentRecordIsChargedUntilItIsSentOrItsConnectionEnds(boolean sent) throws IOException {
		Socket peer = this.transport.send(new byte[0]);
		FullSocket socket = fillInboundSocket();
		peer.getOutputStream().write(HostileInput.helloWithoutKeyShare());
		int heldBytes = await("the response").until(() -> this.transport.onLoop(socket::heldBytes),
				(bytes) -> bytes > 0);
		assertThat(heldBytes).as("capacity of the buffers").isLessThan(200);
		assertThat(this.transport.handshakeBufferBytes()).isGreaterThan(heldBytes);
		if (sent) {
			this.member.onLoop(socket::drain);
			eventually(() -> assertThat(this.transport.handshakeBufferBytes()).isZero());
		}
		this.transport.resetConnections();
		this.transport.awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-handshake-buffers")
	void unsentRecordsBeyondTheirBudgetAreRefused() throws IOException {
		this.transport.close();
		this.member = new TestNode(this.transport, options(3000)).start();
		Socket peer = this.transport.send(new byte[0]);
		fillInboundSocket();
		peer.getOutputStream().write(HostileInput.repeat(HostileInput.helloWithoutKeyShare(), 15));
		eventually(() -> assertThat(this.member.drops).containsExactly(TransportDrop.BYTE_BUDGET));
		this.transport.awaitEverythingReturned();
	}

	/** Netty would wait for three seconds, and then log a warning. */
	@Test
	@Verifies("security-canceled-handshake")
	void closingAHandshakeDoesNotWaitForAPeerThatDoesNotRead() throws IOException {
		this.transport.send(new byte[0]);
		fillInboundSocket();
		Channel connection = this.transport.awaitInboundChannel();
		assertThat(this.transport.onLoop(() -> connection.close().channel().isOpen())).isFalse();
		this.transport.awaitEverythingReturned();
	}

	@Test
	void aHandshakeInManySmallRecordsSucceeds() throws IOException {
		TlsEngines engines = enginesWithLongHellos();
		TransportOptions options = TestTls.options((address) -> {
			SSLEngine engine = engines.create(address);
			SSLParameters parameters = engine.getSSLParameters();
			parameters.setMaximumPacketSize(512);
			engine.setSSLParameters(parameters);
			return engine;
		}, PacketProtocol.TCP);
		TestNode client = new TestNode(this.factory, options).start();
		TestNode server = new TestNode(this.factory, options).start();
		assertThat(client.exchange(server.address(), TestFrames.frame(1), TestNode.TIMEOUT).reply())
			.isEqualTo(TestFrames.frame(1));
	}

	@Test
	@Verifies("bound-handshakes")
	void anAuthenticatedConnectionHoldsNoPermitAndNoBuffer() throws IOException {
		TestNode peer = new TestNode(this.factory, options(1 << 20)).start();
		peer.send(this.member.address(), new byte[1]);
		this.member.send(peer.address(), new byte[1]);
		await("the packets").until(() -> this.member.packets.size() == 1 && peer.packets.size() == 1);
		eventually(() -> assertThat(this.transport.handshakePermits()).isZero());
		eventually(() -> assertThat(this.transport.handshakeBufferBytes()).isZero());
		assertThat(this.transport.inboundChannels()).hasSize(1);
	}

	@Test
	@Verifies("bound-handshakes")
	void theResponsesOfSeedsWaitForOutboundPermits() throws IOException {
		byte[] alerts = HostileInput.warningAlerts(StreamTls.OUTBOUND_HANDSHAKE_PERMITS / 2 + 7);
		try (ServerSocket seed = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
			InetSocketAddress address = (InetSocketAddress) seed.getLocalSocketAddress();
			this.member.exchange(address, TestFrames.frame(1), TestNode.TIMEOUT);
			this.member.exchange(address, TestFrames.frame(1), TestNode.TIMEOUT);
			try (Socket first = seed.accept(); Socket second = seed.accept()) {
				first.getOutputStream().write(alerts);
				await("the first response").until(() -> this.transport.handshakePermits() >= alerts.length);
				second.getOutputStream().write(alerts, 0, 7);
				// After two seconds of waiting, the first handshake is closed as stalled.
				await("the wait").until(() -> this.transport.sizeOf("tls", "outboundLimiter", "waiting") == 1
						|| this.member.drops.contains(TransportDrop.STREAM_TIMEOUT));
			}
		}
	}

	@Test
	@Verifies("bound-handshakes")
	void recordsThatExpandWaitOutsideTheEngines() throws IOException {
		this.transport.holdTasks();
		byte[] record = HostileInput.helloWithEmptyMessages();
		for (int i = 1; i <= 40; i++) {
			this.transport.send(record);
			int sent = i;
			await("the record").until(() -> countConnections(UnauthenticatedHandshakeTests::hasTask)
					+ countConnections((connection) -> !connection.config().isAutoRead()) == sent);
		}
		assertThat(countConnections(UnauthenticatedHandshakeTests::hasTask) * record.length)
			.isLessThanOrEqualTo(StreamTls.INBOUND_HANDSHAKE_PERMITS);
		assertThat(this.member.drops).isEmpty();
		this.transport.releaseTasks();
		this.transport.awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-handshakes")
	void anAbandonedHandshakeKeepsItsPermitsUntilItsTaskHasRun() throws IOException {
		abandonHandshake();
		assertThat(this.transport.handshakePermits()).isEqualTo(HandshakeLimiter.MIN_PERMITS_PER_HANDSHAKE);
		this.transport.releaseTasks();
		this.transport.awaitEverythingReturned();
	}

	@Test
	@Verifies("security-canceled-handshake")
	void anAbandonedHandshakeCausesNoWarningFromNetty() throws IOException {
		try (RecordedLog log = new RecordedLog("io.netty", Level.WARN)) {
			abandonHandshake();
			this.transport.releaseTasks();
			this.member.transport.runtime().awaitQueuedTasks();
			assertThat(log.messages()).isEmpty();
		}
	}

	@Test
	void aSilentConnectionHoldsNoPermit() throws IOException {
		for (int i = 0; i < 30; i++) {
			this.transport.send(new byte[0]);
		}
		await("the connections").until(() -> this.transport.inboundChannels().size() == 30);
		assertThat(this.transport.handshakePermits()).isZero();
		assertAnHonestPeerIsServed();
		assertThat(this.member.drops).isEmpty();
	}

	@Test
	@Verifies("security-canceled-handshake")
	void aClientThatCancelsAfterTheServerHelloIsClosedAndNotReportedAsUntrusted() throws IOException {
		cancelAfterServerHello(TestTls.engines(TestCertificates.RENEWED).create(this.member.address()));
		this.member.onLoop(() -> assertThat(this.member.drops).isEmpty());
	}

	/** The member's session has a certificate before the client has proved anything. */
	@Test
	@Verifies("security-canceled-handshake")
	void aClientThatCancelsAResumptionIsNotAuthenticated() throws IOException {
		TlsEngines engines = TestTls.engines(TestCertificates.RENEWED);
		TestNode client = new TestNode(this.factory, TestTls.options(engines, PacketProtocol.TCP)).start();
		assertThat(client.exchange(this.member.address(), TestFrames.frame(1), TestNode.TIMEOUT).reply()).hasSize(5);
		cancelAfterServerHello(engines.create(this.member.address()));
		this.member.onLoop(() -> assertThat(this.member.drops).isEmpty());
	}

	@Test
	@Tag("ci")
	@Verifies("bound-handshakes")
	void handshakesThatFallSilentAreClosedWhenOthersNeedTheirPermits() throws IOException {
		byte[] hello = HostileInput.helloWithManyAuthorities();
		for (int sent = 0; sent < StreamTls.INBOUND_HANDSHAKE_PERMITS / 2; sent += hello.length) {
			assertThat(this.transport.send(hello).getInputStream().read()).isEqualTo(22);
		}
		TestNode server = new TestNode(this.factory, options(1 << 20)).start();
		assertThat(this.member.exchange(server.address(), TestFrames.frame(1), TestNode.TIMEOUT).reply()).hasSize(5);
		assertThat(this.member.drops).as("drops after an outbound handshake").isEmpty();
		assertAnHonestPeerIsServed();
		assertThat(this.member.drops).containsOnly(TransportDrop.STREAM_TIMEOUT);
		this.transport.awaitEverythingReturned();
	}

	@Test
	@Tag("ci")
	void handshakesThatTogetherExceedThePermitsWaitAndAllSucceed() throws IOException {
		TestNode peer = new TestNode(this.factory, TestTls.options(enginesWithLongHellos(), PacketProtocol.TCP))
			.start();
		this.transport.holdTasks();
		List<Outcome> outcomes = IntStream.range(0, 40)
			.mapToObj((size) -> peer.exchange(this.member.address(), TestFrames.frame(size), TestNode.TIMEOUT))
			.toList();
		await("a waiting handshake").until(() -> this.transport.sizeOf("tls", "inboundLimiter", "waiting") > 0);
		this.transport.releaseTasks();
		for (int size = 0; size < outcomes.size(); size++) {
			assertThat(outcomes.get(size).reply()).isEqualTo(TestFrames.frame(size));
		}
		assertThat(this.member.drops).isEmpty();
		this.transport.awaitEverythingReturned();
	}

	@ParameterizedTest
	@ValueSource(strings = { "TLSv1.2", "TLSv1.3" })
	@Tag("ci")
	void fiveMegabytesDirectlyBehindAHandshakeArriveIntact(String protocol) throws IOException {
		this.member.onFrame = (frame, reply) -> reply.close();
		byte[] frame = TestFrames.frame(5_000_000);
		try (SSLSocket peer = (SSLSocket) TestTls.context(TestCertificates.RENEWED)
			.getSocketFactory()
			.createSocket(this.member.address().getAddress(), this.member.address().getPort())) {
			peer.setEnabledProtocols(new String[] { protocol });
			peer.getOutputStream().write(HostileInput.concat(HostileInput.streamHeader(), frame));
			assertThat(peer.getInputStream().read()).isEqualTo(-1);
		}
		assertThat(this.member.frames.get(0).bytes()).isEqualTo(frame);
		this.transport.awaitEverythingReturned();
	}

	/** Sends an empty ClientHello, and resets the connection before its task fails. */
	private void abandonHandshake() throws IOException {
		this.transport.holdTasks();
		this.transport.send(new byte[] { 22, 3, 3, 0, 4, 1, 0, 0, 0 });
		await("the task").until(() -> this.transport.heldTasks() == 1);
		Channel connection = this.transport.awaitInboundChannel();
		this.transport.resetConnections();
		await("the reset").until(() -> connection.pipeline().first() == null);
	}

	private FullSocket fillInboundSocket() {
		FullSocket socket = new FullSocket();
		Channel connection = this.transport.awaitInboundChannel();
		this.member.onLoop(() -> connection.pipeline().addFirst(socket));
		return socket;
	}

	/** Sends the alerts with the current keys, and waits until the member closes. */
	private void cancelAfterServerHello(SSLEngine client) throws IOException {
		client.setUseClientMode(true);
		client.beginHandshake();
		try (Socket socket = this.member.connect()) {
			sendPendingRecords(client, socket);
			client.unwrap(ByteBuffer.wrap(HostileInput.readRecord(socket.getInputStream())),
					ByteBuffer.allocate(client.getSession().getApplicationBufferSize()));
			client.getDelegatedTask().run();
			client.closeOutbound();
			sendPendingRecords(client, socket);
			socket.getInputStream().readAllBytes();
		}
	}

	private static void sendPendingRecords(SSLEngine engine, Socket socket) throws IOException {
		while (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
			ByteBuffer record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
			engine.wrap(ByteBuffer.allocate(0), record);
			socket.getOutputStream().write(record.array(), 0, record.position());
		}
	}

	/** Returns engines whose ClientHello has 20 KB. */
	private static TlsEngines enginesWithLongHellos() throws IOException {
		TlsEngines engines = TestTls.engines(TestCertificates.RENEWED);
		return (address) -> {
			SSLEngine engine = engines.create(address);
			SSLParameters parameters = engine.getSSLParameters();
			parameters.setApplicationProtocols(Collections.nCopies(100, "a".repeat(200)).toArray(String[]::new));
			engine.setSSLParameters(parameters);
			return engine;
		};
	}

	private void assertAnHonestPeerIsServed() throws IOException {
		TestNode peer = new TestNode(this.factory, options(1 << 20)).start();
		assertThat(peer.exchange(this.member.address(), TestFrames.frame(1), TestNode.TIMEOUT).reply())
			.isEqualTo(TestFrames.frame(1));
	}

	private long countConnections(Predicate<Channel> condition) {
		List<Channel> connections = this.transport.inboundChannels();
		return this.transport.onLoop(() -> connections.stream().filter(condition).count());
	}

	private static boolean hasTask(Channel connection) {
		return (int) PrivateFields.get(connection.pipeline().get(TlsHandshakeHandler.class), "runningTasks") > 0;
	}

	private static TransportOptions options(int byteBudget) throws IOException {
		return new TransportOptions(TestNode.LOOPBACK, Duration.ofHours(1), TransportOptions.DEFAULT_MAX_FRAME_BYTES,
				64, 64, byteBudget, 65536, TestTls.engines(TestCertificates.MEMBER), PacketProtocol.TCP);
	}

	/**
	 * Holds back all writes, as a socket does whose peer has stopped reading. When a real
	 * one is full depends on the operating system.
	 */
	private static final class FullSocket extends ChannelDuplexHandler {

		private final List<Map.Entry<ByteBuf, ChannelPromise>> writes = new ArrayList<>();

		private ChannelHandlerContext context;

		@Override
		public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
			this.context = context;
			this.writes.add(Map.entry((ByteBuf) message, promise));
		}

		/** The writes now fail. */
		@Override
		public void handlerRemoved(ChannelHandlerContext context) {
			drain();
		}

		int heldBytes() {
			return this.writes.stream().mapToInt((write) -> write.getKey().capacity()).sum();
		}

		void drain() {
			this.writes.forEach((write) -> this.context.writeAndFlush(write.getKey(), write.getValue()));
			this.writes.clear();
		}

	}

}
