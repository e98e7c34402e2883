package io.membership.internal.netty;

import java.io.IOException;
import java.util.List;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportHandler;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a TLS client find out who is behind a failed handshake. An alert has no room for
 * that, and the client may be the side that rejects the certificate. So the server
 * selects an ALPN protocol, which precedes the certificates. A server that selects none
 * counts as an established member of the client's application.
 */
final class TlsRefusals {

	private static final String SEARCHING = "membership/searching";

	private static final String OTHER_APPLICATION = "membership/other";

	private static final AttributeKey<SSLEngine> CLIENT_ENGINE = AttributeKey.valueOf(TlsRefusals.class, "engine");

	private static final Logger logger = LoggerFactory.getLogger(TlsRefusals.class);

	private TlsRefusals() {
	}

	/** Sets up ALPN, unless the engine has its own protocols or does not support it. */
	static void configure(Channel stream, SSLEngine engine, TransportHandler member) {
		try {
			SSLParameters parameters = engine.getSSLParameters();
			if (parameters.getApplicationProtocols().length > 0
					|| engine.getHandshakeApplicationProtocolSelector() != null) {
				return;
			}
			int application = member.application();
			if (engine.getUseClientMode()) {
				parameters
					.setApplicationProtocols(new String[] { SEARCHING, OTHER_APPLICATION, protocolOf(application) });
				engine.setSSLParameters(parameters);
				stream.attr(CLIENT_ENGINE).set(engine);
			}
			else {
				// Read it now, because the selector runs off the event loop.
				boolean established = member.isEstablished();
				engine
					.setHandshakeApplicationProtocolSelector((_, offered) -> select(offered, established, application));
			}
		}
		catch (UnsupportedOperationException ex) {
			logger.trace("The TLS engine does not support ALPN", ex);
		}
	}

	private static String select(List<String> offered, boolean established, int application) {
		if (established && (application == 0 || offered.contains(protocolOf(application)))) {
			return "";
		}
		String selected = established ? OTHER_APPLICATION : SEARCHING;
		return offered.contains(selected) ? selected : "";
	}

	private static String protocolOf(int application) {
		return "membership/app-" + application;
	}

	/** Adds what the server has selected to the failure of a connection. */
	static IOException withSender(Channel stream, IOException failure) {
		SSLEngine engine = stream.attr(CLIENT_ENGINE).get();
		if (engine == null || !(failure instanceof FrameRefusedException refusal)) {
			return failure;
		}
		return switch (engine.getApplicationProtocol()) {
			case SEARCHING -> refusal.withApplication(FrameRefusedException.SEARCHING);
			case OTHER_APPLICATION -> refusal.withApplication(FrameRefusedException.OTHER_APPLICATION);
			case null, default -> refusal;
		};
	}

}
