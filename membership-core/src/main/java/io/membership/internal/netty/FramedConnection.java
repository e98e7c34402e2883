package io.membership.internal.netty;

import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

import io.membership.Addresses;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.TooLongFrameException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection opened by a peer to a member whose packets travel by TCP. It either
 * becomes an ordinary stream or keeps delivering packets. The first frame must arrive
 * within the stream timeout.
 */
final class FramedConnection extends ChannelInboundHandlerAdapter {

	/**
	 * Idle timeout. Longer than a peer needs to probe all members of a large cluster,
	 * because a packet written to a closed connection is lost.
	 */
	private static final long QUIET = TimeUnit.MINUTES.toNanos(30);

	private static final Logger logger = LoggerFactory.getLogger(FramedConnection.class);

	private final Channel channel;

	private final PacketFrameDecoder decoder;

	private final StreamContext streams;

	private final TransportHandler handler;

	private final StreamAcceptor acceptor;

	private final InetSocketAddress from;

	private TimerQueue.Timer deadline;

	private boolean carriesPackets;

	private boolean quiet;

	private boolean ended;

	/** Runs while a part of a frame waits in the decoder for the rest. */
	private TimerQueue.@Nullable Timer unfinished;

	FramedConnection(Channel channel, PacketFrameDecoder decoder, StreamContext streams, TransportHandler handler,
			StreamAcceptor acceptor) {
		this.channel = channel;
		this.decoder = decoder;
		this.streams = streams;
		this.handler = handler;
		this.acceptor = acceptor;
		this.from = AddressFamilies.normalize((InetSocketAddress) channel.remoteAddress());
		this.deadline = streams.timers()
			.schedule(streams.options().streamTimeout().toNanos(), () -> drop(TransportDrop.STREAM_TIMEOUT));
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		ByteBuf buffer = (ByteBuf) message;
		if (this.ended) {
			// the decoder delivers all frames of one read, even those after a bad one
			buffer.release();
			return;
		}
		PacketFrames.Frame frame;
		try {
			frame = PacketFrames.read(buffer);
		}
		catch (FrameRefusedException ex) {
			drop(ex.reason());
			return;
		}
		finally {
			buffer.release();
		}
		if (!frame.isStream()) {
			packet(frame);
		}
		else if (!this.carriesPackets) {
			becomeStream(context);
		}
	}

	private void packet(PacketFrames.Frame frame) {
		if (!this.carriesPackets) {
			if (!this.acceptor.keep(this.channel)) {
				drop(TransportDrop.STREAM_LIMIT);
				return;
			}
			this.carriesPackets = true;
			this.deadline.cancel();
			closeWhenQuiet();
		}
		this.quiet = false;
		if (frame.wantsAck() && this.channel.isWritable()) {
			this.channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[] { 1 }));
		}
		// the connection's source port is not the peer's listening port
		InetSocketAddress sender = (frame.port() != 0) ? new InetSocketAddress(this.from.getAddress(), frame.port())
				: this.from;
		try {
			this.handler.packet(sender, frame.packet());
		}
		catch (Throwable ex) {
			this.streams.boundary().caught(Boundary.Part.PACKET, ex);
		}
	}

	/**
	 * Limits the memory that peers can pin with incomplete frames: all connections share
	 * one budget, and the rest of a frame must arrive within the stream timeout.
	 */
	@Override
	public void channelReadComplete(ChannelHandlerContext context) {
		boolean waiting = this.carriesPackets && !this.ended && this.decoder.isWithinFrame();
		if (!waiting) {
			finished();
		}
		else if (this.unfinished == null) {
			if (!this.streams.budget().take(PacketFrames.MAX_BYTES)) {
				drop(TransportDrop.BYTE_BUDGET);
				return;
			}
			this.unfinished = this.streams.timers()
				.schedule(this.streams.options().streamTimeout().toNanos(), () -> drop(TransportDrop.STREAM_TIMEOUT));
		}
	}

	private void finished() {
		if (this.unfinished != null) {
			this.unfinished.cancel();
			this.unfinished = null;
			this.streams.budget().giveBack(PacketFrames.MAX_BYTES);
		}
	}

	private void closeWhenQuiet() {
		if (this.quiet) {
			this.channel.close();
			return;
		}
		this.quiet = true;
		this.deadline = this.streams.timers().schedule(QUIET, this::closeWhenQuiet);
	}

	/** The decoder passes on what it has read behind the frame. */
	private void becomeStream(ChannelHandlerContext context) {
		this.deadline.cancel();
		ChannelPipeline pipeline = context.pipeline();
		pipeline.addLast(new InboundStream(this.channel, this.streams, this.handler, this.acceptor));
		pipeline.remove(this);
		pipeline.remove(this.decoder);
	}

	@Override
	public void userEventTriggered(ChannelHandlerContext context, Object event) {
		if (event == ChannelInputShutdownEvent.INSTANCE) {
			this.channel.close();
		}
	}

	@Override
	public void channelInactive(ChannelHandlerContext context) {
		this.ended = true;
		this.deadline.cancel();
		finished();
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		if (cause instanceof TooLongFrameException) {
			drop(TransportDrop.TOO_LARGE);
		}
		else if (cause.getCause() instanceof FrameRefusedException refusal) {
			drop(refusal.reason());
		}
		else {
			logger.debug("Connection from {} failed", Addresses.format(this.from), cause);
			this.channel.close();
		}
	}

	private void drop(DropReason reason) {
		if (this.ended) {
			return;
		}
		this.ended = true;
		try {
			this.streams.boundary().dropped(reason, this.from);
		}
		finally {
			this.channel.close();
		}
	}

}
