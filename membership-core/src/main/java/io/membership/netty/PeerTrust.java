package io.membership.netty;

import java.security.cert.Certificate;
import java.security.cert.X509Certificate;

import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

import io.membership.runtime.TlsEngines;

/**
 * The result of a TLS handshake, which admits a peer until its certificate expires or the
 * trust store is replaced. Connections and datagrams both depend on it, so this is the
 * only place that decides whether traffic of a peer reaches the protocol.
 *
 * @param engines the source of the current time and generation
 * @param generation the generation of the trust store that accepted the certificate
 * @param notAfter the earliest expiry in the certificate chain, in epoch milliseconds
 */
record PeerTrust(TlsEngines engines, long generation, long notAfter) {

	/** Reads the peer's chain from the session, which a resumed session has too. */
	static PeerTrust of(TlsEngines engines, long generation, SSLSession session) {
		long notAfter = Long.MAX_VALUE;
		try {
			for (Certificate certificate : session.getPeerCertificates()) {
				notAfter = Math.min(notAfter, ((X509Certificate) certificate).getNotAfter().toInstant().toEpochMilli());
			}
		}
		catch (SSLPeerUnverifiedException ex) {
			notAfter = Long.MIN_VALUE;
		}
		return new PeerTrust(engines, generation, notAfter);
	}

	boolean isExpired() {
		return this.engines.clock().millis() > this.notAfter;
	}

	/** Returns whether the peer is still admitted without a new handshake. */
	boolean isCurrent() {
		return this.generation == this.engines.generation() && !isExpired();
	}

}
