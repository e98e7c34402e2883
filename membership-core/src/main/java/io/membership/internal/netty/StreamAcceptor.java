package io.membership.internal.netty;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import io.membership.internal.runtime.stream.Permit;
import io.membership.internal.runtime.stream.StreamEngine;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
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

	private final StreamEngine streams;

	private final Map<Channel, Permit> permitsByChannel = new HashMap<>();

	private final TimerQueue timers;

	private long backoffNanos;

	StreamAcceptor(StreamEngine streams, TimerQueue timers) {
		this.streams = streams;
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
		Permit permit = this.streams.tryAdmit(AddressFamilies.normalize(remote));
		if (permit == null) {
			stream.unsafe().closeForcibly();
			return;
		}
		this.permitsByChannel.put(stream, permit);
		stream.closeFuture().addListener((closed) -> {
			this.permitsByChannel.remove(stream);
			permit.release();
		});
		context.fireChannelRead(stream);
	}

	/** Returns the permit of a connection that has just been accepted. */
	Permit permitOf(Channel connection) {
		return Objects.requireNonNull(this.permitsByChannel.get(connection));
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

}
