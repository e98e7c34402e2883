package io.membership.gossip.internal.advice;

import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

import io.membership.TlsEngines;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;

/** Explains why a certificate is rejected. Pure functions. */
public final class CertificateAdvice {

	private static final String SERVER_AUTH_OID = "1.3.6.1.5.5.7.3.1";

	private static final String CLIENT_AUTH_OID = "1.3.6.1.5.5.7.3.2";

	private static final String ANY_KEY_USAGE_OID = "2.5.29.37.0";

	private static final int MAX_CAUSE_DEPTH = 10;

	private CertificateAdvice() {
	}

	/**
	 * Checks the certificate of this member.
	 * @param tls its engines, if it uses TLS
	 * @return why peers must reject it; {@code null} if no reason is known
	 */
	public static @Nullable Advice checkLocalCertificate(@Nullable TlsEngines tls, Instant now) {
		List<X509Certificate> own = (tls != null) ? tls.certificates() : List.of();
		if (!own.isEmpty()
				&& own.stream().allMatch((certificate) -> certificate.getNotAfter().toInstant().isBefore(now))) {
			return new Advice("The certificate of this member expired at " + own.get(0).getNotAfter().toInstant() + ".",
					"Renew the certificate in the bundle that membership.ssl.bundle names.");
		}
		return checkExtendedKeyUsage(own);
	}

	private static @Nullable Advice checkExtendedKeyUsage(List<X509Certificate> own) {
		for (String usage : List.of(CLIENT_AUTH_OID, SERVER_AUTH_OID)) {
			if (!own.isEmpty() && own.stream().noneMatch((certificate) -> permitsKeyUsage(certificate, usage))) {
				return new Advice(
						"The extended key usage of this member's certificate lacks "
								+ (usage.equals(CLIENT_AUTH_OID) ? "clientAuth." : "serverAuth."),
						"Members are both TLS clients and servers: use a certificate with serverAuth and clientAuth in membership.ssl.bundle.");
			}
		}
		return null;
	}

	/** Explains the failure of a TLS handshake that this member started. */
	static Advice explainHandshakeFailure(IOException failure, String peer, @Nullable TlsEngines tls) {
		String problem = peer + " and this member do not accept each other's certificates. ";
		Throwable cause = failure;
		for (int i = 0; i < MAX_CAUSE_DEPTH && cause != null; i++, cause = cause.getCause()) {
			if (cause instanceof CertificateException) {
				return new Advice(
						problem + "This member rejects the peer's: " + SafeText.of(String.valueOf(cause.getMessage()))
								+ ".",
						"Check that the truststore of membership.ssl.bundle has the peer's authority, that its certificate is valid, "
								+ "and that the peer sends its current intermediate certificates.");
			}
		}
		Advice own = (tls != null) ? checkExtendedKeyUsage(tls.certificates()) : null;
		if (own != null) {
			return new Advice(problem + own.problem(), own.action());
		}
		String message = String.valueOf(failure.getMessage());
		if (message.contains("Received fatal alert")
				&& (message.contains("certificate") || message.contains("unknown_ca"))) {
			return new Advice(problem + "The peer rejects this member's.",
					"Check that the peer trusts the authority of the certificate in membership.ssl.bundle, and that it allows client authentication.");
		}
		return new Advice("The TLS handshake has failed: " + message + ".",
				"Compare the certificates, protocols and ciphers in membership.ssl.bundle of both members.");
	}

	private static boolean permitsKeyUsage(X509Certificate certificate, String usage) {
		try {
			List<String> usages = certificate.getExtendedKeyUsage();
			return usages == null || usages.contains(usage) || usages.contains(ANY_KEY_USAGE_OID);
		}
		catch (CertificateException ex) {
			// Give no advice on a malformed certificate. The handshake reports it.
			return true;
		}
	}

}
