package io.membership.internal.netty;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

import ch.qos.logback.classic.Level;
import io.membership.Addresses;
import io.membership.PacketProtocol;
import io.membership.TlsEngines;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportOptions;
import io.membership.testing.Eventually;
import io.membership.testing.RecordedLog;
import io.membership.testing.TestCertificates;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

class StreamTlsTests extends AllSockets {

	private static final String USER_CANCELED = "1503030002015a";

	private static final String CLOSE_NOTIFY = "15030300020100";

	@Test
	void framesOfAllSizesTravelBothWays() throws IOException {
		TestNode a = node(TestTls.engines(TestCertificates.MEMBER));
		TestNode b = node(TestTls.engines(TestCertificates.RENEWED));
		for (int size : List.of(0, 1, 16_384, 100_000, 300_000)) {
			assertThat(a.exchange(b.address(), TestFrames.frame(size), TestNode.TIMEOUT).reply())
				.isEqualTo(TestFrames.frame(size));
		}
		assertThat(b.drops).isEmpty();
	}

	/**
	 * Without the optimizing compiler, the cipher needs seconds of CPU time for this
	 * frame. So neither side has a deadline of its own, which would measure the machine.
	 */
	@Tag("ci")
	@Test
	void aFrameThatFillsTheSocketBuffersTravelsBothWays() throws IOException {
		TestNode a = node(TestTls.engines(TestCertificates.MEMBER));
		TransportOptions options = TestTls.options(TestTls.engines(TestCertificates.RENEWED), PacketProtocol.TCP);
		TestNode b = new TestNode(this.factory, TestTls.withStreamTimeout(Eventually.TIMEOUT, options)).start();
		byte[] frame = TestFrames.frame(5_000_000);
		assertThat(a.exchange(b.address(), frame, Eventually.TIMEOUT).reply()).isEqualTo(frame);
		assertThat(b.drops).isEmpty();
	}

	@Tag("ci")
	@Test
	void manyOneWayFramesAllReachTheMember() throws IOException {
		TestNode a = node(TestTls.engines(TestCertificates.MEMBER));
		TestNode b = node(TestTls.engines(TestCertificates.MEMBER));
		b.onFrame = (frame, reply) -> reply.close();
		List<Outcome> outcomes = new ArrayList<>();
		for (int i = 0; i < 60; i++) {
			outcomes.add(a.sendFrame(b.address(), TestFrames.frame(100 * i), TestNode.TIMEOUT));
		}
		outcomes.forEach((outcome) -> assertThat(outcome.reply()).isEmpty());
		await("all frames").until(() -> b.frames.size() == 60);
		assertThat(b.drops).isEmpty();
	}

	@Test
	void aPeerWithoutTlsIsReportedOnBothSides() throws IOException {
		TestNode secure = node(TestTls.engines(TestCertificates.MEMBER));
		TestNode plain = new TestNode(this.factory).start();
		expectRefusal(secure, plain, TransportDrop.NOT_ENCRYPTED,
				"no TLS connection with " + Addresses.format(plain.address()) + ": it answers without TLS");
		await("the drop").until(() -> plain.drops.contains(TransportDrop.UNEXPECTED_ENCRYPTION));
		expectRefusal(plain, secure, TransportDrop.UNEXPECTED_ENCRYPTION,
				"the peer speaks TLS, but this member does not");
		await("the drop").until(() -> secure.drops.contains(TransportDrop.NOT_ENCRYPTED));
	}

	@Test
	void aPeerThatOnlyClosesTheConnectionIsNotReportedAsAMismatch() {
		assertThat(Failures.tlsHandshakeFailed(new InetSocketAddress(7946), new ClosedChannelException()))
			.isInstanceOf(EOFException.class);
	}

