package io.membership.internal.netty;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

import io.membership.Addresses;
import io.membership.internal.SafeText;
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
 * closes. One deadline covers all of it, however slowly bytes trickle. A stream that the
 * handler keeps open no longer has a deadline.
 * <p>
 * A request counts against the byte budget and the limit for streams until the handler
 * answers it, even if the stream ends first. Otherwise, a peer could queue any number of
 * requests by resetting each connection.
 */
final class InboundStream extends ChannelInboundHandlerAdapter implements TransportHandler.FrameReply {

	/** How long the peer may take to read the reply and close, before we close. */
	private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final Logger logger = LoggerFactory.getLogger(InboundStream.class);

	private final StreamContext streamContext;

	private final TransportHandler handler;

	private final StreamAcceptor acceptor;

	private final InetSocketAddress remoteAddress;

	private final TimerQueue.Timer timeoutTimer;

	private State state = State.READING;

	/**
	 * Cleared when the stream ends, so that a handler that still refers to this stream
	 * does not keep the channel in memory.
	 */
	private @Nullable Channel channel;

	private @Nullable FrameBuffer buffer;

	/** Held until the handler answers. */
	private StreamAcceptor.@Nullable Permit requestPermit;

	private @Nullable FrameWriter writer;

	private TimerQueue.@Nullable Timer lingerTimer;

	/** Charged to the budget until the stream has ended. */
	private int reservedReplyBytes;

	InboundStream(Channel channel, StreamContext streamContext, TransportHandler handler, StreamAcceptor acceptor) {
		this.acceptor = acceptor;
		this.streamContext = streamContext;
		this.handler = handler;
		this.channel = channel;
		this.remoteAddress = AddressFamilies.normalize((InetSocketAddress) channel.remoteAddress());
		this.timeoutTimer = streamContext.timers()
			.schedule(streamContext.options().streamTimeout().toNanos(), this::onTimeout);
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		byte[] frame;
		try {
			if (this.state != State.READING) {
				// Ignore trailing bytes.
				return;
			}
			frame = getOrCreateBuffer().add((ByteBuf) message);
		}
		catch (FrameRefusedException ex) {
			if (ex.reason() == TransportDrop.UNEXPECTED_ENCRYPTION) {
				refuseTls();
			}
			else {
				dropStream(ex.reason());
			}
			return;
		}
		catch (Throwable ex) {
			onHandlerException(ex);
			return;
		}
		finally {
			ReferenceCountUtil.release(message);
		}
		if (frame != null) {
			this.requestPermit = this.acceptor.retainPermit(context.channel());
			deliverFrame(frame);
		}
	}

	/** Answers in plaintext, because a closed connection would not show the mismatch. */
	private void refuseTls() {
		this.state = State.HANDLING_REQUEST;
		send("no TLS here\n".getBytes(StandardCharsets.US_ASCII));
		this.streamContext.boundary().reportDrop(TransportDrop.UNEXPECTED_ENCRYPTION, this.remoteAddress);
	}

	private FrameBuffer getOrCreateBuffer() {
		if (this.buffer == null) {
			this.buffer = this.streamContext.newBuffer(this.handler.requestScanner());
		}
		return this.buffer;
	}

	private void deliverFrame(byte[] frame) {
		this.state = State.HANDLING_REQUEST;
		try {
			this.handler.onFrame(this.remoteAddress, frame, this);
		}
		catch (Throwable ex) {
			onHandlerException(ex);
		}
	}

	private void onHandlerException(Throwable cause) {
		try {
			this.streamContext.boundary().onDecodingException(cause);
		}
		finally {
			close();
		}
	}

	@Override
	public void send(byte[] frame) {
		if (!this.streamContext.runtime().inEventLoop()) {
			this.streamContext.runtime().execute(() -> send(frame));
			return;
		}
		releaseRequest();
		Channel open = this.channel;
		if (this.state == State.HANDLING_REQUEST && open != null) {
			if (!this.streamContext.budget().tryReserve(frame.length)) {
				dropStream(TransportDrop.BYTE_BUDGET);
				return;
			}
			this.reservedReplyBytes = frame.length;
			this.state = State.WRITING;
			this.writer = new FrameWriter(open, frame, this::onReplyWritten);
			this.writer.write();
		}
	}

