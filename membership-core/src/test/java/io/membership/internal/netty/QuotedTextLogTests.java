package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.UnaryOperator;

import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

import ch.qos.logback.classic.Level;
import io.membership.Addresses;
import io.membership.PacketProtocol;
import io.membership.TlsEngines;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.SeedProvider;
import io.membership.internal.spi.InternalCluster;
import io.membership.testing.Eventually;
import io.membership.testing.RecordedLog;
import io.membership.testing.TestCertificates;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** An exception can quote an unauthenticated peer, which must not forge log lines. */
class QuotedTextLogTests {

	private static final String FORGERY = "a\nERROR forged \u001b[31m";

	private static final String ESCAPED_FORGERY = "a\\nERROR forged \\u001b[31m";

	@AutoClose
	private final NettyTransportFactory factory = new NettyTransportFactory(1, Sockets.NIO);

	@AutoClose
	private final RecordedLog log = new RecordedLog("io.membership");

	@Test
	@Verifies("security-untrusted-text")
	void theServerNameOfAClientIsLoggedEscaped() throws Exception {
		TestNode member = startNode();
		try (Socket socket = member.connect()) {
			socket.getOutputStream().write(createClientHello(FORGERY));
			socket.getInputStream().readAllBytes();
		}
		result(member.transport.close().toCompletableFuture(), "the end of the transport");
		assertThat(this.log.messagesWithStackTraces()).noneMatch((line) -> line.contains(FORGERY))
			.anyMatch((line) -> line.startsWith("TLS handshake with") && line.contains(ESCAPED_FORGERY));
	}

	@Test
	void theReasonForRejectingTheCertificateOfASeedIsLoggedEscaped() throws Exception {
		TestNode seed = startNode();
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(null, new TrustManager[] { new QuotingTrustManager() }, null);
		TlsEngines engines = (peer) -> context.createSSLEngine();
		try (Cluster member = createMember(
				(config) -> config.withTransport((transport) -> transport.withTls(engines)))) {
			member.start();
			result(member.join(List.of(Addresses.format(seed.address())), false), "the join");
		}
		assertThat(this.log.messagesWithStackTraces()).noneMatch((line) -> line.contains(FORGERY))
			.anyMatch((line) -> line.startsWith("Join failed") && line.contains(ESCAPED_FORGERY));
	}

	@Test
	void theFailureOfASeedProviderIsLoggedEscaped() throws IOException {
		SeedProvider provider = () -> {
			throw new IOException("The registry cannot be read", new IOException(FORGERY));
		};
		try (Cluster member = createMember(
				(config) -> config.withEncryption((encryption) -> encryption.withRequired(false))
					.withSeeds((seeds) -> seeds.withProvider(provider)))) {
			member.start();
			await("the warning").until(() -> !this.log.messagesAt(Level.WARN).isEmpty());
		}
		assertThat(this.log.messagesWithStackTraces()).noneMatch((line) -> line.contains(FORGERY))
			.anyMatch((line) -> line.contains(ESCAPED_FORGERY));
	}

	private Cluster createMember(UnaryOperator<MemberlistConfig> customizer) {
		MemberlistConfig config = MemberlistConfig.local("member")
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))
			.withTransport((transport) -> transport.withTcpTimeout(Eventually.TIMEOUT));
		return InternalCluster.create(ClusterConfig.of(customizer.apply(config)), this.factory);
	}

	private TestNode startNode() throws IOException {
		return new TestNode(this.factory, TestTls.options(TestTls.engines(TestCertificates.MEMBER), PacketProtocol.TCP))
			.start();
	}

	/** The JDK sends only valid names, so this replaces one of the same length. */
	private static byte[] createClientHello(String serverName) throws IOException {
		String placeholder = "x".repeat(serverName.length());
		SSLEngine client = TestTls.context(TestCertificates.MEMBER).createSSLEngine();
		client.setUseClientMode(true);
		SSLParameters parameters = client.getSSLParameters();
		parameters.setServerNames(List.of(new SNIHostName(placeholder)));
		client.setSSLParameters(parameters);
		ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
		client.wrap(ByteBuffer.allocate(0), hello);
		return new String(hello.array(), 0, hello.position(), StandardCharsets.ISO_8859_1)
			.replace(placeholder, serverName)
			.getBytes(StandardCharsets.ISO_8859_1);
	}

	/** Rejects every certificate, as if it quoted a subject that the peer has chosen. */
	private static final class QuotingTrustManager implements X509TrustManager {

		@Override
		public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
			checkServerTrusted(chain, authType);
		}

		@Override
		public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
			throw new CertificateException("Untrusted", new CertificateException(FORGERY));
		}

		@Override
		public X509Certificate[] getAcceptedIssuers() {
			return new X509Certificate[0];
		}

	}

}
