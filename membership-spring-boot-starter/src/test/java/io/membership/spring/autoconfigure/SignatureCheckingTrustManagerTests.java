package io.membership.spring.autoconfigure;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509ExtendedTrustManager;

import io.membership.testing.JavaCommand;
import io.membership.testing.ProgramResult;
import io.membership.testing.Verifies;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

/** Handshakes between a member and a peer that presents various chains. */
@Tag("ci")
class SignatureCheckingTrustManagerTests {

	private static final String PASSWORD = "secret";

	private static KeyStore keys;

	@BeforeAll
	static void createCertificates(@TempDir Path folder) throws Exception {
		Path file = folder.resolve("keys.p12");
		createCertificate(file, "root", "CN=root", "-ext", "bc:c");
		createCertificate(file, "intermediate", "CN=intermediate", "-signer", "root", "-ext", "bc:c");
		createCertificate(file, "leaf", "CN=leaf", "-signer", "intermediate");
		createCertificate(file, "below-leaf", "CN=below-leaf", "-signer", "leaf");
		createCertificate(file, "expired", "CN=expired", "-signer", "root", "-startdate", "-2d", "-validity", "1");
		createCertificate(file, "forged", "CN=root", "-ext", "bc:c");
		keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
	}

	@ParameterizedTest
	@ValueSource(strings = { "forged", "forged root", "below-leaf leaf intermediate" })
	@Verifies("bound-certificate-chains")
	void aForgedCertificateIsRejectedBeforeTheJdkValidatesIt(String chain) {
		for (boolean peerIsClient : List.of(true, false)) {
			assertThatThrownBy(() -> handshake("root", chain, peerIsClient))
				.hasMessageContaining("not signed by a trusted authority");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "leaf", "below-leaf leaf intermediate" })
	void aMissingIntermediateOrOneThatIsNoAuthorityIsNamedAsAPossibleCause(String chain) {
		assertThatThrownBy(() -> handshake("root", chain, false))
			.hasMessageContaining("an intermediate is missing or invalid");
	}

	@Test
	@Verifies("bound-certificate-chains")
	void aForgedCertificateBehindAGenuineOneDoesNotReachTheJdk() throws Exception {
		X509ExtendedTrustManager jdk = mock();
		given(jdk.getAcceptedIssuers()).willReturn(certificates("root"));
		new SignatureCheckingTrustManager(jdk).checkClientTrusted(certificates("leaf forged intermediate intermediate"),
				"EC");
		verify(jdk).checkClientTrusted(certificates("leaf intermediate"), "EC");
	}

	@ParameterizedTest
	@CsvSource({ "root, leaf intermediate", "root, leaf root intermediate", "root, leaf intermediate forged",
			"intermediate, leaf intermediate root", "forged root, leaf intermediate", "leaf, leaf intermediate",
			"root, root" })
	void aChainThatTheJdkTrustsIsAccepted(String trusted, String chain) throws Exception {
		assertThat(handshake(trusted, chain, false).getPeerCertificates()).isEqualTo(certificates(chain));
	}

	@Test
	void theJdkStillValidatesASignedCertificate() {
		assertThatThrownBy(() -> handshake("root", "expired", true)).hasMessageContaining("validity check failed");
	}

	private static SSLSession handshake(String trusted, String chain, boolean peerIsClient) throws Exception {
		SSLEngine memberEngine = SslBundleEnginesTests
			.createEngines(new DefaultSslBundleRegistry("members", createBundle(trusted, "leaf intermediate")))
			.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946));
		memberEngine.setUseClientMode(!peerIsClient);
		memberEngine.setNeedClientAuth(true);
		SSLEngine peerEngine = createBundle("root", chain).createSslContext().createSSLEngine();
		peerEngine.setUseClientMode(peerIsClient);
		EmbeddedChannel member = new EmbeddedChannel(new SslHandler(memberEngine));
		EmbeddedChannel peer = new EmbeddedChannel(new SslHandler(peerEngine));
		try {
			for (int roundTrip = 0; roundTrip < 3; roundTrip++) {
				forward(peer, member);
				forward(member, peer);
			}
			return memberEngine.getSession();
		}
		finally {
			member.close();
			member.releaseOutbound();
			peer.finishAndReleaseAll();
		}
	}

	private static void forward(EmbeddedChannel from, EmbeddedChannel to) {
		for (Object record = from.readOutbound(); record != null; record = from.readOutbound()) {
			to.writeInbound(record);
		}
	}

	private static SslBundle createBundle(String trusted, String chain) throws Exception {
		// Unlike PKCS #12, JKS stores a chain in any order.
		KeyStore keyStore = KeyStore.getInstance("JKS");
		keyStore.load(null);
		keyStore.setKeyEntry("key", keys.getKey(chain.split(" ")[0], PASSWORD.toCharArray()), PASSWORD.toCharArray(),
				certificates(chain));
		KeyStore trustStore = KeyStore.getInstance("JKS");
		trustStore.load(null);
		for (String alias : trusted.split(" ")) {
			trustStore.setCertificateEntry(alias, keys.getCertificate(alias));
		}
		return SslBundle.of(SslStoreBundle.of(keyStore, PASSWORD, trustStore));
	}

	private static X509Certificate[] certificates(String aliases) throws KeyStoreException {
		List<X509Certificate> certificates = new ArrayList<>();
		for (String alias : aliases.split(" ")) {
			certificates.add((X509Certificate) keys.getCertificate(alias));
		}
		return certificates.toArray(X509Certificate[]::new);
	}

	private static void createCertificate(Path file, String alias, String name, String... options) {
		List<String> command = new ArrayList<>(
				List.of(Path.of(JavaCommand.JAVA).resolveSibling("keytool").toString(), "-genkeypair", "-keyalg", "EC",
						"-alias", alias, "-dname", name, "-keystore", file.toString(), "-storepass", PASSWORD));
		command.addAll(List.of(options));
		ProgramResult keytool = ProgramResult.of(command.toArray(String[]::new));
		assertThat(keytool.isSuccess()).as(keytool.output()).isTrue();
	}

}
