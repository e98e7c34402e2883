package io.membership.agent.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

import io.membership.Addresses;
import io.membership.internal.spi.WireException;
import io.membership.internal.spi.msgpack.StructReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection of a client. Executes its requests one at a time, in order; while a
 * request runs, or while the client does not read, the session reads nothing more.
 * Confined to the event loop.
 */
final class RpcSession extends ChannelInboundHandlerAdapter implements StalledClients.Client {

	private static final Logger logger = LoggerFactory.getLogger(RpcSession.class);

	private static final String STALLED = "does not read its replies and is disconnected";

	private final RpcServerConfig.Limits limits;

	private final ClientProblemLogger problemLogger;

	private final AuthThrottle authThrottle;

	private final StalledClients stalledClients;

	private final Channel channel;

	private final IpcFramer framer = new IpcFramer();

	private final RpcAuthenticator authenticator;

	private final RpcCommands commands;

	private @Nullable Request requestAwaitingBody;

	private boolean requestInProgress;

	private boolean closing;

	private @Nullable Future<?> authenticationTimer;

	private @Nullable Future<?> requestTimer;

	private @Nullable Future<?> blockedWriteTimer;

	RpcSession(RpcContext context, Channel channel) {
		this.limits = context.config().limits();
		this.problemLogger = context.problemLogger();
		this.authThrottle = context.authThrottle();
		this.stalledClients = context.stalledClients();
		this.channel = channel;
		this.authenticator = new RpcAuthenticator(context.config(), context.authFailures(), channel.remoteAddress());
		this.commands = new RpcCommands(context, channel);
	}

	@Override
	public void channelActive(ChannelHandlerContext handler) {
		logger.debug("RPC client {} has connected", Addresses.format(this.channel.remoteAddress()));
		this.authenticationTimer = scheduleDisconnect(this.limits.authenticationTimeout(),
				"has not authenticated in time and is disconnected");
	}

	@Override
	public void channelRead(ChannelHandlerContext handler, Object message) {
		try {
			if (!this.closing) {
				ByteBuf bytes = (ByteBuf) message;
				int length = bytes.readableBytes();
				bytes.readBytes(this.framer.ensureWritable(length), this.framer.writePosition(), length);
				this.framer.advanceWritePosition(length);
			}
		}
		finally {
			ReferenceCountUtil.release(message);
		}
		processRequests();
	}

	/** Handles complete requests until one must wait. */
	private void processRequests() {
		try {
			while (!this.closing && !this.requestInProgress && this.channel.isWritable()) {
				byte[] value = this.framer.nextValue(this.authenticator.isAccessGranted() ? this.limits.requestBytes()
						: this.limits.unauthenticatedRequestBytes());
				if (value == null) {
					break;
				}
				onHeaderOrBody(StructReader.ofMap(value));
			}
		}
		catch (IOException | RuntimeException ex) {
			closeAfterInvalidRequest(ex);
		}
		this.channel.config().setAutoRead(!this.requestInProgress && this.channel.isWritable());
		updateRequestTimer();
	}

	private void onHeaderOrBody(StructReader value) throws IOException {
		this.requestTimer = cancelTimer(this.requestTimer);
		Request request = this.requestAwaitingBody;
		if (request != null) {
			this.requestAwaitingBody = null;
			dispatchCommand(request.command(), request.seq(), value);
			return;
		}
		long seq = value.u64("Seq");
		RpcCommand command = RpcCommand.of(value.text("Command"));
		if (!this.authenticator.isHandshakeComplete() && command != RpcCommand.HANDSHAKE) {
			writeReply(seq, RpcReply.fatal("Handshake required"));
		}
		else if (command == null) {
			// Close the connection. An unknown command may or may not have a body, so the
			// start of the next request cannot be found.
			writeReply(seq, RpcReply
				.fatal(this.authenticator.isAuthenticated() ? "Unsupported command" : "Authentication required"));
		}
		else if (command.hasBody()) {
			this.requestAwaitingBody = new Request(command, seq);
		}
		else {
			dispatchCommand(command, seq, StructReader.EMPTY);
		}
	}

