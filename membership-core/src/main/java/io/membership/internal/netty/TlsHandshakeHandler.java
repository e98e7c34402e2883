package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.concurrent.Executor;

import javax.net.ssl.SSLException;

import io.membership.Addresses;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportDrop;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the input of one connection to Netty's {@link io.netty.handler.ssl.SslHandler},
 * which would buffer it without limit, and runs its slow tasks off the event loop. Until
 * the peer is authenticated, input waits here for a running task and for permits from the
 * {@link HandshakeLimiter}, and the socket is not read while it waits.
 * <p>
 * The end of the stream waits too, because Netty drops all buffered data when it arrives:
 * a peer may have sent everything and closed while its certificate is still being
 * checked. Confined to the event loop.
 */
final class TlsHandshakeHandler extends ChannelDuplexHandler implements Executor, HandshakeLimiter.Handshake {

	/** Four times the largest handshake message that the JDK accepts by default. */
	static final int MAX_HANDSHAKE_BYTES = 128 * 1024;

	/** Small, so that the data behind a handshake hardly counts against its limits. */
	private static final int CHUNK_BYTES = 2048;

	private static final Logger logger = LoggerFactory.getLogger(TlsHandshakeHandler.class);

	/** A fatal alert of TLS 1.2, "unexpected message". */
	private static final byte[] UNEXPECTED_MESSAGE_ALERT = { 21, 3, 3, 0, 2, 2, 10 };

	private final InetSocketAddress peer;

	private final boolean inbound;

	private final StreamContext streamContext;

	private final HandshakeLimiter limiter;

	private final ByteBudget inputBudget;

	private @Nullable ChannelHandlerContext context;

	private State state = State.HANDSHAKING;

	/** Has been read but not passed on. Its capacity is charged to the input budget. */
	private ByteBuf pendingInput = Unpooled.EMPTY_BUFFER;

	private boolean inputShutdownPending;

	private int runningTasks;

	private boolean firstBytesChecked;

	private boolean peerSentHttp;

	private @Nullable FrameRefusedException limitException;

	/**
	 * Creates the handler.
	 * @param inbound whether the peer has opened the connection; only then does this
	 * handler report a failed handshake as a drop
	 */
	TlsHandshakeHandler(InetSocketAddress peer, boolean inbound, StreamContext streamContext, HandshakeLimiter limiter,
			ByteBudget inputBudget) {
		this.peer = peer;
		this.inbound = inbound;
		this.streamContext = streamContext;
		this.limiter = limiter;
		this.inputBudget = inputBudget;
	}

	@Override
	public void handlerAdded(ChannelHandlerContext context) {
		this.context = context;
	}

	@Override
	public void handlerRemoved(ChannelHandlerContext context) {
		this.state = State.REMOVED;
		resume();
	}

	/** Runs a task, whose last step is to continue the handshake on the loop. */
	@Override
	public void execute(Runnable task) {
		this.runningTasks++;
		this.limiter.runTask(task, () -> {
			this.runningTasks--;
			resume();
		});
	}

	boolean hasRunningTask() {
		return this.runningTasks > 0;
	}

	/** Ignores the reads that Netty's decoders request while auto-read is off. */
	@Override
	public void read(ChannelHandlerContext context) {
		if (!this.pendingInput.isReadable()) {
			context.read();
		}
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		if (this.state == State.AUTHENTICATED && !this.pendingInput.isReadable()) {
			context.fireChannelRead(message);
			return;
		}
		ByteBuf read = (ByteBuf) message;
		if (!this.firstBytesChecked) {
			this.firstBytesChecked = true;
			this.peerSentHttp = FrameBuffer.isHttp(read);
		}
		// There can be earlier input, because epoll reads a socket to its end once the
		// peer has closed it, even if auto-read is off.
		ByteBuf input = Unpooled.copiedBuffer(takePendingInput(), read);
		read.release();
		if (this.inputBudget.tryReserve(input.capacity())) {
			this.pendingInput = input;
			resume();
		}
		else {
			dropConnection(TransportDrop.BYTE_BUDGET, "the memory budget for TLS handshakes is exhausted");
		}
	}

	@Override
	public void resume() {
		ChannelHandlerContext context = Objects.requireNonNull(this.context);
		passInputToHandshake(context);
		if (this.state != State.HANDSHAKING || !this.pendingInput.isReadable()) {
			ByteBuf rest = takePendingInput();
			if (this.state == State.AUTHENTICATED && rest.isReadable()) {
				context.fireChannelRead(rest).fireChannelReadComplete();
			}
		}
		// A failed handshake keeps its permits while the pipeline or a task has its
		// engine.
		if (this.state == State.AUTHENTICATED || (this.state == State.REMOVED && this.runningTasks == 0)) {
			this.limiter.release(this);
		}
		if (context.channel().isActive()) {
			context.channel().config().setAutoRead(!this.pendingInput.isReadable());
			if (this.inputShutdownPending && this.runningTasks == 0 && !this.pendingInput.isReadable()) {
				onInputShutdown(context);
			}
		}
	}