	@Test
	void aPeerThatCancelsItsHandshakeIsNotReportedAsUntrusted() throws Exception {
		TestNode member = node(TestTls.engines(TestCertificates.MEMBER));
		SSLEngine client = SSLContext.getDefault().createSSLEngine();
		client.setUseClientMode(true);
		ByteBuffer records = ByteBuffer.allocate(2 * client.getSession().getPacketBufferSize());
		client.wrap(ByteBuffer.allocate(0), records);
		client.closeOutbound();
		client.wrap(ByteBuffer.allocate(0), records);
		try (Socket socket = new Socket(member.address().getAddress(), member.address().getPort())) {
			socket.getOutputStream().write(records.array(), 0, records.position());
			socket.shutdownOutput();
			socket.getInputStream().readAllBytes();
		}
		catch (SocketException ex) {
			// the member may also end the connection with a reset
		}
		TestNode peer = node(TestTls.engines(TestCertificates.MEMBER));
		assertThat(peer.exchange(member.address(), TestFrames.frame(1), TestNode.TIMEOUT).reply()).hasSize(5);
		assertThat(member.drops).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { USER_CANCELED + CLOSE_NOTIFY, CLOSE_NOTIFY })
	void aTls12ClientThatCancelsIsClosedAndNotReportedAsUntrusted(String alerts) throws IOException {
		TestNode member = node(TestTls.engines(TestCertificates.MEMBER));
		try (Socket socket = member.connect()) {
			socket.getOutputStream()
				.write(HostileInput.concat(HostileInput.clientHello("TLSv1.2"), HexFormat.of().parseHex(alerts)));
			socket.getInputStream().readAllBytes();
		}
		member.onLoop(() -> assertThat(member.drops).isEmpty());
	}

	/** The JDK omits "user_canceled" if it has not read the ClientHello yet. */
	@ParameterizedTest
	@ValueSource(strings = { USER_CANCELED + CLOSE_NOTIFY, CLOSE_NOTIFY })
	void aServerThatCancelsItsHandshakeIsNotReportedAsUntrusted(String alerts) throws IOException {
		TestNode member = node(TestTls.engines(TestCertificates.MEMBER));
		try (ServerSocket seed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			Outcome outcome = member.exchange((InetSocketAddress) seed.getLocalSocketAddress(), TestFrames.frame(1),
					TestNode.TIMEOUT);
			try (Socket server = seed.accept()) {
				HostileInput.readRecord(server.getInputStream());
				server.getOutputStream().write(HexFormat.of().parseHex(alerts));
				assertThat(outcome.failure()).isInstanceOf(SocketException.class)
					.hasMessageContaining("handshake")
					.hasMessageNotContaining("certificate");
			}
		}
		member.onLoop(() -> assertThat(member.drops).isEmpty());
	}

	@Test
	void aCertificateOfAnotherAuthorityIsRefusedOnBothSides() throws IOException {
		TestNode member = node(TestTls.engines(TestCertificates.MEMBER));
		TestNode stranger = node(TestTls.engines(TestCertificates.OTHER_AUTHORITY));
		expectRefusal(member, stranger, TransportDrop.TLS_REFUSED, "PKIX path building failed");
		expectRefusal(stranger, member, TransportDrop.TLS_REFUSED, "certificate");
		await("the drops").until(() -> member.drops.contains(TransportDrop.TLS_REFUSED)
				&& stranger.drops.contains(TransportDrop.TLS_REFUSED));
		assertThat(member.frames).isEmpty();
		assertThat(stranger.frames).isEmpty();
	}

	@Test
	void aCertificateForAnotherAddressIsRefusedOnBothSidesIfAddressesAreVerified() throws IOException {
		TestNode member = node(TestTls.verifyingEngines(TestCertificates.MEMBER));
		TestNode elsewhere = node(TestTls.engines(TestCertificates.OTHER_HOST));
		expectRefusal(member, elsewhere, TransportDrop.TLS_REFUSED, "127.0.0.1");
		expectRefusal(elsewhere, member, TransportDrop.TLS_REFUSED, "certificate");
		assertThat(member.frames).isEmpty();
		TestNode another = node(TestTls.verifyingEngines(TestCertificates.RENEWED));
		assertThat(member.exchange(another.address(), TestFrames.frame(1), TestNode.TIMEOUT).reply()).hasSize(5);
	}

