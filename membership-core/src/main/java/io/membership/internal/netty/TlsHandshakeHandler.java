package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.concurrent.Executor;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

import io.membership.Addresses;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.RefusalTrailer;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.stream.ByteBudget;
import io.membership.internal.runtime.stream.ForeignProtocols;
import io.membership.internal.spi.SafeText;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the input of one connection to Netty's {@link io.netty.handler.ssl.SslHandler},
 * which would buffer it without limit, and runs its slow tasks off the event loop. Until
 * the peer is authenticated, input waits here for a running task and for permits from the
 * {@link HandshakeLimiter}, and the socket is not read while it waits. Output is limited
 * too, because the JDK answers any number of repeated hellos.
 * <p>
 * The end of the stream waits too, because Netty drops all buffered data when it arrives:
 * a peer may have sent everything and closed while its certificate is still being
 * checked. Confined to the event loop.
 */
final class TlsHandshakeHandler extends ChannelDuplexHandler implements Executor, HandshakeLimiter.Handshake {

	/**
	 * The limit for input, and for output. Four times the largest handshake message that
	 * the JDK accepts by default.
	 */
	static final int MAX_HANDSHAKE_BYTES = 128 * 1024;

	/** The objects around an unsent record. */
	private static final int RECORD_OVERHEAD_BYTES = 400;

	/**
	 * The first bytes of a HelloRetryRequest's fixed random (RFC 8446, section 4.1.3).
	 */
	private static final long RETRY_REQUEST_MARKER = 0xcf21ad74e59a6111L;

	/** Small, so that the data behind a handshake hardly counts against its limits. */
	private static final int CHUNK_BYTES = 2048;

	private static final Logger logger = LoggerFactory.getLogger(TlsHandshakeHandler.class);

	private static final byte ALERT_RECORD = 21;

	/** A fatal alert of TLS 1.2, "unexpected message". */
	private static final byte[] UNEXPECTED_MESSAGE_ALERT = { ALERT_RECORD, 3, 3, 0, 2, 2, 10 };

	private final SSLEngine engine;

	private final InetSocketAddress peer;

	private final boolean inbound;

	private final StreamContext streamContext;

	private final HandshakeLimiter limiter;

	private final ByteBudget budget;

	private @Nullable ChannelHandlerContext context;

	private State state = State.HANDSHAKING;

	/** Has been read but not passed on. Its capacity is charged to the budget. */
	private ByteBuf pendingInput = Unpooled.EMPTY_BUFFER;

	private boolean inputShutdownPending;

	private int runningTasks;

	private int writtenBytes;

	/** The last eight bytes of input, because a marker can span two chunks. */
	private long recentInput;

	private int retryRequests;

	private boolean firstBytesChecked;

	private boolean peerSentHttp;

	/** From the refusal of a peer without TLS. */
	private int peerApplication;

	private @Nullable FrameRefusedException limitException;

