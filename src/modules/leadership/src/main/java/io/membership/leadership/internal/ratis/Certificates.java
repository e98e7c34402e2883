package io.membership.leadership.internal.ratis;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;

import io.membership.ConfigException;
import io.membership.internal.runtime.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;

/**
 * The current keys and authorities of an SSL bundle. Each handshake looks them up, so a
 * renewed certificate takes effect without a restart of the voter. Thread-safe.
 */
final class Certificates extends X509ExtendedKeyManager {

	private static final Logger logger = LoggerFactory.getLogger(Certificates.class);

	private volatile Managers managers;

	private final AnyNameTrustManager trustManager;

	private final ScheduledExecutorService recheckExecutor = Executors
		.newSingleThreadScheduledExecutor((task) -> DaemonThreads.create("membership-voter-certificates", task));

	private final Future<?> recheckTask;

	Certificates(SslBundle bundle, Clock clock, Duration recheckInterval) {
		this.managers = Managers.of(bundle);
		this.trustManager = new AnyNameTrustManager(() -> this.managers.trustManager(), clock);
		this.recheckTask = this.recheckExecutor.scheduleWithFixedDelay(this.trustManager::closeUntrustedConnections,
				recheckInterval.toNanos(), recheckInterval.toNanos(), TimeUnit.NANOSECONDS);
	}

	void close() {
		this.recheckTask.cancel(false);
		this.recheckExecutor.shutdown();
	}

	void reload(SslBundle bundle) {
		try {
			this.managers = Managers.of(bundle);
			logger.info("Reloaded the certificates for connections to and from voters");
		}
		catch (RuntimeException ex) {
			logger.error("Could not reload the certificates for voters; the previous ones remain in use", ex);
		}
	}

	/** Returns the earliest expiry in the chains that this member can present. */
	Optional<Instant> expiry() {
		X509ExtendedKeyManager keys = this.managers.keyManager();
		return Stream.of("RSA", "RSASSA-PSS", "EC", "EdDSA")
			.flatMap((keyType) -> Stream.ofNullable(keys.getClientAliases(keyType, null)).flatMap(Arrays::stream))
			.flatMap((alias) -> Arrays.stream(keys.getCertificateChain(alias)))
			.map((certificate) -> certificate.getNotAfter().toInstant())
			.min(Instant::compareTo);
	}

	X509TrustManager trustManager() {
		return this.trustManager;
	}

	@Override
	public String[] getClientAliases(String keyType, Principal[] issuers) {
		return this.managers.keyManager().getClientAliases(keyType, issuers);
	}

	@Override
	public String[] getServerAliases(String keyType, Principal[] issuers) {
		return this.managers.keyManager().getServerAliases(keyType, issuers);
	}

	@Override
	public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
		return this.managers.keyManager().chooseClientAlias(keyTypes, issuers, socket);
	}

	@Override
	public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
		return this.managers.keyManager().chooseServerAlias(keyType, issuers, socket);
	}

	@Override
	public String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
		return this.managers.keyManager().chooseEngineClientAlias(keyTypes, issuers, engine);
	}

	@Override
	public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
		return this.managers.keyManager().chooseEngineServerAlias(keyType, issuers, engine);
	}

	@Override
	public X509Certificate[] getCertificateChain(String alias) {
		return this.managers.keyManager().getCertificateChain(alias);
	}

	@Override
	public PrivateKey getPrivateKey(String alias) {
		return this.managers.keyManager().getPrivateKey(alias);
	}

	private record Managers(X509ExtendedKeyManager keyManager, X509TrustManager trustManager) {

		static Managers of(SslBundle bundle) {
			if (bundle.getStores() != SslStoreBundle.NONE && bundle.getStores().getTrustStore() == null) {
				throw new ConfigException("leadership.ssl.bundle",
						"the bundle has no truststore, so any certificate of a public authority would be accepted.",
						"Add a truststore with the authority of this cluster.");
			}
			if (bundle.getOptions().isSpecified()) {
				throw new ConfigException("leadership.ssl.bundle", "voters cannot enforce the options of the bundle.",
						"Use a bundle without options.ciphers and options.enabled-protocols.");
			}
			return new Managers(firstOfType(bundle.getManagers().getKeyManagers(), X509ExtendedKeyManager.class),
					firstOfType(bundle.getManagers().getTrustManagers(), X509TrustManager.class));
		}

		private static <T> T firstOfType(Object[] managers, Class<T> type) {
			return Arrays.stream(managers)
				.filter(type::isInstance)
				.map(type::cast)
				.findFirst()
				.orElseThrow(() -> new IllegalStateException("The SSL bundle has no " + type.getSimpleName()));
		}

	}

}
