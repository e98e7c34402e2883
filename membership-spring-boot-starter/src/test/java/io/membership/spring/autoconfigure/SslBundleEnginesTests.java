package io.membership.spring.autoconfigure;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

import io.membership.ConfigException;
import io.membership.TlsEngines;
import io.membership.spring.internal.properties.SslProperties;
import io.membership.testing.TestCertificates;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link SslBundleEngines}. A new generation closes all connections. */
class SslBundleEnginesTests {

	private final SslStoreBundle stores;

	private final DefaultSslBundleRegistry bundles;

	private final TlsEngines engines;

	SslBundleEnginesTests() throws IOException {
		this.stores = createStores(TestCertificates.MEMBER, TestCertificates.authority());
		this.bundles = new DefaultSslBundleRegistry("members", SslBundle.of(this.stores));
		this.engines = createEngines(this.bundles);
	}

	@Test
	@Verifies("tls-renewed")
	void aRenewedCertificateKeepsTheGeneration() throws IOException {
		List<X509Certificate> old = this.engines.certificates();
		this.bundles.updateBundle("members",
				SslBundle.of(createStores(TestCertificates.RENEWED, TestCertificates.authority())));
		assertThat(this.engines.certificates()).isNotEqualTo(old);
		assertThat(this.engines.generation()).isZero();
	}

	@Test
	@Verifies({ "tls-expired", "security-certificate-expiry" })
	void anotherAuthorityStartsANewGeneration() throws IOException {
		this.bundles.updateBundle("members",
				SslBundle.of(createStores(TestCertificates.MEMBER, TestCertificates.OTHER_AUTHORITY.certificate())));
		assertThat(this.engines.generation()).isOne();
	}

	@Test
	void otherProtocolsStartANewGeneration() {
		this.bundles.updateBundle("members",
				SslBundle.of(this.stores, null, SslOptions.of(null, new String[] { "TLSv1.3" })));
		assertThat(this.engines.generation()).isOne();
	}

	@Test
	void everyReloadWithCustomTrustManagersStartsANewGeneration() {
		SslManagerBundle defaults = SslBundle.of(this.stores).getManagers();
		SslBundle custom = SslBundle.of(this.stores, null, null, null,
				SslManagerBundle.of(defaults.getKeyManagerFactory(), defaults.getTrustManagerFactory()));
		this.bundles.updateBundle("members", custom);
		this.bundles.updateBundle("members", custom);
		assertThat(this.engines.generation()).isEqualTo(2);
	}

	@Test
	void anEngineEnablesOnlyTheProtocolsAndCiphersOfTheBundle() {
		this.bundles.updateBundle("members", SslBundle.of(this.stores, null,
				SslOptions.of(new String[] { "TLS_AES_256_GCM_SHA384" }, new String[] { "TLSv1.3" })));
		SSLEngine engine = this.engines.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946));
		assertThat(engine.getEnabledProtocols()).containsExactly("TLSv1.3");
		assertThat(engine.getEnabledCipherSuites()).containsExactly("TLS_AES_256_GCM_SHA384");
	}

	@Test
	void aCheckOfThePeerWithoutABundleIsAnErrorAndNotPlaintext() {
		ObjectProvider<SslBundles> none = new StaticListableBeanFactory().getBeanProvider(SslBundles.class);
		assertThatExceptionOfType(ConfigException.class)
			.isThrownBy(() -> SslBundleEngines.of(new SslProperties(null, "members", false), none));
		assertThatExceptionOfType(ConfigException.class)
			.isThrownBy(() -> SslBundleEngines.of(new SslProperties(null, null, true), none));
	}

	@ParameterizedTest
	@ValueSource(strings = { "member", "renewed" })
	void onlyTheKeyOfTheAliasIsUsedAsClientAndAsServer(String alias) throws Exception {
		KeyStore keys = KeyStore.getInstance("JKS");
		keys.load(null, null);
		for (TestCertificates each : List.of(TestCertificates.MEMBER, TestCertificates.RENEWED)) {
			KeyStore one = createStores(each, TestCertificates.authority()).getKeyStore();
			keys.setKeyEntry(each.name().toLowerCase(Locale.ROOT), one.getKey("ssl", null), "secret".toCharArray(),
					one.getCertificateChain("ssl"));
		}
		this.bundles.updateBundle("members", SslBundle
			.of(SslStoreBundle.of(keys, "secret", this.stores.getTrustStore()), SslBundleKey.of(null, alias)));
		InetSocketAddress peer = new InetSocketAddress(InetAddress.getLoopbackAddress(), 7946);
		SSLEngine client = this.engines.create(peer);
		SSLEngine server = this.engines.create(peer);
		client.setUseClientMode(true);
		server.setUseClientMode(false);
		server.setNeedClientAuth(true);
		ByteBuffer toServer = ByteBuffer.allocate(1 << 17);
		ByteBuffer toClient = ByteBuffer.allocate(1 << 17);
		for (int step = 0; step < 20; step++) {
			sendRecord(client, toServer, server);
			sendRecord(server, toClient, client);
		}
		assertThat(server.getSession().getPeerCertificates()).startsWith(keys.getCertificate(alias));
		assertThat(client.getSession().getPeerCertificates()).startsWith(keys.getCertificate(alias));
		assertThat(this.engines.certificates()).singleElement().isEqualTo(keys.getCertificate(alias));
	}

	private static void sendRecord(SSLEngine from, ByteBuffer wire, SSLEngine to) throws SSLException {
		from.wrap(ByteBuffer.allocate(0), wire);
		to.unwrap(wire.flip(), ByteBuffer.allocate(1 << 16));
		wire.compact();
		for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
			task.run();
		}
	}

	static TlsEngines createEngines(SslBundles bundles) {
		return SslBundleEngines.of(new SslProperties("members", null, false),
				new StaticListableBeanFactory(Map.of("bundles", bundles)).getBeanProvider(SslBundles.class));
	}

	static SslStoreBundle createStores(TestCertificates own, InputStream authority) throws IOException {
		return new PemSslStoreBundle(
				PemSslStoreDetails.forCertificate(readPem(own.certificate())).withPrivateKey(readPem(own.key())),
				PemSslStoreDetails.forCertificate(readPem(authority)));
	}

	private static String readPem(InputStream pem) throws IOException {
		try (pem) {
			return new String(pem.readAllBytes(), StandardCharsets.US_ASCII);
		}
	}

}
