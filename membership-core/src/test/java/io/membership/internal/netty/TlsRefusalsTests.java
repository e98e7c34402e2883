package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import javax.net.ssl.SSLEngine;

import io.membership.Addresses;
import io.membership.PacketProtocol;
import io.membership.TlsEngines;
import io.membership.gossip.Delegates;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.Memberlists;
import io.membership.gossip.internal.advice.RefusalAdvice;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.testing.TestCertificates;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

/** What a client learns about a server whose TLS settings differ. */
class TlsRefusalsTests {

	private static final int OWN = 7;

	private static final int OTHER = 8;

	private final NettyTransportFactory factory = new NettyTransportFactory(1);

	@AfterEach
	void close() {
		this.factory.close();
	}

	static Stream<Arguments> mismatches() throws IOException {
		TlsEngines trusted = TestTls.engines(TestCertificates.MEMBER);
		TlsEngines untrusted = TestTls.engines(TestCertificates.OTHER_AUTHORITY);
		return Stream.of(argumentSet("the client rejects the certificate", trusted, untrusted),
				argumentSet("the server rejects the certificate", untrusted, trusted),
				argumentSet("TLS 1.2", only("TLSv1.2", trusted), untrusted),
				argumentSet("the server has no TLS", trusted, null),
				argumentSet("the client has no TLS", null, trusted));
	}

	@ParameterizedTest
	@MethodSource("mismatches")
	void onlyAnEstablishedServerRefusesAndItIdentifiesItsApplication(@Nullable TlsEngines clientEngines,
			@Nullable TlsEngines serverEngines) throws IOException {
		TestNode client = node(clientEngines);
		TestNode server = node(serverEngines);
		assertThat(refuser(client, server)).isIn(0, OWN);
		server.application = 0;
		assertThat(refuser(client, server)).isZero();
		server.application = OTHER;
		assertThat(refuser(client, server)).isIn(OTHER, FrameRefusedException.OTHER_APPLICATION);
		server.established = false;
		assertThat(RefusalAdvice.isMismatch(failure(client, server))).isFalse();
	}

	@ParameterizedTest
	@MethodSource("mismatches")
	void aRefusedMemberCountsAndDiagnosesTheRefusal(@Nullable TlsEngines own, @Nullable TlsEngines seedEngines)
			throws IOException {
		String seed = Addresses.format(node(seedEngines).address());
		MemberlistConfig config = Memberlists.onLoopback("refused")
			.withSeeds((seeds) -> seeds.withAddresses(List.of(seed)))
			.withTransport((transport) -> transport.withTls(own));
		try (InternalMemberlist member = InternalMemberlist.create(config, Delegates.none(), this.factory)) {
			member.start();
			await("the drop").until(() -> Stream
				.of(TransportDrop.TLS_REFUSED, TransportDrop.NOT_ENCRYPTED, TransportDrop.UNEXPECTED_ENCRYPTION)
				.anyMatch((reason) -> member.metrics().drops(reason) > 0));
			assertThat(result(member.diagnose(), "the diagnosis").findings()).asString()
				.contains(seed, "membership.ssl.bundle");
		}
	}

	@Test
	void aSearchingServerWithoutACommonVersionOnlyClosesAndCountsTheDrop() throws IOException {
		TestNode client = node(only("TLSv1.2", TestTls.engines(TestCertificates.MEMBER)));
		TestNode server = node(only("TLSv1.3", TestTls.engines(TestCertificates.MEMBER)));
		server.established = false;
		assertThat(RefusalAdvice.isMismatch(failure(client, server))).isFalse();
		await("the drop").until(() -> !server.drops.isEmpty());
		server.established = true;
		assertThat(refuser(client, server)).isZero();
	}

	@Test
	void aTrustedClientIsServedWhateverTheServerSelects() throws IOException {
		TestNode client = node(TestTls.engines(TestCertificates.MEMBER));
		TestNode server = node(TestTls.engines(TestCertificates.MEMBER));
		server.application = OTHER;
		assertThat(client.exchange(server.address(), TestFrames.frame(1), TestNode.TIMEOUT).reply()).hasSize(5);
		server.established = false;
		assertThat(client.exchange(server.address(), TestFrames.frame(1), TestNode.TIMEOUT).reply()).hasSize(5);
	}

	@Test
	void aConnectionThatOnlyTheKernelAcceptsIsReported() throws IOException {
		TestNode client = node(TestTls.engines(TestCertificates.MEMBER));
		CompletableFuture<Boolean> handshaking = new CompletableFuture<>();
		try (ServerSocket paused = new ServerSocket(0, 1, TestNode.LOOPBACK.getAddress())) {
			client.onLoop(() -> client.transport.exchange((InetSocketAddress) paused.getLocalSocketAddress(),
					TestFrames.frame(1), TestNode.TIMEOUT, new Transport.ExchangeCallback() {

						@Override
						public void onHandshaking() {
							handshaking.complete(true);
						}

						@Override
						public void completed(byte[] reply) {
							handshaking.complete(false);
						}

						@Override
						public void failed(Throwable cause) {
							handshaking.complete(false);
						}

					}));
			assertThat(result(handshaking, "the connection")).isTrue();
		}
	}

	private TestNode node(@Nullable TlsEngines engines) throws IOException {
		TestNode node = new TestNode(this.factory,
				TestTls.options(engines, (engines != null) ? PacketProtocol.TCP : PacketProtocol.UDP));
		node.application = OWN;
		return node.start();
	}

	private static int refuser(TestNode client, TestNode server) {
		IOException failure = failure(client, server);
		assertThat(RefusalAdvice.isMismatch(failure)).as("%s", failure).isTrue();
		return ((FrameRefusedException) failure).application();
	}

	private static IOException failure(TestNode client, TestNode server) {
		return (IOException) client.exchange(server.address(), TestFrames.frame(1), TestNode.TIMEOUT).failure();
	}

	private static TlsEngines only(String protocol, TlsEngines engines) {
		return (peer) -> {
			SSLEngine engine = engines.create(peer);
			engine.setEnabledProtocols(new String[] { protocol });
			return engine;
		};
	}

}
