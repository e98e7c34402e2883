package io.membership.internal.netty;

import java.net.InetSocketAddress;
import java.util.concurrent.Executor;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

import io.membership.TlsEngines;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.stream.ByteBudget;
import io.membership.internal.spi.LimitedExecutor;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/**
 * Secures a member's connections with mutual TLS, if configured. Certificates are
 * verified off the event loop, because that takes milliseconds and may involve network
 * calls.
 */
final class StreamTls {

	/**
	 * Names the handler in a pipeline. A search by its class would fail in an application
	 * that uses no TLS and so lacks netty-handler.
	 */
	private static final String HANDLER_NAME = "tls";

	private static final int MAX_CONCURRENT_HANDSHAKE_TASKS = 20;

	static final int INBOUND_HANDSHAKE_PERMITS = 384 * 1024;

	static final int OUTBOUND_HANDSHAKE_PERMITS = 192 * 1024;

	private final @Nullable TlsEngines engines;

	private final HandshakeLimiter inboundLimiter;

	/**
	 * Separate, because two members could otherwise spend all permits on each other's
	 * hellos, and have none to read the responses.
	 */
	private final HandshakeLimiter outboundLimiter;

	/**
	 * Limits the waiting input and the unsent output of handshakes. It is separate from
	 * the budget for streams, so that a peer without a certificate cannot use that up.
	 */
	private final ByteBudget handshakeBudget;

	private final StreamContext streamContext;

	StreamTls(StreamContext streamContext) {
		this.engines = streamContext.options().tls();
		this.streamContext = streamContext;
		LoopRuntime runtime = streamContext.runtime();
		Executor taskExecutor = new LimitedExecutor(runtime.blockingExecutor(), MAX_CONCURRENT_HANDSHAKE_TASKS);
		this.inboundLimiter = new HandshakeLimiter(runtime, taskExecutor, INBOUND_HANDSHAKE_PERMITS);
		this.outboundLimiter = new HandshakeLimiter(runtime, taskExecutor, OUTBOUND_HANDSHAKE_PERMITS);
		this.handshakeBudget = new ByteBudget(streamContext.options().inboundByteBudget());
	}

	/** Protects a connection that a peer has opened. */
	void secureInbound(Channel stream) {
		if (this.engines != null) {
			InetSocketAddress from = AddressFamilies.normalize((InetSocketAddress) stream.remoteAddress());
			addTlsHandlers(stream, this.engines, from, true);
		}
	}

	/** Protects a connection that this member opens. */
	void secureOutbound(Channel stream, InetSocketAddress to) {
		if (this.engines != null) {
			addTlsHandlers(stream, this.engines, to, false);
		}
	}

	private void addTlsHandlers(Channel stream, TlsEngines source, InetSocketAddress peer, boolean inbound) {
		TrustMonitor monitor = new TrustMonitor(source, peer, this.streamContext);
		SSLEngine engine = monitor.engine();
		engine.setUseClientMode(!inbound);
		if (inbound) {
			engine.setNeedClientAuth(true);
		}
		TransportHandler member = this.streamContext.boundary().handler();
		if (member != null) {
			TlsRefusals.configure(stream, engine, member);
		}
		TlsHandshakeHandler guard = new TlsHandshakeHandler(engine, peer, inbound, this.streamContext,
				inbound ? this.inboundLimiter : this.outboundLimiter, this.handshakeBudget);
		QuietSslHandler handler = new QuietSslHandler(engine, guard);
		// Disable Netty's handshake timeout, which would be reported as a TLS failure.
		// Every connection already has a deadline.
		handler.setHandshakeTimeoutMillis(0);
		// Do not combine writes into one TLS record, because Alertmanager drops whatever
		// follows a frame in the same record.
		handler.setWrapDataSize(0);
		handler.handshakeFuture().addListener((handshake) -> {
			guard.onHandshakeComplete(stream, handshake);
			if (guard.isAuthenticated() && inbound && monitor.isPeerCertificateExpired()) {
				// The peer has resumed a session, and must not escape the limits for
				// handshakes.
				monitor.close(stream);
			}
			else if (guard.isAuthenticated()) {
				stream.config().setAllocator(Buffers.tlsAllocator());
				monitor.scheduleCheck(stream);
			}
		});
		stream.pipeline().addLast(guard).addLast(HANDLER_NAME, handler).addLast(monitor);
	}

	/**
	 * Returns a future that completes after the handshake of a connection that this
	 * member opens, or the same future without TLS.
	 */
	ChannelFuture afterHandshake(ChannelFuture connected, InetSocketAddress to) {
		// A channel that could not be created has no event loop for another promise.
		if (this.engines == null || connected.cause() != null) {
			return connected;
		}
		ChannelPromise secure = connected.channel().newPromise();
		connected.addListener((ChannelFuture connection) -> {
			if (!connection.isSuccess()) {
				secure.setFailure(connection.cause());
				return;
			}
			TrustMonitor monitor = connection.channel().pipeline().get(TrustMonitor.class);
			TlsHandshakeHandler guard = connection.channel().pipeline().get(TlsHandshakeHandler.class);
			connection.channel().pipeline().get(SslHandler.class).handshakeFuture().addListener((handshake) -> {
				if (!guard.isAuthenticated()) {
					secure.setFailure(guard.toHandshakeException(handshake.cause()));
				}
				else if (monitor.isPeerCertificateExpired()) {
					secure.setFailure(Failures.tlsHandshakeFailed(to, new SSLException("its certificate has expired")));
					monitor.close(connection.channel());
				}
				else {
					secure.setSuccess();
				}
			});
		});
		return secure;
	}

	/** Shuts down the output and leaves the input open. */
	static ChannelFuture shutdownOutput(Channel stream) {
		DuplexChannel socket = (DuplexChannel) stream;
		ChannelHandler handler = stream.pipeline().get(HANDLER_NAME);
		if (handler == null) {
			return socket.shutdownOutput();
		}
		ChannelPromise done = stream.newPromise();
		((SslHandler) handler).closeOutbound().addListener((closed) -> socket.shutdownOutput(done));
		return done;
	}

	/** Keeps Netty from logging warnings for each handshake that a peer abandons. */
	private static final class QuietSslHandler extends SslHandler {

		private final TlsHandshakeHandler guard;

		QuietSslHandler(SSLEngine engine, TlsHandshakeHandler guard) {
			super(engine, guard);
			this.guard = guard;
		}

		/**
		 * Does not wait until {@code close_notify} has been sent to an unauthenticated
		 * peer. Netty cannot write it during a handshake task or if the peer does not
		 * read, and would give up with a warning after three seconds.
		 */
		@Override
		public void close(ChannelHandlerContext context, ChannelPromise promise) throws Exception {
			try {
				super.close(context, promise);
			}
			finally {
				if (!this.guard.isAuthenticated()) {
					context.close();
				}
			}
		}

		/** A task can fail after the connection has ended, when no handler is left. */
		@Override
		public void exceptionCaught(ChannelHandlerContext context, Throwable cause) throws Exception {
			if (!context.isRemoved()) {
				super.exceptionCaught(context, cause);
			}
		}

	}

}
