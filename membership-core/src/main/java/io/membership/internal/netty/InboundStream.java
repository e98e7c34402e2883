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
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A stream opened by a peer: reads one frame, passes it on, writes at most one reply and
 * closes. One deadline covers all of it, however slowly bytes trickle.
 */
final class InboundStream extends ChannelInboundHandlerAdapter implements TransportHandler.FrameReply {

	/** How long the peer may take to read the reply and close, before we close. */
	private static final long LINGER = TimeUnit.SECONDS.toNanos(1);

	private static final Logger logger = LoggerFactory.getLogger(InboundStream.class);

	private final StreamContext streams;

	private final TransportHandler handler;

	private final StreamAcceptor acceptor;

	private final InetSocketAddress from;

	private final TimerQueue.Timer deadline;

	private State state = State.READING;

	/** {@code null} after the end, because the handler may still keep this stream. */
	private @Nullable Channel channel;

	private @Nullable FrameBuffer buffer;

	private @Nullable FrameWriter writer;

	private TimerQueue.@Nullable Timer linger;

	/** Charged to the budget until the stream has ended. */
	private int replyBytes;

	InboundStream(Channel channel, StreamContext streams, TransportHandler handler, StreamAcceptor acceptor) {
		this.acceptor = acceptor;
		this.streams = streams;
		this.handler = handler;
		this.channel = channel;
		this.from = AddressFamilies.normalize((InetSocketAddress) channel.remoteAddress());
		this.deadline = streams.timers().schedule(streams.options().streamTimeout().toNanos(), this::timedOut);
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		byte[] frame;
		try {
			if (this.state != State.READING) {
				// Ignore trailing bytes.
				return;
			}
			frame = buffer().add((ByteBuf) message);
		}
		catch (FrameRefusedException ex) {
			drop(ex.reason());
			return;
		}
		catch (Throwable ex) {
			failed(Boundary.Part.REQUEST, ex);
			return;
		}
		finally {
			ReferenceCountUtil.release(message);
		}
		if (frame != null) {
			deliver(frame);
		}
	}

	private FrameBuffer buffer() {
		if (this.buffer == null) {
			this.buffer = this.streams.newBuffer(this.handler.requestScanner());
		}
		return this.buffer;
	}

	private void deliver(byte[] frame) {
		this.state = State.ANSWERING;
		try {
			this.handler.frame(this.from, frame, this);
		}
		catch (Throwable ex) {
			failed(Boundary.Part.FRAME, ex);
		}
	}

	private void failed(Boundary.Part where, Throwable cause) {
		try {
			this.streams.boundary().caught(where, cause);
		}
		finally {
			close();
		}
	}

	@Override
	public void send(byte[] frame) {
		if (!this.streams.runtime().inEventLoop()) {
			this.streams.runtime().execute(() -> send(frame));
			return;
		}
		Channel open = this.channel;
		if (this.state == State.ANSWERING && open != null) {
			// the request has been handled
			releaseBuffer();
			if (!this.streams.budget().take(frame.length)) {
				drop(TransportDrop.BYTE_BUDGET);
				return;
			}
			this.replyBytes = frame.length;
			this.state = State.WRITING;
			this.writer = new FrameWriter(open, frame, this::written);
			this.writer.write();
		}
	}

	@Override
	public void close() {
		if (!this.streams.runtime().inEventLoop()) {
			this.streams.runtime().execute(this::close);
			return;
		}
		if (this.state != State.WRITING && this.state != State.LINGERING) {
			end();
		}
	}

	@Override
	public void hold(byte[] frame, boolean resetOnExit) {
		Channel open = this.channel;
		if (this.state != State.ANSWERING || open == null) {
			return;
		}
		if (!this.acceptor.keep(open)) {
			drop(TransportDrop.STREAM_LIMIT);
			return;
		}
		this.state = State.HELD;
		this.deadline.cancel();
		releaseBuffer();
		if (resetOnExit) {
			Connector.setLinger(open, 0);
		}
		open.writeAndFlush(Unpooled.wrappedBuffer(frame));
	}

	/**
	 * Closes a connection when the transport is closed. A held stream ends as if the
	 * process had exited, so without the closing message of TLS.
	 */
	static ChannelFuture abandon(Channel connection) {
		InboundStream stream = connection.pipeline().get(InboundStream.class);
		return (stream != null && stream.state == State.HELD) ? connection.pipeline().firstContext().close()
				: connection.close();
	}

	private void releaseBuffer() {
		if (this.buffer != null) {
			this.buffer.release();
			this.buffer = null;
		}
	}

	private void written(ChannelFuture future) {
		if (!future.isSuccess()) {
			end();
			return;
		}
		// Closing while the peer is still sending would reset the connection, and the
		// reset may overtake the reply. Shut down the output instead and let the peer
		// close first.
		this.state = State.LINGERING;
		this.linger = this.streams.timers().schedule(LINGER, this::end);
		StreamTls.shutdownOutput(future.channel());
	}

	@Override
	public void channelWritabilityChanged(ChannelHandlerContext context) {
		if (this.writer != null) {
			this.writer.write();
		}
	}

	@Override
	public void userEventTriggered(ChannelHandlerContext context, Object event) {
		if (event != ChannelInputShutdownEvent.INSTANCE) {
			return;
		}
		if (this.state == State.READING) {
			endedEarly();
		}
		else if (this.state == State.LINGERING || this.state == State.HELD) {
			end();
		}
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		logger.debug("Inbound stream from {} failed: {}", Addresses.format(this.from), String.valueOf(cause));
		endedEarly();
	}

	@Override
	public void channelInactive(ChannelHandlerContext context) {
		endedEarly();
	}

	/**
	 * The peer has closed. A stream that never carried a byte is not an error: port
	 * checks do that.
	 */
	private void endedEarly() {
		if (this.state == State.READING && this.buffer != null) {
			drop(TransportDrop.STREAM_ENDED);
		}
		else {
			end();
		}
	}

	private void timedOut() {
		if (this.state == State.LINGERING) {
			end();
		}
		else {
			drop(TransportDrop.STREAM_TIMEOUT);
		}
	}

	private void drop(DropReason reason) {
		if (this.state == State.ENDED) {
			return;
		}
		try {
			this.streams.boundary().dropped(reason, this.from);
		}
		finally {
			end();
		}
	}

	private void end() {
		if (this.state == State.ENDED) {
			return;
		}
		boolean held = this.state == State.HELD;
		this.state = State.ENDED;
		this.deadline.cancel();
		if (this.linger != null) {
			this.linger.cancel();
		}
		releaseBuffer();
		this.streams.budget().giveBack(this.replyBytes);
		this.writer = null;
		Channel open = this.channel;
		this.channel = null;
		if (open == null) {
			return;
		}
		if (held) {
			// only an exit may reset the connection
			Connector.setLinger(open, -1);
		}
		open.close();
	}

	private enum State {

		READING, ANSWERING, HELD, WRITING, LINGERING, ENDED

	}

}
