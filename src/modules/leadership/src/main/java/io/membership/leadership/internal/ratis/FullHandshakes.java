package io.membership.leadership.internal.ratis;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.DelegatingSslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSslSessionContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.internal.tcnative.SSL;

/**
 * Disables TLS session resumption for voters and their clients, because a resumed session
 * bypasses the trust manager. Ratis always uses its bundled OpenSSL provider.
 */
final class FullHandshakes extends DelegatingSslContext {

	private FullHandshakes(SslContext context) {
		super(context);
		disableCache(context.sessionContext());
	}

	/** Returns a context that neither caches sessions nor issues tickets. */
	static SslContext forServer(GrpcTlsConfig tls) {
		return new FullHandshakes(GrpcUtil.buildSslContextForServer(tls));
	}

	/** Called during a handshake, since Ratis does not expose the context of a client. */
	static void disableClientResumption(SSLEngine engine) {
		disableCache(engine.getSession().getSessionContext());
	}

	private static void disableCache(SSLSessionContext sessions) {
		((OpenSslSessionContext) sessions).setSessionCacheEnabled(false);
	}

	@Override
	protected void initEngine(SSLEngine engine) {
		SSL.setOptions(((ReferenceCountedOpenSslEngine) engine).sslPointer(), SSL.SSL_OP_NO_TICKET);
	}

}