	@Test
	@Verifies({ "tls-untrusted", "security-tls" })
	void aClientWithoutACertificateIsRefused() throws IOException {
		TestNode member = node(TestTls.engines(TestCertificates.MEMBER));
		TestNode anonymous = node(TestTls.enginesWithoutCertificate());
		expectRefusal(anonymous, member, TransportDrop.TLS_REFUSED, "certificate");
		assertThat(member.frames).isEmpty();
	}

	@Test
	void aPortCheckIsNotCountedAsADrop() throws IOException {
		TestNode member = node(TestTls.engines(TestCertificates.MEMBER));
		try (Socket check = member.connect()) {
			check.shutdownOutput();
			assertThat(check.getInputStream().read()).isEqualTo(-1);
		}
		assertThat(member.drops).isEmpty();
	}

	/** Netty's own handshake timeout is ten seconds. */
	@Test
	@Tag("slow")
	void aHandshakeThatOutlastsNettysTimeoutIsNotReportedAsARefusedCertificate() throws IOException {
		expectTimeoutOfASilentClient(Duration.ofSeconds(12));
	}

	@Test
	void aHandshakeThatNeverBeginsIsATimeout() throws IOException {
		expectTimeoutOfASilentClient(Duration.ofMillis(200));
	}

	/** Other systems can discard a connection that is reset before it is accepted. */
	@Test
	@EnabledOnOs(OS.LINUX)
	void aConnectionThatBreaksDuringTheHandshakeIsNotReportedAsUntrusted() throws Exception {
		TestNode member = new TestNode(this.factory,
				TestTls.options(TestTls.engines(TestCertificates.MEMBER), PacketProtocol.TCP));
		SSLEngine client = SSLContext.getDefault().createSSLEngine();
		client.setUseClientMode(true);
		ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
		client.wrap(ByteBuffer.allocate(0), hello);
		try (RecordedLog log = new RecordedLog(TlsHandshakeHandler.class.getName(), Level.DEBUG)) {
			try (Socket socket = member.connect()) {
				socket.getOutputStream().write(hello.array(), 0, hello.position());
				socket.shutdownOutput();
				socket.setSoLinger(true, 0);
			}
			member.start();
			await("the failed handshake").until(() -> !log.messages().isEmpty());
		}
		member.onLoop(() -> assertThat(member.drops).isEmpty());
	}

	private void expectTimeoutOfASilentClient(Duration streamTimeout) throws IOException {
		TransportOptions options = TestTls.options(TestTls.engines(TestCertificates.MEMBER), PacketProtocol.TCP);
		TestNode member = new TestNode(this.factory, TestTls.withStreamTimeout(streamTimeout, options)).start();
		try (Socket silent = member.connect()) {
			silent.setSoTimeout((int) Eventually.TIMEOUT.toMillis());
			silent.getInputStream().readAllBytes();
		}
		result(member.transport.close().toCompletableFuture(), "the end of the transport");
		assertThat(member.drops).containsExactly(TransportDrop.STREAM_TIMEOUT);
	}

	private TestNode node(TlsEngines engines) throws IOException {
		return new TestNode(this.factory, TestTls.options(engines, PacketProtocol.TCP)).start();
	}

	private static void expectRefusal(TestNode from, TestNode to, TransportDrop reason, String message) {
		assertThat(from.exchange(to.address(), TestFrames.frame(1), TestNode.TIMEOUT).failure())
			.isInstanceOfSatisfying(FrameRefusedException.class,
					(refusal) -> assertThat(refusal.reason()).isEqualTo(reason))
			.hasMessageContaining(message);
	}

}
