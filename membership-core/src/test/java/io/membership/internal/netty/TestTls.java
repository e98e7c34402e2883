package io.membership.internal.netty;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.time.Duration;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

import io.membership.PacketProtocol;
import io.membership.TlsEngines;
import io.membership.internal.runtime.TransportOptions;
import io.membership.testing.TestCertificates;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import org.jspecify.annotations.Nullable;

/** Engines for tests, with certificates of the tests. */
public final class TestTls {

	private TestTls() {
	}

	/** Engines that trust the authority of the tests. */
	public static TlsEngines engines(TestCertificates own) throws IOException {
		SSLContext context = context(own);
		return (peer) -> context.createSSLEngine(peer.getHostString(), peer.getPort());
	}

	/** Engines that trust the authority of the tests, but have nothing to show. */
	static TlsEngines enginesWithoutCertificate() throws IOException {
		try (InputStream authority = TestCertificates.authority()) {
			SSLContext context = ((JdkSslContext) SslContextBuilder.forClient()
				.sslProvider(SslProvider.JDK)
				.trustManager(authority)
				.build()).context();
			return (peer) -> context.createSSLEngine();
		}
	}

	/** Engines that also compare the certificate of the peer with its address. */
	static TlsEngines verifyingEngines(TestCertificates own) throws IOException {
		TlsEngines engines = engines(own);
		return (peer) -> {
			SSLEngine engine = engines.create(peer);
			SSLParameters parameters = engine.getSSLParameters();
			parameters.setEndpointIdentificationAlgorithm("HTTPS");
			engine.setSSLParameters(parameters);
			return engine;
		};
	}

	static TransportOptions options(@Nullable TlsEngines engines, PacketProtocol packets) {
		TransportOptions plain = TestNode.options();
		return new TransportOptions(plain.bindAddress(), plain.streamTimeout(), plain.maxFrameBytes(),
				plain.maxInboundStreams(), plain.maxInboundStreamsPerAddress(), plain.inboundByteBudget(),
				plain.udpReceiveBufferBytes(), engines, packets);
	}

	/** The same options for another address. */
	static TransportOptions at(InetSocketAddress bind, TransportOptions options) {
		return new TransportOptions(bind, options.streamTimeout(), options.maxFrameBytes(), options.maxInboundStreams(),
				options.maxInboundStreamsPerAddress(), options.inboundByteBudget(), options.udpReceiveBufferBytes(),
				options.tls(), options.packetProtocol());
	}

	/** The same options with another time-out of inbound streams. */
	static TransportOptions withStreamTimeout(Duration timeout, TransportOptions options) {
		return new TransportOptions(options.bindAddress(), timeout, options.maxFrameBytes(),
				options.maxInboundStreams(), options.maxInboundStreamsPerAddress(), options.inboundByteBudget(),
				options.udpReceiveBufferBytes(), options.tls(), options.packetProtocol());
	}

	static SSLContext context(TestCertificates own) throws IOException {
		try (InputStream certificate = own.certificate();
				InputStream key = own.key();
				InputStream authority = TestCertificates.authority()) {
			return ((JdkSslContext) SslContextBuilder.forServer(certificate, key)
				.sslProvider(SslProvider.JDK)
				.trustManager(authority)
				.build()).context();
		}
	}

}
