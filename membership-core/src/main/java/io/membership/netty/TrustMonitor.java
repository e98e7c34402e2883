package io.membership.netty;

import java.net.InetSocketAddress;
import java.time.Duration;

import javax.net.ssl.SSLEngine;

import io.membership.runtime.TlsEngines;
import io.membership.runtime.TransportDrop;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/**
 * Closes a TLS connection when its {@link PeerTrust} ends. TLS itself verifies a
 * certificate only in a full handshake, not when a session is resumed or while a
 * connection is open. Confined to the event loop.
 */
final class TrustMonitor extends ChannelInboundHandlerAdapter {

	/** The longest time between two checks of an open connection. */
	private static final Duration MAX_INTERVAL = Duration.ofSeconds(10);

	private final TlsEngines engines;

	private final long generation;

	private final SSLEngine engine;

	private final InetSocketAddress peer;

	private final StreamContext streams;

	private @Nullable PeerTrust trust;

	private TimerQueue.@Nullable Timer timer;

	TrustMonitor(TlsEngines engines, InetSocketAddress peer, StreamContext streams) {
		this.engines = engines;
		// read first, so that a concurrent reload cannot make an old engine look current
		this.generation = engines.generation();
		this.engine = engines.create(peer);
		this.peer = peer;
		this.streams = streams;
	}

	/** Returns the trust in the peer of a connection whose handshake has succeeded. */
	static PeerTrust trustOf(Channel connection) {
		return connection.pipeline().get(TrustMonitor.class).trust();
	}

	SSLEngine engine() {
		return this.engine;
	}

	PeerTrust trust() {
		if (this.trust == null) {
			this.trust = PeerTrust.of(this.engines, this.generation, this.engine.getSession());
		}
		return this.trust;
	}

	/**
	 * Schedules the next check. An ordinary exchange ends before the first one, so a
	 * reload does not interrupt it.
	 */
	void checkLater(Channel connection) {
		long interval = Math.min(MAX_INTERVAL.toNanos(), this.streams.options().streamTimeout().toNanos());
		this.timer = this.streams.timers().schedule(interval, () -> {
			if (trust().isCurrent()) {
				checkLater(connection);
			}
			else {
				close(connection);
			}
		});
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		if (trust().isExpired()) {
			ReferenceCountUtil.release(message);
			close(context.channel());
		}
		else {
			context.fireChannelRead(message);
		}
	}

	@Override
	public void channelInactive(ChannelHandlerContext context) {
		if (this.timer != null) {
			this.timer.cancel();
		}
		context.fireChannelInactive();
	}

	/** Closes the connection, and prevents the resumption of its session. */
	void close(Channel connection) {
		this.engine.getSession().invalidate();
		if (connection.isOpen()) {
			if (trust().isExpired()) {
				this.streams.boundary().dropped(TransportDrop.TLS_REFUSED, this.peer);
			}
			// a reset would make the peer conclude that this process has exited
			connection.config().setOption(ChannelOption.SO_LINGER, -1);
			connection.close();
		}
	}

}
