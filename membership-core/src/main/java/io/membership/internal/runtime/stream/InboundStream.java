package io.membership.internal.runtime.stream;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import io.membership.Addresses;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.RefusalTrailer;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.spi.Cancellable;
import io.membership.internal.spi.SafeText;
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
final class InboundStream implements Connection.Listener, TransportHandler.FrameReply {

	/** How long the peer may take to read the reply and close, before we close. */
	private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final Logger logger = LoggerFactory.getLogger(InboundStream.class);

	private final StreamEngine engine;

	private final Permit permit;

	private final long acceptedAtNanos;

	private final InetSocketAddress remoteAddress;

	private final Cancellable timeoutTimer;

	private State state = State.READING;

	/**
	 * Cleared when the stream ends, so that a handler that still refers to this stream
	 * does not keep the connection in memory.
	 */
	private @Nullable Connection connection;

	private @Nullable FrameBuffer buffer;

	/** Whether the permit is held until the handler answers. */
	private boolean permitRetained;

	private boolean replied;

	private @Nullable Cancellable lingerTimer;

	/** Charged to the budget until the stream has ended. */
	private int reservedReplyBytes;

	InboundStream(StreamEngine engine, Connection connection, InetSocketAddress remoteAddress, Permit permit) {
		this.engine = engine;
		this.connection = connection;
		this.remoteAddress = remoteAddress;
		this.permit = permit;
		this.acceptedAtNanos = engine.runtime.nanoTime();
		this.timeoutTimer = engine.runtime.schedule(engine.options.streamTimeout().toNanos(), this::onTimeout);
	}

	@Override
	public void onData(ByteBuffer data) {
		if (this.state != State.READING) {
			// Ignore trailing bytes.
			return;
		}
		if (this.buffer == null && data.get(data.position()) == InboundLink.MARKER
				&& !ForeignProtocols.isPacketFrame(data)) {
			switchToLink(data.position(data.position() + 1));
			return;
		}
		byte[] frame;
		try {
			frame = getOrCreateBuffer().add(data);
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
		if (frame != null) {
			this.permit.retain();
			this.permitRetained = true;
			deliverFrame(frame);
		}
	}

	private void switchToLink(ByteBuffer rest) {
		this.timeoutTimer.cancel();
		long left = this.acceptedAtNanos + this.engine.options.streamTimeout().toNanos()
				- this.engine.runtime.nanoTime();
		Connection open = Objects.requireNonNull(this.connection);
		InboundLink link = new InboundLink(this.engine, open, this.remoteAddress, this.permit, left);
		open.setListener(link);
		link.sendChallenge();
		link.onData(rest);
	}

	/** Answers in plaintext, because a closed connection would not show the mismatch. */
	private void refuseTls() {
		this.state = State.HANDLING_REQUEST;
		this.engine.errors.reportDrop(TransportDrop.UNEXPECTED_ENCRYPTION, this.remoteAddress);
		TransportHandler member = this.engine.handler();
		if (member.isEstablished()) {
			send(RefusalTrailer.append("no TLS here\n".getBytes(StandardCharsets.US_ASCII), member.application()));
		}
		else {
			close();
		}
	}

	private FrameBuffer getOrCreateBuffer() {
		if (this.buffer == null) {
			this.buffer = this.engine.newBuffer(this.engine.handler().requestScanner());
		}
		return this.buffer;
	}

	private void deliverFrame(byte[] frame) {
		this.state = State.HANDLING_REQUEST;
		try {
			this.engine.handler().onFrame(this.remoteAddress, frame, this);
		}
		catch (Throwable ex) {
			onHandlerException(ex);
		}
	}

	private void onHandlerException(Throwable cause) {
		try {
			this.engine.errors.onDecodingException(cause);
		}
		finally {
			close();
		}
	}

	@Override
	public void send(byte[] frame) {
		if (!this.engine.runtime.inEventLoop()) {
			this.engine.runtime.execute(() -> send(frame));
			return;
		}
		if (this.replied) {
			this.engine.errors.onDecodingException(new IllegalStateException(
					"a frame from " + Addresses.format(this.remoteAddress) + " is answered twice"));
			return;
		}
		this.replied = true;
		releaseRequest();
		Connection open = this.connection;
		if (this.state == State.HANDLING_REQUEST && open != null) {
			if (!this.engine.budget.tryReserve(frame.length)) {
				dropStream(TransportDrop.BYTE_BUDGET);
				return;
			}
			this.reservedReplyBytes = frame.length;
			this.state = State.WRITING;
			open.write(frame, () -> onReplyWritten(open));
			open.flush();
		}
	}

	@Override
	public void close() {
		if (!this.engine.runtime.inEventLoop()) {
			this.engine.runtime.execute(this::close);
			return;
		}
		releaseRequest();
		if (this.state != State.WRITING && this.state != State.LINGERING) {
			closeAndRelease();
		}
	}

	@Override
	public void abort() {
		if (this.connection != null) {
			this.connection.reset();
		}
		close();
	}

	@Override
	public void sendAndKeepOpen(byte[] frame, boolean resetOnExit) {
		releaseRequest();
		Connection open = this.connection;
		if (this.state != State.HANDLING_REQUEST || open == null) {
			return;
		}
		if (!this.permit.tryMakePersistent()) {
			dropStream(TransportDrop.STREAM_LIMIT);
			return;
		}
		this.state = State.KEPT_OPEN;
		this.timeoutTimer.cancel();
		open.setResetOnExit(resetOnExit);
		open.write(frame, () -> {
		});
		open.flush();
	}

	private void releaseRequest() {
		if (this.permitRetained) {
			this.permitRetained = false;
			this.permit.release();
		}
		if (this.buffer != null) {
			this.buffer.release();
			this.buffer = null;
		}
	}

	private void onReplyWritten(Connection open) {
		// Closing while the peer is still sending would reset the connection, and the
		// reset may overtake the reply. Shut down the output instead and let the peer
		// close first.
		this.state = State.LINGERING;
		this.lingerTimer = this.engine.runtime.schedule(LINGER_NANOS, this::closeAndRelease);
		open.shutdownOutput();
	}

	@Override
	public void onEndOfInput() {
		if (this.state == State.READING) {
			onPeerClosed();
		}
		else if (this.state == State.LINGERING || this.state == State.KEPT_OPEN) {
			closeAndRelease();
		}
	}

	@Override
	public void onClosed(@Nullable IOException cause) {
		if (cause != null) {
			logger.debug("Inbound stream failed: {}", SafeText.describe(cause));
		}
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
			this.engine.errors.reportDrop(reason, this.remoteAddress);
		}
		finally {
			if (reason == TransportDrop.BYTE_BUDGET && this.connection != null) {
				// The peer would take an orderly close for delivery.
				this.connection.reset();
			}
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
		this.state = State.ENDED;
		this.timeoutTimer.cancel();
		if (this.lingerTimer != null) {
			this.lingerTimer.cancel();
		}
		this.engine.budget.release(this.reservedReplyBytes);
		if (this.connection != null) {
			this.connection.close();
			this.connection = null;
		}
	}

	private enum State {

		READING, HANDLING_REQUEST, KEPT_OPEN, WRITING, LINGERING, ENDED

	}

}