	/**
	 * Creates the handler.
	 * @param inbound whether the peer has opened the connection; only then does this
	 * handler report a failed handshake as a drop
	 */
	TlsHandshakeHandler(SSLEngine engine, InetSocketAddress peer, boolean inbound, StreamContext streamContext,
			HandshakeLimiter limiter, ByteBudget budget) {
		this.engine = engine;
		this.peer = peer;
		this.inbound = inbound;
		this.streamContext = streamContext;
		this.limiter = limiter;
		this.budget = budget;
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

	boolean isAuthenticated() {
		return this.state == State.AUTHENTICATED;
	}

	@Override
	public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
		if (isWithheldAlert((ByteBuf) message)) {
			ReferenceCountUtil.release(message);
			promise.trySuccess();
			return;
		}
		if (this.state != State.HANDSHAKING) {
			context.write(message, promise);
			return;
		}
		// Queue a copy, because Netty allocates 16 KB for even the smallest record.
		ByteBuf record = Unpooled.copiedBuffer((ByteBuf) message);
		ReferenceCountUtil.release(message);
		int bytes = record.capacity() + RECORD_OVERHEAD_BYTES;
		this.writtenBytes += bytes;
		if (this.writtenBytes > MAX_HANDSHAKE_BYTES) {
			dropConnection(TransportDrop.TOO_LARGE,
					"the TLS handshake writes more than " + MAX_HANDSHAKE_BYTES + " bytes");
		}
		else if (reserveOrDropConnection(bytes)) {
			promise.addListener((written) -> this.budget.release(bytes));
		}
		// If the connection has been dropped, this fails the promise.
		context.write(record, promise);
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
			this.peerSentHttp = ForeignProtocols.isHttp(read.nioBuffer());
			this.peerApplication = RefusalTrailer.read(read.nioBuffer());
		}
		// There can be earlier input, because epoll reads a socket to its end once the
		// peer has closed it, even if auto-read is off.
		ByteBuf input = Unpooled.copiedBuffer(takePendingInput(), read);
		read.release();
		if (reserveOrDropConnection(input.capacity())) {
			this.pendingInput = input;
			resume();
		}
	}

	/**
	 * A searching member refuses nobody. ALPN shows that to the peer, but not if the
	 * handshake fails earlier, for lack of a common version or cipher.
	 */
	private boolean isWithheldAlert(ByteBuf record) {
		return this.inbound && this.state != State.AUTHENTICATED && record.isReadable()
				&& record.getByte(record.readerIndex()) == ALERT_RECORD && refuser() == null;
	}

	/** Returns the member if it is established, and so may refuse a peer. */
	private @Nullable TransportHandler refuser() {
		TransportHandler member = this.streamContext.boundary().handler();
		return (member != null && member.isEstablished()) ? member : null;
	}

	private boolean reserveOrDropConnection(int bytes) {
		boolean reserved = this.budget.tryReserve(bytes);
		if (!reserved) {
			dropConnection(TransportDrop.BYTE_BUDGET, "the memory budget for TLS handshakes is exhausted");
		}
		return reserved;
	}

	@Override
	public void resume() {
		ChannelHandlerContext context = Objects.requireNonNull(this.context);
		passInputToHandshake(context);
		deliverOrDiscardRemainingInput(context);
		releasePermitsIfFinished();
		if (context.channel().isActive()) {
			readUnlessInputWaits(context);
			deliverInputShutdownIfIdle(context);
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
			ByteBuf chunk = this.pendingInput.readSlice(bytes);
			countRetryRequests(chunk);
			if (this.retryRequests > 1) {
				dropConnection(TransportDrop.TOO_LARGE, "the TLS handshake has more than one HelloRetryRequest");
				return;
			}
			// Pass a copy, because a slice would retain all of the input.
			context.fireChannelRead(chunk.copy()).fireChannelReadComplete();
		}
	}

	/**
	 * TLS allows one retry request (RFC 8446, section 4.1.4). The JDK answers hundreds in
	 * one record, and queues 32 KB for each before it writes any. A marker that is split
	 * between two records goes unnoticed, but then the limit for output applies in time.
	 */
	private void countRetryRequests(ByteBuf chunk) {
		for (int i = 0; i < chunk.readableBytes(); i++) {
			this.recentInput = (this.recentInput << Byte.SIZE) | chunk.getUnsignedByte(i);
			if (this.recentInput == RETRY_REQUEST_MARKER) {
				this.retryRequests++;
			}
		}
	}

	private void deliverOrDiscardRemainingInput(ChannelHandlerContext context) {
		if (this.state != State.HANDSHAKING || !this.pendingInput.isReadable()) {
			ByteBuf rest = takePendingInput();
			if (this.state == State.AUTHENTICATED && rest.isReadable()) {
				context.fireChannelRead(rest).fireChannelReadComplete();
			}
		}
	}

	/**
	 * A failed handshake keeps its permits while the pipeline or a task has its engine.
	 */
	private void releasePermitsIfFinished() {
		if (this.state == State.AUTHENTICATED || (this.state == State.REMOVED && this.runningTasks == 0)) {
			this.limiter.release(this);
		}
	}

	private void readUnlessInputWaits(ChannelHandlerContext context) {
		context.channel().config().setAutoRead(!this.pendingInput.isReadable());
	}

	private void deliverInputShutdownIfIdle(ChannelHandlerContext context) {
		if (this.inputShutdownPending && this.runningTasks == 0 && !this.pendingInput.isReadable()) {
			onInputShutdown(context);
		}
	}

	private ByteBuf takePendingInput() {
		ByteBuf input = this.pendingInput;
		this.pendingInput = Unpooled.EMPTY_BUFFER;
		this.budget.release(input.capacity());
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

	/**
	 * Explains why the handshake has failed.
	 * @param cause what Netty reports, which is nothing if the peer has canceled
	 */
	IOException toHandshakeException(@Nullable Throwable cause) {
		if (this.limitException != null) {
			return this.limitException;
		}
		if (cause == null) {
			return new SocketException("the peer has canceled the handshake");
		}
		if (cause instanceof SSLException failure && Failures.isTransportFailure(failure)) {
			return Failures.connectionBroken(this.peer, cause);
		}
		IOException failure = this.peerSentHttp ? ForeignProtocols.unexpectedHttp()
				: Failures.tlsHandshakeFailed(this.peer, cause);
		return (failure instanceof FrameRefusedException refusal) ? refusal.withApplication(this.peerApplication)
				: failure;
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

	/**
	 * Decides whether the peer is authenticated. Called with Netty's outcome of the
	 * handshake, before Netty closes the connection.
	 */
	void onHandshakeComplete(Channel stream, Future<?> handshake) {
		if (handshake.isSuccess() && hasVerifiedPeerCertificate()) {
			endHandshake(State.AUTHENTICATED);
			return;
		}
		endHandshake(State.FAILED);
		Throwable cause = handshake.cause();
		if (cause == null) {
			logger.debug("TLS handshake with {} was canceled", Addresses.format(this.peer));
			stream.close();
			return;
		}
		logger.debug("TLS handshake with {} failed: {}", Addresses.format(this.peer), SafeText.describe(cause));
		// Two failures are not reported as drops. A peer that cancels early sends a
		// plaintext alert, which cannot be decrypted, and a port check closes the
		// connection without sending anything. An exceeded limit is reported already.
		boolean canceled = cause.getCause() instanceof GeneralSecurityException
				&& !(cause.getCause() instanceof CertificateException);
		if (this.inbound && this.limitException == null && !canceled && !(cause instanceof ClosedChannelException)
				&& toHandshakeException(cause) instanceof FrameRefusedException refusal) {
			this.streamContext.boundary().reportDrop(refusal.reason(), this.peer);
			TransportHandler member = refuser();
			if (cause instanceof NotSslRecordException && member != null) {
				// The engine sends no alert to a peer that does not speak TLS. Send one,
				// so that the peer can report the mismatch.
				stream.pipeline()
					.context(this)
					.writeAndFlush(Unpooled
						.wrappedBuffer(RefusalTrailer.append(UNEXPECTED_MESSAGE_ALERT, member.application())));
			}
		}
	}

	/**
	 * Netty also reports success if the peer cancels the handshake, which closes the
	 * engine. The session can have a certificate even then, because a TLS 1.3 server of
	 * the JDK shows it before the client has proved that it has the key.
	 */
	private boolean hasVerifiedPeerCertificate() {
		try {
			return !this.engine.isInboundDone() && this.engine.getSession().getPeerCertificates().length > 0;
		}
		catch (SSLPeerUnverifiedException ex) {
			return false;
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
