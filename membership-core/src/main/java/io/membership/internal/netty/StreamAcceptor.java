package io.membership.internal.netty;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.membership.internal.runtime.TransportDrop;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs before Netty's own acceptor: refuses streams over the limits before reading from
 * them, and pauses after an error, for example when the process has no file descriptors
 * left, so that the loop does not spin on it.
 */
@ChannelHandler.Sharable
final class StreamAcceptor extends ChannelInboundHandlerAdapter {

	static final long INITIAL_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

	static final long MAX_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final Logger logger = LoggerFactory.getLogger(StreamAcceptor.class);

	/** Connections that carry packets or watch for a process exit. */
	private static final int MAX_PERSISTENT_CONNECTIONS = 8192;

	static final int MAX_PERSISTENT_CONNECTIONS_PER_ADDRESS = 1024;

	private final StreamLimits limits;

	private final StreamLimits persistentLimits = new StreamLimits(MAX_PERSISTENT_CONNECTIONS,
			MAX_PERSISTENT_CONNECTIONS_PER_ADDRESS);

	private final Map<Channel, Permit> permitsByChannel = new HashMap<>();

	private final ErrorBoundary boundary;

	private final TimerQueue timers;

	private long backoffNanos;

	StreamAcceptor(StreamLimits limits, ErrorBoundary boundary, TimerQueue timers) {
		this.limits = limits;
		this.boundary = boundary;
		this.timers = timers;
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		this.backoffNanos = 0;
		Channel stream = (Channel) message;
		InetSocketAddress remote = (InetSocketAddress) stream.remoteAddress();
		if (remote == null) {
			// The connection was reset before it was accepted.
			stream.unsafe().closeForcibly();
			return;
		}
		InetAddress from = AddressFamilies.normalize(remote).getAddress();
		if (!this.limits.tryAcquire(from)) {
			this.boundary.reportDrop(TransportDrop.STREAM_LIMIT, AddressFamilies.normalize(remote));
			stream.unsafe().closeForcibly();
			return;
		}
		Permit permit = new Permit(from, this.limits);
		this.permitsByChannel.put(stream, permit);
		stream.closeFuture().addListener((closed) -> {
			this.permitsByChannel.remove(stream);
			permit.release();
		});
		context.fireChannelRead(stream);
	}

	/**
	 * Moves a long-lived connection from the limit for streams to the limit for
	 * persistent connections.
	 * @return whether the limit for persistent connections allows it
	 */
	boolean tryMakePersistent(Channel connection) {
		Permit permit = this.permitsByChannel.get(connection);
		if (permit == null) {
			// The connection has been closed, and no longer counts against a limit.
			return true;
		}
		if (!this.persistentLimits.tryAcquire(permit.address)) {
			return false;
		}
		permit.limits.release(permit.address);
		permit.limits = this.persistentLimits;
		return true;
	}

	/**
	 * Keeps counting a connection against its limit, even after it has been closed.
	 * @return its permit, which the caller must release; {@code null} if it is closed
	 * already
	 */
	@Nullable Permit retainPermit(Channel connection) {
		Permit permit = this.permitsByChannel.get(connection);
		if (permit != null) {
			permit.references++;
		}
		return permit;
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		this.backoffNanos = (this.backoffNanos == 0) ? INITIAL_BACKOFF_NANOS
				: Math.min(2 * this.backoffNanos, MAX_BACKOFF_NANOS);
		logger.warn("Could not accept a stream ({}); accepting again after {} ms", cause,
				TimeUnit.NANOSECONDS.toMillis(this.backoffNanos));
		// Schedule the resumption before pausing. In the other order, an OutOfMemoryError
		// while scheduling would stop this socket from ever accepting again.
		this.timers.schedule(this.backoffNanos, () -> context.channel().config().setAutoRead(true));
		context.channel().config().setAutoRead(false);
	}

	/** A connection's place within a limit, which its socket and its request share. */
	static final class Permit {

		private final InetAddress address;

		private StreamLimits limits;

		private int references = 1;

		private Permit(InetAddress address, StreamLimits limits) {
			this.address = address;
			this.limits = limits;
		}

		void release() {
			if (--this.references == 0) {
				this.limits.release(this.address);
			}
		}

	}

}
