package io.membership.leadership.internal.ratis;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

import io.membership.internal.SafeText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Trusts each certificate that the bundle's authorities have issued, regardless of its
 * host name, because members discover each other by gossip at changing addresses.
 * <p>
 * TLS verifies a certificate only in a handshake, so {@link #closeUntrustedConnections()}
 * repeats that for open connections. Thread-safe.
 */
final class AnyNameTrustManager extends X509ExtendedTrustManager {

	private static final Logger logger = LoggerFactory.getLogger(AnyNameTrustManager.class);

	private final Supplier<X509TrustManager> delegate;

	private final Clock clock;

	private final Map<SSLEngine, Peer> peersByEngine = Collections.synchronizedMap(new WeakHashMap<>());

	AnyNameTrustManager(Supplier<X509TrustManager> delegate, Clock clock) {
		this.delegate = delegate;
		this.clock = clock;
	}

	/** Ends the connections of peers whose certificates are no longer trusted. */
	void closeUntrustedConnections() {
		Map<SSLEngine, Peer> open;
		synchronized (this.peersByEngine) {
			this.peersByEngine.keySet().removeIf(SSLEngine::isOutboundDone);
			open = new HashMap<>(this.peersByEngine);
		}
		open.forEach((engine, peer) -> {
			try {
				verifyCertificates(peer);
			}
			catch (CertificateException | RuntimeException ex) {
				logger.warn("Closing a connection to or from a voter: the certificate of {} is no longer trusted ({})",
						SafeText.of(peer.chain.get(0).getSubjectX500Principal().getName()),
						SafeText.of(String.valueOf(ex.getMessage())));
				this.peersByEngine.remove(engine);
				// Ratis does not expose the connection; gRPC closes it when a write fails
				engine.closeOutbound();
			}
		});
	}

	private void verifyAndTrackConnection(SSLEngine engine, Peer peer) throws CertificateException {
		verifyCertificates(peer);
		this.peersByEngine.put(engine, peer);
	}

	private void verifyCertificates(Peer peer) throws CertificateException {
		X509Certificate[] chain = peer.chain.toArray(X509Certificate[]::new);
		if (peer.client) {
			checkClientTrusted(chain, peer.authType);
		}
		else {
			checkServerTrusted(chain, peer.authType);
		}
		// the JDK ignores the dates of a certificate that is itself in the trust store
		for (X509Certificate certificate : chain) {
			if (this.clock.instant().isAfter(certificate.getNotAfter().toInstant())) {
				throw new CertificateExpiredException("expired at " + certificate.getNotAfter().toInstant());
			}
		}
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
		this.delegate.get().checkClientTrusted(chain, authType);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
		this.delegate.get().checkServerTrusted(chain, authType);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
			throws CertificateException {
		checkClientTrusted(chain, authType);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
			throws CertificateException {
		checkServerTrusted(chain, authType);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
			throws CertificateException {
		verifyAndTrackConnection(engine, new Peer(List.of(chain), authType, true));
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
			throws CertificateException {
		FullHandshakes.disableClientResumption(engine);
		verifyAndTrackConnection(engine, new Peer(List.of(chain), authType, false));
	}

	/**
	 * Names no authority. OpenSSL reads the list only once, so after a reload it would
	 * keep asking clients for certificates of the previous ones.
	 */
	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return new X509Certificate[0];
	}

	private record Peer(List<X509Certificate> chain, String authType, boolean client) {
	}

}