	private void passInputToHandshake(ChannelHandlerContext context) {
		while (this.state == State.HANDSHAKING && this.runningTasks == 0 && this.pendingInput.isReadable()) {
			int bytes = Math.min(CHUNK_BYTES, this.pendingInput.readableBytes());
			if (this.limiter.permitsOf(this) + bytes > MAX_HANDSHAKE_BYTES) {
				dropConnection(TransportDrop.TOO_LARGE,
						"the TLS handshake is longer than " + MAX_HANDSHAKE_BYTES + " bytes");
				return;
			}
			if (!this.limiter.tryAcquire(this, bytes)) {
				return;
			}
			// Pass a copy, because a slice would retain all of the input.
			context.fireChannelRead(this.pendingInput.readSlice(bytes).copy()).fireChannelReadComplete();
		}
	}

	private ByteBuf takePendingInput() {
		ByteBuf input = this.pendingInput;
		this.pendingInput = Unpooled.EMPTY_BUFFER;
		this.inputBudget.release(input.capacity());
		return input;
	}

	@Override
	public void closeAsStalled() {
		if (this.state != State.AUTHENTICATED) {
			dropConnection(TransportDrop.STREAM_TIMEOUT, "the TLS handshake has stalled while others were waiting");
		}
	}

	private void dropConnection(TransportDrop reason, String problem) {
		endHandshake(State.FAILED);
		this.limitException = new FrameRefusedException(reason, problem);
		this.streamContext.boundary().reportDrop(reason, this.peer);
		Objects.requireNonNull(this.context).close();
	}

	/** Explains why the handshake has failed. */
	IOException toHandshakeException(@Nullable Throwable cause) {
		if (this.limitException != null) {
			return this.limitException;
		}
		if (cause instanceof SSLException failure && Failures.isTransportFailure(failure)) {
			return Failures.connectionBroken(this.peer, cause);
		}
		return this.peerSentHttp ? Failures.unexpectedHttp() : Failures.tlsHandshakeFailed(this.peer, cause);
	}

	@Override
	public void userEventTriggered(ChannelHandlerContext context, Object event) {
		if (event == ChannelInputShutdownEvent.INSTANCE) {
			this.inputShutdownPending = true;
			resume();
		}
		else {
			context.fireUserEventTriggered(event);
		}
	}

	private void onInputShutdown(ChannelHandlerContext context) {
		this.inputShutdownPending = false;
		if (this.state == State.AUTHENTICATED) {
			context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
		}
		else {
			context.close();
		}
	}

	/** Called with the outcome of the handshake, before the connection is closed. */
	void onHandshakeComplete(Channel stream, Future<?> handshake) {
		endHandshake(handshake.isSuccess() ? State.AUTHENTICATED : State.FAILED);
		Throwable cause = handshake.cause();
		if (cause == null) {
			return;
		}
		logger.debug("TLS handshake with {} failed", Addresses.format(this.peer), cause);
		// Two failures are not reported as drops. A peer that cancels early sends a
		// plaintext alert, which cannot be decrypted, and a port check closes the
		// connection without sending anything.
		boolean canceled = cause.getCause() instanceof GeneralSecurityException
				&& !(cause.getCause() instanceof CertificateException);
		if (this.inbound && !canceled && !(cause instanceof ClosedChannelException)
				&& toHandshakeException(cause) instanceof FrameRefusedException refusal) {
			this.streamContext.boundary().reportDrop(refusal.reason(), this.peer);
			if (cause instanceof NotSslRecordException) {
				// The engine sends no alert to a peer that does not speak TLS. Send one,
				// so that the peer can report the mismatch.
				stream.pipeline().context(this).writeAndFlush(Unpooled.wrappedBuffer(UNEXPECTED_MESSAGE_ALERT));
			}
		}
	}

	private void endHandshake(State outcome) {
		if (this.state == State.HANDSHAKING) {
			this.state = outcome;
			// Use a separate task, because the SslHandler may be in the middle of a
			// record.
			this.streamContext.runtime().execute(this::resume);
		}
	}

	private enum State {

		HANDSHAKING, AUTHENTICATED, FAILED, REMOVED

	}

}
