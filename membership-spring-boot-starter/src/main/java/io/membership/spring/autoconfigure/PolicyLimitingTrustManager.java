package io.membership.spring.autoconfigure;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Rejects a certificate whose policy tree (RFC 5280, section 6.1.4) would be huge. The
 * JDK copies the policy qualifiers for each policy mapping before it checks the
 * signature, so one forged certificate of 32 KB can fill the heap.
 */
final class PolicyLimitingTrustManager extends X509ExtendedTrustManager {

	private static final String CERTIFICATE_POLICIES = "2.5.29.32";

	private static final String POLICY_MAPPINGS = "2.5.29.33";

	/** Allows 1 KiB of each, for a tree of about 1 MB. Few certificates have mappings. */
	private static final long MAX_PRODUCT_OF_SIZES = 1024 * 1024;

	private final X509ExtendedTrustManager delegate;

	PolicyLimitingTrustManager(X509ExtendedTrustManager delegate) {
		this.delegate = delegate;
	}

	private static X509Certificate[] requireSmallPolicyTree(X509Certificate[] chain) throws CertificateException {
		for (X509Certificate certificate : chain) {
			byte[] policies = certificate.getExtensionValue(CERTIFICATE_POLICIES);
			byte[] mappings = certificate.getExtensionValue(POLICY_MAPPINGS);
			if (policies != null && mappings != null
					&& (long) policies.length * mappings.length > MAX_PRODUCT_OF_SIZES) {
				throw new CertificateException("a certificate has too many policies and policy mappings");
			}
		}
		return chain;
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
			throws CertificateException {
		this.delegate.checkClientTrusted(requireSmallPolicyTree(chain), authType, engine);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
			throws CertificateException {
		this.delegate.checkClientTrusted(requireSmallPolicyTree(chain), authType, socket);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
		this.delegate.checkClientTrusted(requireSmallPolicyTree(chain), authType);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
			throws CertificateException {
		this.delegate.checkServerTrusted(requireSmallPolicyTree(chain), authType, engine);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
			throws CertificateException {
		this.delegate.checkServerTrusted(requireSmallPolicyTree(chain), authType, socket);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
		this.delegate.checkServerTrusted(requireSmallPolicyTree(chain), authType);
	}

	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return this.delegate.getAcceptedIssuers();
	}

}
