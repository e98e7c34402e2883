package io.membership.spring.autoconfigure;

import java.net.InetSocketAddress;
import java.security.KeyManagementException;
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

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

import io.membership.ConfigException;
import io.membership.TlsEngines;
import io.membership.spring.internal.properties.SslProperties;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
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
final class SslBundleEngines implements TlsEngines {

	private static final String BUNDLE_PROPERTY = "ssl.bundle";

	private static final Logger logger = LoggerFactory.getLogger(SslBundleEngines.class);

	private final String bundleName;

	private final @Nullable String peerName;

	private final boolean verifyPeerIdentity;

	private volatile LoadedBundle loadedBundle;

	private SslBundleEngines(String bundleName, SslProperties properties, SslBundles bundles) {
		this.bundleName = bundleName;
		this.peerName = StringUtils.hasText(properties.peerName()) ? properties.peerName() : null;
		this.verifyPeerIdentity = this.peerName != null || properties.verifyAddress();
		this.loadedBundle = loadBundle(bundles.getBundle(bundleName), 0);
		bundles.addBundleUpdateHandler(bundleName, this::onBundleUpdate);
	}

	/**
	 * Returns {@code null} if no SSL bundle is configured.
	 * @throws ConfigException if the properties or the bundle cannot be used
	 */
	static @Nullable TlsEngines of(SslProperties properties, ObjectProvider<SslBundles> bundles) {
		String bundle = properties.bundle();
		if (!StringUtils.hasText(bundle)) {
			if (StringUtils.hasText(properties.peerName()) || properties.verifyAddress()) {
				throw new ConfigException(BUNDLE_PROPERTY,
						"it is not set, but ssl.peer-name or ssl.verify-address needs it.",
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
				return new SslBundleEngines(bundle, properties, all);
			}
		}
		catch (NoSuchSslBundleException ex) {
			// The exception below reports the missing bundle.
		}
		throw new ConfigException(BUNDLE_PROPERTY, "there is no SSL bundle '" + bundle + "'.",
				"Define it by spring.ssl.bundle.pem." + bundle + " or spring.ssl.bundle.jks." + bundle
						+ ", or correct the name.");
	}

	@SuppressWarnings("ReferenceEquality")
	private LoadedBundle loadBundle(SslBundle bundle, long generation) {
		SslStoreBundle stores = bundle.getStores();
		if (stores != null && stores != SslStoreBundle.NONE) {
			requireStore(stores.getKeyStore(), "has no certificate for this member", "keystore");
			requireStore(stores.getTrustStore(), "has no trusted certificate authorities", "truststore");
		}
		LoadedBundle loaded = new LoadedBundle(createSslContext(bundle), bundle.getOptions(), generation,
				readCertificateChains(bundle), comparableTrustSettings(bundle));
		try {
			// The JDK validates ciphers and protocols only when they are used. Begin a
			// handshake now, or a mistake would first show when a peer connects.
			SSLEngine trial = createEngine(loaded, "localhost", 0);
			trial.setUseClientMode(true);
			trial.beginHandshake();
			return loaded;
		}
		catch (IllegalArgumentException | SSLException ex) {
			throw new ConfigException(BUNDLE_PROPERTY,
					"the SSL bundle '" + this.bundleName + "' allows no handshake: " + ex.getMessage() + ".",
					"Correct its options.ciphers and options.enabled-protocols.");
		}
	}

	private static SSLContext createSslContext(SslBundle bundle) {
		SSLContext context = bundle.createSslContext();
		// Leave the context of any other bundle as it is, because it may be shared, or
		// have stricter trust managers than the bundle reveals.
		boolean standard = bundle instanceof PropertiesSslBundle
				|| bundle.getClass() == SslBundle.of(SslStoreBundle.NONE).getClass();
		if (standard && hasDefaultManagers(bundle)
				&& bundle.getManagers().getTrustManagers()[0] instanceof X509ExtendedTrustManager trust) {
			try {
				context.init(keyManagersOf(bundle), new TrustManager[] { new SignatureCheckingTrustManager(trust) },
						null);
			}
			catch (KeyManagementException ex) {
				throw new IllegalStateException("Cannot use the stores of membership.ssl.bundle", ex);
			}
		}
		return context;
	}

	private static KeyManager[] keyManagersOf(SslBundle bundle) {
		KeyManager[] managers = bundle.getManagers().getKeyManagers();
		String alias = bundle.getKey().getAlias();
		return (alias != null && managers[0] instanceof X509ExtendedKeyManager keys)
				? new KeyManager[] { new AliasKeyManager(keys, alias) } : managers;
	}

	private static boolean hasDefaultManagers(SslBundle bundle) {
		return bundle.getManagers().getClass() == SslManagerBundle.from(SslStoreBundle.NONE, SslBundleKey.NONE)
			.getClass();
	}

	/** Returns a value that is equal only for bundles that admit the same peers. */
	private static Object comparableTrustSettings(SslBundle bundle) {
		SslManagerBundle managers = bundle.getManagers();
		// Only Spring Boot's default managers can be compared. Custom ones can depend on
		// more than the truststore, such as a revocation list, so each of their reloads
		// counts as a change.
		if (hasDefaultManagers(bundle) && managers.getTrustManagers()[0] instanceof X509TrustManager trust) {
			SslOptions options = bundle.getOptions();
			return List.of(Set.copyOf(List.of(trust.getAcceptedIssuers())), bundle.getProtocol(),
					Arrays.toString(options.getEnabledProtocols()), Arrays.toString(options.getCiphers()));
		}
		return new Object();
	}

	/** Returns the certificate chains that the bundle may present. */
	private static List<List<X509Certificate>> readCertificateChains(SslBundle bundle) {
		KeyStore keys = (bundle.getStores() != null) ? bundle.getStores().getKeyStore() : null;
		if (keys == null) {
			return List.of();
		}
		List<List<X509Certificate>> chains = new ArrayList<>();
		try {
			String chosen = (bundle.getKey() != null) ? bundle.getKey().getAlias() : null;
			for (String alias : (chosen != null) ? List.of(chosen) : Collections.list(keys.aliases())) {
				Certificate[] chain = keys.getCertificateChain(alias);
				if (chain != null && chain.length > 0) {
					chains.add(Stream.of(chain).map(X509Certificate.class::cast).toList());
				}
			}
		}
		catch (KeyStoreException ex) {
			throw new IllegalStateException("Cannot read the key store of membership.ssl.bundle", ex);
		}
		return chains;
	}

	private void requireStore(@Nullable KeyStore store, String problem, String part) {
		if (store == null) {
			throw new ConfigException(BUNDLE_PROPERTY, "the SSL bundle '" + this.bundleName + "' " + problem + ".",
					"Add its " + part + ": members authenticate each other with mutual TLS.");
		}
	}

	private synchronized void onBundleUpdate(SslBundle bundle) {
		try {
			boolean sameTrust = comparableTrustSettings(bundle).equals(this.loadedBundle.trust);
			this.loadedBundle = loadBundle(bundle, this.loadedBundle.generation + (sameTrust ? 0 : 1));
			logger.info("New connections to members use the reloaded SSL bundle {}", this.bundleName);
		}
		catch (RuntimeException ex) {
			logger.warn("Connections to members still use the previous version of the SSL bundle {}", this.bundleName,
					ex);
		}
	}

	@Override
	public SSLEngine create(InetSocketAddress peer) {
		String host = (this.peerName != null) ? this.peerName : peer.getAddress().getHostAddress();
		return createEngine(this.loadedBundle, host, peer.getPort());
	}

	private SSLEngine createEngine(LoadedBundle current, String host, int port) {
		SSLEngine engine = current.context.createSSLEngine(host, port);
		SSLParameters parameters = engine.getSSLParameters();
		if (current.options.getCiphers() != null) {
			parameters.setCipherSuites(current.options.getCiphers());
		}
		if (current.options.getEnabledProtocols() != null) {
			parameters.setProtocols(current.options.getEnabledProtocols());
		}
		if (this.verifyPeerIdentity) {
			parameters.setEndpointIdentificationAlgorithm("HTTPS");
		}
		engine.setSSLParameters(parameters);
		return engine;
	}

	@Override
	public long generation() {
		return this.loadedBundle.generation;
	}

	@Override
	public Optional<Instant> expiry() {
		return this.loadedBundle.certificateChains.stream()
			.flatMap(List::stream)
			.map((certificate) -> certificate.getNotAfter().toInstant())
			.min(Instant::compareTo);
	}

	@Override
	public List<X509Certificate> certificates() {
		return this.loadedBundle.certificateChains.stream().map((chain) -> chain.get(0)).toList();
	}

	/** One version of the bundle. */
	private record LoadedBundle(SSLContext context, SslOptions options, long generation,
			List<List<X509Certificate>> certificateChains, Object trust) {
	}

}
