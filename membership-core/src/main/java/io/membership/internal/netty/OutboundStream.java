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

	private final StreamContext streams;

	private final InetSocketAddress to;

	private final byte[] request;

	private final Duration timeout;

	private final ExchangeCallback callback;

	private final @Nullable FrameBuffer reply;

	private final Consumer<OutboundStream> whenEnded;

	private final TimerQueue.Timer deadline;

	private State state = State.CONNECTING;

	private boolean settled;

	private boolean unanswered;

	private @Nullable Channel channel;

	private @Nullable FrameWriter writer;

	/**
	 * Creates a stream; the timeout starts now.
	 * @param replyScanner finds the end of the reply, or {@code null} if none is wanted
	 * @param whenEnded called after the stream has released its resources
	 */
	OutboundStream(StreamContext streams, InetSocketAddress to, byte[] request, Duration timeout,
			@Nullable FrameScanner replyScanner, ExchangeCallback callback, Consumer<OutboundStream> whenEnded) {
		this.streams = streams;
		this.to = AddressFamilies.normalize(to);
		this.request = request;
		this.timeout = timeout;
		this.callback = callback;
		this.reply = (replyScanner != null) ? streams.newBuffer(replyScanner) : null;
		this.whenEnded = whenEnded;
		this.deadline = streams.timers().schedule(timeout.toNanos(), this::timedOut);
	}

	/** Connects. Runs as a separate task, because it may fail immediately. */
	void connect(Connector connector) {
		if (this.state == State.ENDED) {
			return;
		}
		if (this.to.isUnresolved()) {
			fail(new UnknownHostException(
					"cannot connect to " + Addresses.format(this.to) + ": the name is not resolved"));
			return;
		}
		ChannelFuture connected = connector.connect(this.to, this);
		this.channel = connected.channel();
		ChannelFutureListener listener = this::connected;
		connected.addListener(listener);
	}

	private void connected(ChannelFuture future) {
		if (this.state == State.ENDED) {
			Connector.close(future.channel());
			return;
		}
		if (!future.isSuccess()) {
			fail(Failures.connect(this.to, future.cause()));
			return;
		}
		if (!isStillWanted()) {
			fail(new IOException("the request was canceled after connecting to " + Addresses.format(this.to)));
			return;
		}
		this.state = State.WRITING;
		this.writer = new FrameWriter(future.channel(), this.request, this::written);
		this.writer.write();
	}

	private boolean isStillWanted() {
		try {
			return this.callback.connected();
		}
		catch (Throwable ex) {
			this.streams.boundary().caught(Boundary.Part.CALLBACK, ex);
			return false;
		}
	}

	private void written(ChannelFuture future) {
		if (this.settled || this.state != State.WRITING) {
			return;
		}
		if (!future.isSuccess()) {
			fail(Failures.broken(this.to, future.cause()));
			return;
		}
		this.state = State.READING;
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		byte[] frame;
		try {
			if (this.settled || this.reply == null) {
				return;
			}
			frame = this.reply.add((ByteBuf) message);
		}
		catch (FrameRefusedException ex) {
			fail(ex);
			return;
		}
		catch (Throwable ex) {
			fail(new IOException("cannot read the reply of " + Addresses.format(this.to), ex));
			this.streams.boundary().caught(Boundary.Part.REPLY, ex);
			return;
		}
		finally {
			ReferenceCountUtil.release(message);
		}
		if (frame == null) {
			return;
		}
		if (this.callback.keepOpen(this::end)) {
			this.state = State.HELD;
			this.reply.release();
		}
		else {
			end();
		}
		complete(frame);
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
		if (this.reply == null && this.state == State.READING) {
			// the peer has the frame, and a reset leaves neither side in TIME_WAIT
			Connector.setLinger(context.channel(), 0);
			end();
			complete(NO_REPLY);
		}
		else {
			ended();
		}
	}

	@Override
	public void channelInactive(ChannelHandlerContext context) {
		ended();
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		fail(Failures.broken(this.to, cause));
	}

	InetSocketAddress to() {
		return this.to;
	}

	boolean isUnanswered() {
		return this.unanswered;
	}

	/** The transport is being closed. */
	void abort() {
		fail(new IOException("the transport has been closed"));
	}

	private void ended() {
		fail(Failures.ended(this.to, (this.reply == null) ? "the whole frame was written"
				: "a complete reply had arrived (" + this.reply.length() + " bytes received)"));
	}

	private void timedOut() {
		this.unanswered = this.channel != null && !this.channel.isActive();
		fail(Failures.timeout(this.to, this.timeout, switch (this.state) {
			case CONNECTING -> "not connected";
			case WRITING -> "connected, but the peer did not read the whole frame";
			default -> (this.reply != null) ? "connected, but no complete reply arrived"
					: "connected, but the peer did not read the frame";
		}));
	}

	private void fail(IOException cause) {
		boolean held = this.state == State.HELD;
		end();
		if (held) {
			try {
				// an idle connection has no socket error other than a reset
				this.callback.closed(cause instanceof SocketException && cause.getCause() instanceof IOException);
			}
			catch (Throwable ex) {
				this.streams.boundary().caught(Boundary.Part.CALLBACK, ex);
			}
		}
		if (!this.settled) {
			this.settled = true;
			try {
				this.callback.failed(cause);
			}
			catch (Throwable ex) {
				this.streams.boundary().caught(Boundary.Part.CALLBACK, ex);
			}
		}
	}

	private void complete(byte[] frame) {
		if (!this.settled) {
			this.settled = true;
			this.deadline.cancel();
			try {
				this.callback.completed(frame);
			}
			catch (Throwable ex) {
				this.streams.boundary().caught(Boundary.Part.CALLBACK, ex);
			}
		}
	}

	private void end() {
		if (this.state == State.ENDED) {
			return;
		}
		this.state = State.ENDED;
		this.writer = null;
		this.deadline.cancel();

		if (this.reply != null) {
			this.reply.release();
		}
		Connector.close(this.channel);
		this.whenEnded.accept(this);
	}

	private enum State {

		CONNECTING, WRITING, READING, HELD, ENDED

	}

}
