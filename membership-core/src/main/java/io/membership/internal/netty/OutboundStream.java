package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.function.Consumer;

import io.membership.Addresses;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.Transport.ExchangeCallback;
import io.membership.internal.runtime.TransportDrop;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/**
 * A stream opened by this member: connects, writes one frame, waits for the reply or, if
 * none is expected, for the peer to close, and closes, all within one timeout. The
 * callback is called exactly once, and may keep the stream open after the reply.
 */
final class OutboundStream extends ChannelInboundHandlerAdapter {

	private static final byte[] NO_REPLY = {};

	private final StreamContext streamContext;

	private final InetSocketAddress remoteAddress;

	private final byte[] request;

	private final Duration timeout;

	private final ExchangeCallback callback;

	private final @Nullable FrameBuffer replyBuffer;

	private final Consumer<OutboundStream> endListener;

	private final TimerQueue.Timer timeoutTimer;

	private State state = State.CONNECTING;

	private boolean callbackNotified;

	private boolean connectTimedOut;

	private @Nullable Channel channel;

	private @Nullable FrameWriter writer;

	/**
	 * Creates a stream; the timeout starts now.
	 * @param replyScanner finds the end of the reply, or {@code null} if none is wanted
	 * @param endListener called after the stream has been closed
	 */
	OutboundStream(StreamContext streamContext, InetSocketAddress remoteAddress, byte[] request, Duration timeout,
			@Nullable FrameScanner replyScanner, ExchangeCallback callback, Consumer<OutboundStream> endListener) {
		this.streamContext = streamContext;
		this.remoteAddress = AddressFamilies.normalize(remoteAddress);
		this.request = request;
		this.timeout = timeout;
		this.callback = callback;
		this.replyBuffer = (replyScanner != null) ? streamContext.newBuffer(replyScanner) : null;
		this.endListener = endListener;
		this.timeoutTimer = streamContext.timers().schedule(timeout.toNanos(), this::onTimeout);
	}

	/**
	 * Connects. Must run as a separate task, or an immediate failure would invoke the
	 * callback inside the call that started the exchange.
	 */
	void connect(Connector connector) {
		if (this.state == State.ENDED) {
			return;
		}
		if (this.remoteAddress.isUnresolved()) {
			failExchange(new UnknownHostException(
					"cannot connect to " + Addresses.format(this.remoteAddress) + ": the name is not resolved"));
			return;
		}
		ChannelFuture connected = connector.connect(this.remoteAddress, this);
		this.channel = connected.channel();
		ChannelFutureListener listener = this::onConnectResult;
		connected.addListener(listener);
	}

	private void onConnectResult(ChannelFuture future) {
		if (this.state == State.ENDED) {
			Connector.close(future.channel());
			return;
		}
		if (!future.isSuccess()) {
			failExchange(Failures.connectFailed(this.remoteAddress, future.cause()));
			return;
		}
		if (!notifyConnected()) {
			failExchange(new IOException(
					"the request was canceled after connecting to " + Addresses.format(this.remoteAddress)));
			return;
		}
		this.state = State.WRITING;
		this.writer = new FrameWriter(future.channel(), this.request, this::onRequestWritten);
		this.writer.write();
	}

	private boolean notifyConnected() {
		try {
			return this.callback.onConnected();
		}
		catch (Throwable ex) {
			this.streamContext.boundary().failMember(ex);
			return false;
		}
	}

	private void onRequestWritten(ChannelFuture future) {
		if (this.callbackNotified || this.state != State.WRITING) {
			return;
		}
		if (!future.isSuccess()) {
			failExchange(Failures.connectionBroken(this.remoteAddress, future.cause()));
			return;
		}
		this.state = State.READING;
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		byte[] frame;
		try {
			if (this.callbackNotified || this.replyBuffer == null) {
				return;
			}
			frame = this.replyBuffer.add((ByteBuf) message);
		}
		catch (FrameRefusedException ex) {
			if (ex.reason() == TransportDrop.BYTE_BUDGET) {
				this.streamContext.boundary().reportDrop(ex.reason(), this.remoteAddress);
			}
			failExchange(ex);
			return;
		}
		catch (Throwable ex) {
			failExchange(new IOException("cannot read the reply of " + Addresses.format(this.remoteAddress), ex));
			this.streamContext.boundary().onDecodingException(ex);
			return;
		}
		finally {
			ReferenceCountUtil.release(message);
		}
		if (frame == null) {
			return;
		}
		if (this.callback.keepOpen(this::close)) {
			this.state = State.KEPT_OPEN;
		}
		else {
			close();
		}
		completeExchange(frame);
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
		if (this.replyBuffer == null && this.state == State.READING) {
			// The peer has the frame. Close with a reset, which leaves neither side in
			// TIME_WAIT.
			Connector.setLinger(context.channel(), 0);
			close();
			completeExchange(NO_REPLY);
		}
		else {
			onPeerClosed();
		}
	}

	@Override
	public void channelInactive(ChannelHandlerContext context) {
		onPeerClosed();
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		failExchange(Failures.connectionBroken(this.remoteAddress, cause));
	}

	InetSocketAddress remoteAddress() {
		return this.remoteAddress;
	}

	boolean hasConnectTimedOut() {
		return this.connectTimedOut;
	}

	/** Fails the exchange because the transport is being closed. */
	void abort() {
		failExchange(new IOException("the transport has been closed"));
	}

	private void onPeerClosed() {
		failExchange(
				Failures.closedByPeer(this.remoteAddress, (this.replyBuffer == null) ? "the whole frame was written"
						: "a complete reply had arrived (" + this.replyBuffer.length() + " bytes received)"));
	}

	private void onTimeout() {
		this.connectTimedOut = this.channel != null && !this.channel.isActive();
		failExchange(Failures.timeout(this.remoteAddress, this.timeout, switch (this.state) {
			case CONNECTING -> "not connected";
			case WRITING -> "connected, but the peer did not read the whole frame";
			default -> (this.replyBuffer != null) ? "connected, but no complete reply arrived"
					: "connected, but the peer did not read the frame";
		}));
	}

	private void failExchange(IOException cause) {
		boolean held = this.state == State.KEPT_OPEN;
		close();
		if (held) {
			// Report any socket error as a reset, because an idle connection has no other
			// way to fail.
			this.streamContext.boundary()
				.runCatching(() -> this.callback
					.onClosed(cause instanceof SocketException && cause.getCause() instanceof IOException));
		}
		if (!this.callbackNotified) {
			this.callbackNotified = true;
			releaseReply();
			this.streamContext.boundary().runCatching(() -> this.callback.failed(cause));
		}
	}

	private void completeExchange(byte[] frame) {
		if (!this.callbackNotified) {
			this.callbackNotified = true;
			this.timeoutTimer.cancel();
			this.streamContext.boundary().runCatching(() -> this.callback.completed(frame, this::releaseReply));
		}
	}

	private void releaseReply() {
		if (this.replyBuffer != null) {
			this.replyBuffer.release();
		}
	}

	private void close() {
		if (this.state == State.ENDED) {
			return;
		}
		this.state = State.ENDED;
		this.writer = null;
		this.timeoutTimer.cancel();
		Connector.close(this.channel);
		this.endListener.accept(this);
	}

	private enum State {

		CONNECTING, WRITING, READING, KEPT_OPEN, ENDED

	}

}
