package io.membership.agent.internal;

import java.io.IOException;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

import io.membership.internal.spi.StableHash;
import io.membership.internal.spi.msgpack.StructReader;

/**
 * Guards a connection: a client must complete the handshake and authenticate before any
 * other command.
 */
final class RpcAuthenticator {

	private static final int IPC_VERSION = 1;

	private final RpcServerConfig config;

	private final AuthFailureCounter authFailures;

	private final SocketAddress client;

	private boolean handshakeComplete;

	private boolean authenticated;

	private int failedAttempts;

	RpcAuthenticator(RpcServerConfig config, AuthFailureCounter authFailures, SocketAddress client) {
		this.config = config;
		this.authFailures = authFailures;
		this.client = client;
		this.authenticated = config.expectedKey().isEmpty();
	}

	boolean isHandshakeComplete() {
		return this.handshakeComplete;
	}

	boolean isAuthenticated() {
		return this.authenticated;
	}

	/** Returns whether the client may use all commands. */
	boolean isAccessGranted() {
		return this.handshakeComplete && this.authenticated;
	}

	boolean hasFailedAttempt() {
		return this.failedAttempts > 0;
	}

	RpcReply handshake(StructReader body) throws IOException {
		long version = body.integer("Version", Integer.MIN_VALUE, Integer.MAX_VALUE);
		if (version != IPC_VERSION) {
			return RpcReply.error("Unsupported IPC version");
		}
		if (this.handshakeComplete) {
			return RpcReply.error("Handshake already performed");
		}
		this.handshakeComplete = true;
		return RpcReply.ok();
	}

	/**
	 * Checks a key in constant time, so that timing does not reveal how much of it is
	 * correct.
	 */
	RpcReply authenticate(String key) {
		if (MessageDigest.isEqual(digest(key), digest(this.config.expectedKey()))) {
			this.authenticated = true;
			return RpcReply.ok();
		}
		this.failedAttempts++;
		this.authFailures.recordFailure(this.client);
		if (this.authFailures.isOverLimit(this.client)) {
			return RpcReply.fatal("Too many invalid authentication tokens");
		}
		String refused = "Invalid authentication token";
		return (this.failedAttempts < this.config.limits().maxAuthFailuresPerConnection()) ? RpcReply.error(refused)
				: RpcReply.fatal(refused);
	}

	private static byte[] digest(String key) {
		return StableHash.sha256(key.getBytes(StandardCharsets.UTF_8));
	}

}
