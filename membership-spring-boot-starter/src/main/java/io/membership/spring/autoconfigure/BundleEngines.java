package io.membership.spring.autoconfigure;

import java.net.InetSocketAddress;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.X509TrustManager;

import io.membership.ConfigException;
import io.membership.TlsEngines;
import io.membership.spring.internal.properties.SslProperties;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.util.StringUtils;

/**
 * Protects the connections of a member with an SSL bundle. After a reload that changes
 * whom the bundle trusts, every peer needs a new handshake.
 */
final class BundleEngines implements TlsEngines {

	private static final String SETTING = "ssl.bundle";

	private static final Logger logger = LoggerFactory.getLogger(BundleEngines.class);

	private final String name;

	private final @Nullable String peerName;

	private final boolean verifies;

	private volatile Loaded loaded;

	private BundleEngines(String name, SslProperties properties, SslBundles bundles) {
		this.name = name;
		this.peerName = StringUtils.hasText(properties.peerName()) ? properties.peerName().strip() : null;
		this.verifies = this.peerName != null || properties.verifyAddress();
		this.loaded = load(bundles.getBundle(name), 0);
		bundles.addBundleUpdateHandler(name, this::reload);
	}

	/**
	 * Returns {@code null} if no SSL bundle is configured.
	 * @throws ConfigException if the properties or the bundle cannot be used
	 */
	static @Nullable TlsEngines of(SslProperties properties, ObjectProvider<SslBundles> bundles) {
		String bundle = properties.bundle();
		if (!StringUtils.hasText(bundle)) {
			if (StringUtils.hasText(properties.peerName()) || properties.verifyAddress()) {
				throw new ConfigException(SETTING, "it is not set, but ssl.peer-name or ssl.verify-address needs it.",
						"Set it to the name of an SSL bundle.");
			}
			return null;
		}
		if (StringUtils.hasText(properties.peerName()) && properties.verifyAddress()) {
			throw new ConfigException("ssl.verify-address", "ssl.peer-name is set, too.",
					"Choose one of them: a certificate is checked for one name.");
		}
		SslBundles all = bundles.getIfAvailable();
		try {
			if (all != null) {
				return new BundleEngines(bundle.strip(), properties, all);
			}
		}
		catch (NoSuchSslBundleException ex) {
			// reported below
		}
		throw new ConfigException(SETTING, "there is no SSL bundle '" + bundle.strip() + "'.",
				"Define it by spring.ssl.bundle.pem." + bundle.strip() + " or spring.ssl.bundle.jks." + bundle.strip()
						+ ", or correct the name.");
	}

	private Loaded load(SslBundle bundle, long generation) {
		SslStoreBundle stores = bundle.getStores();
		if (stores != null && stores != SslStoreBundle.NONE) {
			check(stores.getKeyStore(), "has no certificate for this member", "keystore");
			check(stores.getTrustStore(), "has no trusted certificate authorities", "truststore");
		}
		return new Loaded(bundle.createSslContext(), bundle.getOptions(), generation, chainsOf(bundle),
				trustOf(bundle));
	}

	/** Returns a value that is equal only for bundles that admit the same peers. */
	private static Object trustOf(SslBundle bundle) {
		SslManagerBundle managers = bundle.getManagers();
		// custom managers can depend on more than the truststore, such as a CRL
		if (managers.getClass() == SslManagerBundle.from(SslStoreBundle.NONE, SslBundleKey.NONE).getClass()
				&& managers.getTrustManagers()[0] instanceof X509TrustManager trust) {
			SslOptions options = bundle.getOptions();
			return List.of(Set.copyOf(List.of(trust.getAcceptedIssuers())), bundle.getProtocol(),
					Arrays.toString(options.getEnabledProtocols()), Arrays.toString(options.getCiphers()));
		}
		return new Object();
	}

	/** Returns the certificate chains that the bundle may present. */
	private static List<List<X509Certificate>> chainsOf(SslBundle bundle) {
		KeyStore keys = (bundle.getStores() != null) ? bundle.getStores().getKeyStore() : null;
		if (keys == null) {
			return List.of();
		}
		List<List<X509Certificate>> chains = new ArrayList<>();
		try {
			for (String alias : Collections.list(keys.aliases())) {
				Certificate[] chain = keys.getCertificateChain(alias);
				if (chain != null && chain.length > 0) {
					chains.add(Stream.of(chain).map(X509Certificate.class::cast).toList());
				}
			}
		}
		catch (KeyStoreException ex) {
			throw new IllegalStateException("Cannot read the key store", ex);
		}
		return chains;
	}

	private void check(@Nullable KeyStore store, String problem, String part) {
		if (store == null) {
			throw new ConfigException(SETTING, "the SSL bundle '" + this.name + "' " + problem + ".",
					"Add its " + part + ": members authenticate each other with mutual TLS.");
		}
	}

	private synchronized void reload(SslBundle bundle) {
		try {
			boolean sameTrust = trustOf(bundle).equals(this.loaded.trust);
			this.loaded = load(bundle, this.loaded.generation + (sameTrust ? 0 : 1));
			logger.info("New connections to members use the reloaded SSL bundle {}", this.name);
		}
		catch (RuntimeException ex) {
			logger.warn("Connections to members still use the previous version of the SSL bundle {}", this.name, ex);
		}
	}

	@Override
	public SSLEngine create(InetSocketAddress peer) {
		Loaded current = this.loaded;
		String host = (this.peerName != null) ? this.peerName : peer.getAddress().getHostAddress();
		SSLEngine engine = current.context.createSSLEngine(host, peer.getPort());
		SSLParameters parameters = engine.getSSLParameters();
		if (current.options.getCiphers() != null) {
			parameters.setCipherSuites(current.options.getCiphers());
		}
		if (current.options.getEnabledProtocols() != null) {
			parameters.setProtocols(current.options.getEnabledProtocols());
		}
		if (this.verifies) {
			parameters.setEndpointIdentificationAlgorithm("HTTPS");
		}
		engine.setSSLParameters(parameters);
		return engine;
	}

	@Override
	public long generation() {
		return this.loaded.generation;
	}

	@Override
	public Optional<Instant> expiry() {
		return this.loaded.chains.stream()
			.flatMap(List::stream)
			.map((certificate) -> certificate.getNotAfter().toInstant())
			.min(Instant::compareTo);
	}

	@Override
	public List<X509Certificate> certificates() {
		return this.loaded.chains.stream().map((chain) -> chain.get(0)).toList();
	}

	/** One version of the bundle. */
	private record Loaded(SSLContext context, SslOptions options, long generation, List<List<X509Certificate>> chains,
			Object trust) {
	}

}