	private void dispatchCommand(RpcCommand command, long seq, StructReader body) throws IOException {
		if (command == RpcCommand.HANDSHAKE) {
			writeReply(seq, this.authenticator.handshake(body));
			cancelTimerIfAuthenticated();
		}
		else if (command == RpcCommand.AUTH) {
			authenticate(seq, body);
		}
		else if (!this.authenticator.isAuthenticated()) {
			writeReply(seq, RpcReply.error("Authentication required"));
		}
		else {
			if (command.changesClusterState()) {
				logger.info("RPC client {} runs {}", Addresses.format(this.channel.remoteAddress()), command);
			}
			replyWhenComplete(seq, executeCommand(command, seq, body));
		}
	}

	private CompletionStage<RpcReply> executeCommand(RpcCommand command, long seq, StructReader body)
			throws IOException {
		try {
			return this.commands.execute(command, seq, body);
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			// The cluster has rejected the command, for example because it is no longer
			// running. After a read-only command, the client would wait forever for the
			// reply's body, so close the connection.
			String message = RpcReply.errorMessageOf(ex);
			return (command.isReadOnly() ? RpcReply.fatal(message) : RpcReply.error(message)).toCompletedStage();
		}
	}

	private void authenticate(long seq, StructReader body) throws IOException {
		String key = body.text("AuthKey");
		if (this.authThrottle.canAuthenticateNow(this.channel.remoteAddress())) {
			checkAuthKeyAndReply(seq, key);
			return;
		}
		this.requestInProgress = true;
		this.authThrottle.enqueueAttempt(this.channel, () -> {
			this.requestInProgress = false;
			checkAuthKeyAndReply(seq, key);
			processRequests();
		});
	}

	/**
	 * Delays the reply to a wrong key. The session handles nothing else meanwhile, which
	 * slows down guessing.
	 */
	private void checkAuthKeyAndReply(long seq, String key) {
		RpcReply reply = this.authenticator.authenticate(key);
		if (reply.error().isEmpty()) {
			writeReply(seq, reply);
			cancelTimerIfAuthenticated();
			return;
		}
		this.problemLogger.log(this.channel.remoteAddress(), "presented a wrong authentication key");
		this.requestInProgress = true;
		this.channel.eventLoop()
			.schedule(() -> replyAndResume(seq, reply), this.limits.authFailureDelay().toNanos(), TimeUnit.NANOSECONDS);
	}

	private void cancelTimerIfAuthenticated() {
		if (this.authenticator.isAccessGranted()) {
			this.authenticationTimer = cancelTimer(this.authenticationTimer);
		}
	}

	boolean hasOnlyFailedAuthAttempts() {
		return !this.authenticator.isAccessGranted() && this.authenticator.hasFailedAttempt();
	}

	/**
	 * Returns whether the client is unauthenticated and has no authentication attempt in
	 * progress.
	 */
	boolean isIdleUnauthenticated() {
		return !this.authenticator.isAccessGranted() && !this.requestInProgress;
	}

	private void replyWhenComplete(long seq, CompletionStage<RpcReply> stage) {
		CompletableFuture<RpcReply> work = stage.toCompletableFuture();
		if (work.isDone() && !work.isCompletedExceptionally()) {
			writeReply(seq, work.join());
			return;
		}
		this.requestInProgress = true;
		work.whenComplete((reply, failure) -> {
			RpcReply done = (failure != null) ? RpcReply.error(RpcReply.errorMessageOf(failure)) : reply;
			try {
				this.channel.eventLoop().execute(() -> replyAndResume(seq, done));
			}
			catch (RejectedExecutionException ex) {
				// The server has been closed, and this connection with it.
				runSentCallback(done);
			}
		});
	}

	private void replyAndResume(long seq, RpcReply reply) {
		this.requestInProgress = false;
		writeReply(seq, reply);
		processRequests();
	}

