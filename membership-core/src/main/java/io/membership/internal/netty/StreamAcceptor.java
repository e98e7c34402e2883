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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs before Netty's own acceptor: refuses streams over the limits before reading from
 * them, and pauses after an error, for example when the process has no file descriptors
 * left, so that the loop does not spin on it.
 */
@ChannelHandler.Sharable
final class StreamAcceptor extends ChannelInboundHandlerAdapter {

	static final long FIRST_PAUSE = TimeUnit.MILLISECONDS.toNanos(5);

	static final long LONGEST_PAUSE = TimeUnit.SECONDS.toNanos(1);

	private static final Logger logger = LoggerFactory.getLogger(StreamAcceptor.class);

	/** Connections that carry packets or watch for a process exit. */
	private static final int MAX_KEPT = 8192;

	static final int MAX_KEPT_PER_ADDRESS = 1024;

	private final StreamLimits limits;

	private final StreamLimits kept = new StreamLimits(MAX_KEPT, MAX_KEPT_PER_ADDRESS);

	/** The limit that each open connection counts against. */
	private final Map<Channel, StreamLimits> counted = new HashMap<>();

	private final Boundary boundary;

	private final TimerQueue timers;

	private long pause;

	StreamAcceptor(StreamLimits limits, Boundary boundary, TimerQueue timers) {
		this.limits = limits;
		this.boundary = boundary;
		this.timers = timers;
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		this.pause = 0;
		Channel stream = (Channel) message;
		InetSocketAddress remote = (InetSocketAddress) stream.remoteAddress();
		if (remote == null) {
			// Reset before it was accepted.
			stream.unsafe().closeForcibly();
			return;
		}
		InetAddress from = AddressFamilies.normalize(remote).getAddress();
		if (!this.limits.admit(from)) {
			this.boundary.dropped(TransportDrop.STREAM_LIMIT, AddressFamilies.normalize(remote));
			stream.unsafe().closeForcibly();
			return;
		}
		this.counted.put(stream, this.limits);
		stream.closeFuture().addListener((closed) -> {
			StreamLimits last = this.counted.remove(stream);
			if (last != null) {
				last.ended(from);
			}
		});
		context.fireChannelRead(stream);
	}

	/**
	 * Stops counting a connection as a stream, because it carries packets or is held, and
	 * stays open.
	 * @return whether the limit for persistent connections allows it
	 */
	boolean keep(Channel connection) {
		InetAddress from = AddressFamilies.normalize((InetSocketAddress) connection.remoteAddress()).getAddress();
		if (!this.kept.admit(from)) {
			return false;
		}
		this.counted.put(connection, this.kept);
		this.limits.ended(from);
		return true;
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		this.pause = (this.pause == 0) ? FIRST_PAUSE : Math.min(2 * this.pause, LONGEST_PAUSE);
		logger.warn("Could not accept a stream ({}); accepting again after {} ms", cause,
				TimeUnit.NANOSECONDS.toMillis(this.pause));
		// first, because it may fail for lack of memory
		this.timers.schedule(this.pause, () -> context.channel().config().setAutoRead(true));
		context.channel().config().setAutoRead(false);
	}

}
