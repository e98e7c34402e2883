package io.membership.spring.autoconfigure;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;

import javax.net.ssl.SSLEngine;

import io.membership.TlsEngines;
import io.membership.testing.JavaCommand;
import io.membership.testing.ProgramResult;
import io.membership.testing.TestCertificates;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/** A peer presents a certificate that names the trusted authority, but is forged. */
@Tag("ci")
class PolicyLimitingTrustManagerTests {

	private static final String PASSWORD = "secret";

	@TempDir
	private Path folder;

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aCertificateWithAHugePolicyTreeIsRejectedBeforeTheJdkValidatesIt(boolean peerIsClient) throws Exception {
		assertThat(failHandshake(500, peerIsClient)).hasMessageContaining("too many policies and policy mappings");
	}

	@Test
	void aCertificateWithAFewPolicyMappingsIsLeftToTheJdk() throws Exception {
		assertThat(failHandshake(50, true)).hasMessageContaining("PKIX");
	}

	private Throwable failHandshake(int entries, boolean peerIsClient) throws Exception {
		SslStoreBundle stores = SslBundleEnginesTests.createStores(TestCertificates.MEMBER,
				TestCertificates.authority());
		TlsEngines engines = SslBundleEnginesTests
			.createEngines(new DefaultSslBundleRegistry("members", SslBundle.of(stores)));
		SSLEngine memberEngine = engines.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946));
		memberEngine.setUseClientMode(!peerIsClient);
		memberEngine.setNeedClientAuth(true);
		KeyStore forged = forgeCertificate(engines.certificates().get(0).getIssuerX500Principal().getName(), entries);
		SSLEngine peerEngine = SslBundle.of(SslStoreBundle.of(forged, PASSWORD, stores.getTrustStore()))
			.createSslContext()
			.createSSLEngine();
		peerEngine.setUseClientMode(peerIsClient);
		EmbeddedChannel member = new EmbeddedChannel(new SslHandler(memberEngine));
		EmbeddedChannel peer = new EmbeddedChannel(new SslHandler(peerEngine));
		try {
			return catchThrowable(() -> {
				for (int roundTrip = 0; roundTrip < 3; roundTrip++) {
					forward(peer, member);
					forward(member, peer);
				}
			});
		}
		finally {
			member.releaseOutbound();
			peer.finishAndReleaseAll();
		}
	}

	private static void forward(EmbeddedChannel from, EmbeddedChannel to) {
		for (Object record = from.readOutbound(); record != null; record = from.readOutbound()) {
			to.writeInbound(record);
		}
	}

	/** Creates a certificate with that many qualifiers of "any policy", and mappings. */
	private KeyStore forgeCertificate(String issuer, int entries) throws Exception {
		String policies = sequence(sequence("0604551d2000" + sequence("3003060101".repeat(entries))));
		String mappings = sequence("3006060101060102".repeat(entries));
		Path file = this.folder.resolve("forged.p12");
		ProgramResult keytool = ProgramResult.of(Path.of(JavaCommand.JAVA).resolveSibling("keytool").toString(),
				"-genkeypair", "-keyalg", "EC", "-dname", issuer, "-ext", "2.5.29.32=" + policies, "-ext",
				"2.5.29.33=" + mappings, "-keystore", file.toString(), "-storepass", PASSWORD);
		assertThat(keytool.isSuccess()).as(keytool.output()).isTrue();
		return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
	}

	/** Encodes a DER sequence of at least 128 bytes, in hexadecimal. */
	private static String sequence(String content) {
		int bytes = content.length() / 2;
		return ((bytes < 256) ? "3081%02x" : "3082%04x").formatted(bytes) + content;
	}

}