	@Override
	public void close() {
		if (!this.streamContext.runtime().inEventLoop()) {
			this.streamContext.runtime().execute(this::close);
			return;
		}
		releaseRequest();
		if (this.state != State.WRITING && this.state != State.LINGERING) {
			closeAndRelease();
		}
	}

	@Override
	public void sendAndKeepOpen(byte[] frame, boolean resetOnExit) {
		releaseRequest();
		Channel open = this.channel;
		if (this.state != State.HANDLING_REQUEST || open == null) {
			return;
		}
		if (!this.acceptor.tryMakePersistent(open)) {
			dropStream(TransportDrop.STREAM_LIMIT);
			return;
		}
		this.state = State.KEPT_OPEN;
		this.timeoutTimer.cancel();
		if (resetOnExit) {
			Connector.setLinger(open, 0);
		}
		open.writeAndFlush(Unpooled.wrappedBuffer(frame));
	}

	/**
	 * Closes a connection when the transport is closed. A stream that was kept open must
	 * end as if the process had exited, so it bypasses the TLS handler, which would send
	 * {@code close_notify}.
	 */
	static ChannelFuture closeOnShutdown(Channel connection) {
		InboundStream stream = connection.pipeline().get(InboundStream.class);
		return (stream != null && stream.state == State.KEPT_OPEN) ? connection.pipeline().firstContext().close()
				: connection.close();
	}

	private void releaseRequest() {
		if (this.requestPermit != null) {
			this.requestPermit.release();
			this.requestPermit = null;
		}
		if (this.buffer != null) {
			this.buffer.release();
			this.buffer = null;
		}
	}

	private void onReplyWritten(ChannelFuture future) {
		if (!future.isSuccess()) {
			closeAndRelease();
			return;
		}
		// Closing while the peer is still sending would reset the connection, and the
		// reset may overtake the reply. Shut down the output instead and let the peer
		// close first.
		this.state = State.LINGERING;
		this.lingerTimer = this.streamContext.timers().schedule(LINGER_NANOS, this::closeAndRelease);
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
			onPeerClosed();
		}
		else if (this.state == State.LINGERING || this.state == State.KEPT_OPEN) {
			closeAndRelease();
		}
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		logger.debug("Inbound stream from {} failed: {}", Addresses.format(this.remoteAddress),
				SafeText.describe(cause));
		onPeerClosed();
	}

	@Override
	public void channelInactive(ChannelHandlerContext context) {
		onPeerClosed();
	}

	/**
	 * The peer has closed. A stream that never carried a byte is not an error: port
	 * checks do that.
	 */
	private void onPeerClosed() {
		if (this.state == State.READING && this.buffer != null) {
			dropStream(TransportDrop.STREAM_ENDED);
		}
		else {
			closeAndRelease();
		}
	}

	private void onTimeout() {
		if (this.state == State.LINGERING) {
			closeAndRelease();
		}
		else {
			dropStream(TransportDrop.STREAM_TIMEOUT);
		}
	}

	private void dropStream(DropReason reason) {
		if (this.state == State.ENDED) {
			return;
		}
		try {
			this.streamContext.boundary().reportDrop(reason, this.remoteAddress);
		}
		finally {
			closeAndRelease();
		}
	}

	private void closeAndRelease() {
		if (this.state == State.ENDED) {
			return;
		}
		if (this.state == State.READING) {
			releaseRequest();
		}
		boolean held = this.state == State.KEPT_OPEN;
		this.state = State.ENDED;
		this.timeoutTimer.cancel();
		if (this.lingerTimer != null) {
			this.lingerTimer.cancel();
		}
		this.streamContext.budget().release(this.reservedReplyBytes);
		this.writer = null;
		Channel open = this.channel;
		this.channel = null;
		if (open == null) {
			return;
		}
		if (held) {
			// Close gracefully, because the peer takes a reset as a sign of process exit.
			Connector.setLinger(open, -1);
		}
		open.close();
	}

	private enum State {

		READING, HANDLING_REQUEST, KEPT_OPEN, WRITING, LINGERING, ENDED

	}

}