	private void writeReply(long seq, RpcReply reply) {
		byte[] header = IpcWriter.header(seq, reply.error()).toBytes();
		byte[] body = reply.body();
		ByteBuf bytes = (body != null) ? Unpooled.wrappedBuffer(header, body) : Unpooled.wrappedBuffer(header);
		this.closing |= reply.closesConnection();
		ChannelFuture written = this.channel.writeAndFlush(bytes);
		written.addListener((done) -> runSentCallback(reply));
		if (reply.closesConnection()) {
			written.addListener(ChannelFutureListener.CLOSE);
		}
		if (!this.channel.isWritable()) {
			this.stalledClients.enforceLimit();
		}
	}

	@Override
	public long unsentBytes() {
		// A closed channel has released its bytes, but never becomes writable.
		return this.channel.isOpen() ? this.channel.bytesBeforeWritable()
				+ this.channel.config().getWriteBufferLowWaterMark() + this.commands.bufferedBytes() : 0;
	}

	@Override
	public void disconnectStalledClient() {
		disconnect(STALLED, "");
	}

	private static void runSentCallback(RpcReply reply) {
		Runnable sent = reply.onSent();
		if (sent != null) {
			sent.run();
		}
	}

	/** Limits the time for an incomplete request. */
	private void updateRequestTimer() {
		boolean incomplete = !this.closing && !this.requestInProgress
				&& (this.requestAwaitingBody != null || this.framer.hasPartialValue());
		if (!incomplete) {
			this.requestTimer = cancelTimer(this.requestTimer);
		}
		else if (this.requestTimer == null) {
			this.requestTimer = scheduleDisconnect(this.limits.requestTimeout(),
					"takes too long to send a request and is disconnected");
		}
	}

	@Override
	public void channelWritabilityChanged(ChannelHandlerContext handler) {
		if (this.channel.isWritable()) {
			this.blockedWriteTimer = cancelTimer(this.blockedWriteTimer);
			this.stalledClients.remove(this);
			this.commands.onWritable();
			processRequests();
		}
		else if (this.blockedWriteTimer == null) {
			this.stalledClients.add(this);
			this.blockedWriteTimer = scheduleDisconnect(this.limits.stallTimeout(), STALLED);
		}
	}

	@Override
	public void channelInactive(ChannelHandlerContext handler) {
		this.closing = true;
		this.authenticationTimer = cancelTimer(this.authenticationTimer);
		this.requestTimer = cancelTimer(this.requestTimer);
		this.blockedWriteTimer = cancelTimer(this.blockedWriteTimer);
		this.stalledClients.remove(this);
		this.commands.close();
		logger.debug("RPC client {} has disconnected", Addresses.format(this.channel.remoteAddress()));
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext handler, Throwable cause) {
		logger.debug("RPC connection from {} failed", Addresses.format(this.channel.remoteAddress()), cause);
		this.channel.close();
	}

	/** Closes the connection after malformed input, as the rest cannot be parsed. */
	private void closeAfterInvalidRequest(Exception cause) {
		if (!(cause instanceof WireException)) {
			this.problemLogger.log(this.channel.remoteAddress(), "has caused an unexpected exception",
					cause.toString());
			logger.debug("Unexpected exception while handling an RPC request", cause);
		}
		disconnect("has sent an invalid request and is disconnected", String.valueOf(cause.getMessage()));
	}

	private Future<?> scheduleDisconnect(Duration delay, String problem) {
		return this.channel.eventLoop().schedule(() -> disconnect(problem, ""), delay.toNanos(), TimeUnit.NANOSECONDS);
	}

	private void disconnect(String problem, String details) {
		this.closing = true;
		if (this.authenticator.isAccessGranted()) {
			this.problemLogger.log(this.channel.remoteAddress(), problem, details);
		}
		else {
			logger.debug("RPC client {} {}", Addresses.format(this.channel.remoteAddress()), problem);
		}
		this.channel.close();
	}

	private static @Nullable Future<?> cancelTimer(@Nullable Future<?> timer) {
		if (timer != null) {
			timer.cancel(false);
		}
		return null;
	}

	private record Request(RpcCommand command, long seq) {
	}

}
