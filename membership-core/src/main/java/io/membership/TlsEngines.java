package io.membership;

import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import javax.net.ssl.SSLEngine;

/**
 * Creates the engines that protect the connections of a member by TLS. The transport
 * decides which side an engine is on, and always requires a certificate of the peer.
 * <p>
 * For most uses {@code (peer) -> context.createSSLEngine(
 * peer.getAddress().getHostAddress(), peer.getPort())} is enough; with the address, later
 * connections to a peer resume its session. An engine that verifies the host name
 * compares it with the certificate of the peer on both sides.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface TlsEngines {

	/**
	 * Creates the engine of one connection. Called on the event loop; must not block.
	 * @param peer the address of the peer, which is the remote end of the connection
	 * @return a new engine
	 */
	SSLEngine create(InetSocketAddress peer);

	/**
	 * Returns a number that changes after the trusted authorities may have changed. The
	 * transport then requires a new handshake of every peer, so new engines must come
	 * from a new {@code SSLContext}, which cannot resume earlier sessions. Must not
	 * block.
	 * @return the current generation
	 */
	default long generation() {
		return 0;
	}

	/**
	 * Returns when the certificate chain of this member expires. After the time has
	 * changed, the transport gradually replaces the connections that use the old chain.
	 * Called on the event loop; must not block.
	 * @return the time, or empty if it is unknown
	 */
	default Optional<Instant> expiry() {
		return Optional.empty();
	}

	/**
	 * Returns the certificates that this member may present, without their issuers, so
	 * that a diagnosis can explain why peers reject them.
	 * @return the certificates; empty if they are unknown
	 */
	default List<X509Certificate> certificates() {
		return List.of();
	}

	/**
	 * Returns the clock that is used to check whether the certificates of connected peers
	 * have expired.
	 * @return the clock
	 */
	default Clock clock() {
		return Clock.systemUTC();
	}

}
