package io.membership.spring.autoconfigure;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * Presents one key of a keystore on both sides of a connection. Spring Boot applies a
 * bundle's {@code key.alias} only to servers, but a member is also a client.
 */
final class AliasKeyManager extends X509ExtendedKeyManager {

	private final X509ExtendedKeyManager delegate;

	private final String alias;

	AliasKeyManager(X509ExtendedKeyManager delegate, String alias) {
		this.delegate = delegate;
		this.alias = alias;
	}

	@Override
	public String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
		return this.alias;
	}

	@Override
	public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
		return this.alias;
	}

	@Override
	public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
		return this.alias;
	}

	@Override
	public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
		return this.alias;
	}

	@Override
	public String[] getClientAliases(String keyType, Principal[] issuers) {
		return new String[] { this.alias };
	}

	@Override
	public String[] getServerAliases(String keyType, Principal[] issuers) {
		return new String[] { this.alias };
	}

	@Override
	public X509Certificate[] getCertificateChain(String name) {
		return this.delegate.getCertificateChain(name);
	}

	@Override
	public PrivateKey getPrivateKey(String name) {
		return this.delegate.getPrivateKey(name);
	}

}
