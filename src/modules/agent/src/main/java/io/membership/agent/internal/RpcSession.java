package io.membership.agent.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

import io.membership.Addresses;
import io.membership.internal.wire.WireException;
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
final class RpcSession extends ChannelInboundHandlerAdapter {

	private static final Logger logger = LoggerFactory.getLogger(RpcSession.class);

	private final RpcServerConfig.Limits limits;

	private final ClientProblems problems;

	private final AuthThrottle throttle;

	private final Channel channel;

	private final IpcFramer framer = new IpcFramer();

	private final RpcGate gate;

	private final RpcCommands commands;

	private @Nullable Request waiting;

	private boolean busy;

	private boolean ended;

	private @Nullable Future<?> authenticationTimer;

	private @Nullable Future<?> requestTimer;

	private @Nullable Future<?> stallTimer;

	RpcSession(RpcContext context, Channel channel) {
		this.limits = context.config().limits();
		this.problems = context.problems();
		this.throttle = context.throttle();
		this.channel = channel;
		this.gate = new RpcGate(context.config(), context.wrongKeys(), channel.remoteAddress());
		this.commands = new RpcCommands(context, channel);
	}

	@Override
	public void channelActive(ChannelHandlerContext handler) {
		logger.debug("RPC client {} has connected", Addresses.format(this.channel.remoteAddress()));
		this.authenticationTimer = after(this.limits.authenticationTimeout(),
				"has not authenticated in time and is disconnected");
	}

	@Override
	public void channelRead(ChannelHandlerContext handler, Object message) {
		try {
			if (!this.ended) {
				ByteBuf bytes = (ByteBuf) message;
				int length = bytes.readableBytes();
				bytes.readBytes(this.framer.room(length), this.framer.position(), length);
				this.framer.added(length);
			}
		}
		finally {
			ReferenceCountUtil.release(message);
		}
		process();
	}

	/** Handles complete requests until one must wait. */
	private void process() {
		try {
			while (!this.ended && !this.busy && this.channel.isWritable()) {
				byte[] value = this.framer.next(
						this.gate.isPassed() ? this.limits.requestBytes() : this.limits.unauthenticatedRequestBytes());
				if (value == null) {
					break;
				}
				take(IpcFields.read(value));
			}
		}
		catch (IOException | RuntimeException ex) {
			refuse(ex);
		}
		this.channel.config().setAutoRead(!this.busy && this.channel.isWritable());
		watchRequest();
	}

	private void take(IpcFields value) throws IOException {
		this.requestTimer = cancel(this.requestTimer);
		Request request = this.waiting;
		if (request != null) {
			this.waiting = null;
			run(request.command(), request.seq(), value);
			return;
		}
		long seq = value.unsigned("Seq");
		RpcCommand command = RpcCommand.of(value.text("Command"));
		if (!this.gate.isHandshaken() && command != RpcCommand.HANDSHAKE) {
			write(seq, RpcReply.fatal("Handshake required"));
		}
		else if (command == null) {
			// An unknown command leaves open whether a body follows.
			write(seq, RpcReply.fatal(this.gate.isAuthenticated() ? "Unsupported command" : "Authentication required"));
		}
		else if (command.hasBody()) {
			this.waiting = new Request(command, seq);
		}
		else {
			run(command, seq, IpcFields.none());
		}
	}

	private void run(RpcCommand command, long seq, IpcFields body) throws IOException {
		if (command == RpcCommand.HANDSHAKE) {
			write(seq, this.gate.handshake(body));
			welcome();
		}
		else if (command == RpcCommand.AUTH) {
			authenticate(seq, body);
		}
		else if (!this.gate.isAuthenticated()) {
			write(seq, RpcReply.error("Authentication required"));
		}
		else {
			if (command.isChange()) {
				logger.info("RPC client {} runs {}", Addresses.format(this.channel.remoteAddress()), command);
			}
			answer(seq, execute(command, seq, body));
		}
	}

	private CompletionStage<RpcReply> execute(RpcCommand command, long seq, IpcFields body) throws IOException {
		try {
			return this.commands.execute(command, seq, body);
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			// The cluster rejects it immediately (too large, or no longer running). Close
			// the connection if the client expects a body, or it would wait forever.
			String message = RpcReply.message(ex);
			return (command.isReadOnly() ? RpcReply.fatal(message) : RpcReply.error(message)).now();
		}
	}

	private void authenticate(long seq, IpcFields body) throws IOException {
		String key = body.text("AuthKey");
		if (this.throttle.isFree(this.channel.remoteAddress())) {
			compare(seq, key);
			return;
		}
		this.busy = true;
		this.throttle.await(this.channel, () -> {
			this.busy = false;
			compare(seq, key);
			process();
		});
	}

	/**
	 * Delays the reply to a wrong key. The session handles nothing else meanwhile, which
	 * slows down guessing.
	 */
	private void compare(long seq, String key) {
		RpcReply reply = this.gate.authenticate(key);
		if (reply.error().isEmpty()) {
			write(seq, reply);
			welcome();
			return;
		}
		this.problems.log(this.channel.remoteAddress(), "presented a wrong authentication key");
		this.busy = true;
		this.channel.eventLoop()
			.schedule(() -> finish(seq, reply), this.limits.failureDelay().toNanos(), TimeUnit.NANOSECONDS);
	}

	/** Removes the authentication deadline once the client is authenticated. */
	private void welcome() {
		if (this.gate.isPassed()) {
			this.authenticationTimer = cancel(this.authenticationTimer);
		}
	}

	boolean isGuessing() {
		return !this.gate.isPassed() && this.gate.hasFailed();
	}

	/** Returns whether the client has not presented a key yet. */
	boolean isIdleUnauthenticated() {
		return !this.gate.isPassed() && !this.busy;
	}

	private void answer(long seq, CompletionStage<RpcReply> stage) {
		CompletableFuture<RpcReply> work = stage.toCompletableFuture();
		if (work.isDone() && !work.isCompletedExceptionally()) {
			write(seq, work.join());
			return;
		}
		this.busy = true;
		work.whenComplete((reply, failure) -> {
			RpcReply done = (failure != null) ? RpcReply.error(RpcReply.message(failure)) : reply;
			try {
				this.channel.eventLoop().execute(() -> finish(seq, done));
			}
			catch (RejectedExecutionException ex) {
				// The server has been closed, and this connection with it.
				runSent(done);
			}
		});
	}

	private void finish(long seq, RpcReply reply) {
		this.busy = false;
		write(seq, reply);
		process();
	}

	private void write(long seq, RpcReply reply) {
		byte[] header = IpcWriter.header(seq, reply.error()).toBytes();
		byte[] body = reply.body();
		ByteBuf bytes = (body != null) ? Unpooled.wrappedBuffer(header, body) : Unpooled.wrappedBuffer(header);
		this.ended |= reply.close();
		ChannelFuture written = this.channel.writeAndFlush(bytes);
		written.addListener((done) -> runSent(reply));
		if (reply.close()) {
			written.addListener(ChannelFutureListener.CLOSE);
		}
	}

	private static void runSent(RpcReply reply) {
		Runnable sent = reply.sent();
		if (sent != null) {
			sent.run();
		}
	}

	/** Limits the time for an incomplete request. */
	private void watchRequest() {
		boolean incomplete = !this.ended && !this.busy && (this.waiting != null || this.framer.hasPartial());
		if (!incomplete) {
			this.requestTimer = cancel(this.requestTimer);
		}
		else if (this.requestTimer == null) {
			this.requestTimer = after(this.limits.requestTimeout(),
					"takes too long to send a request and is disconnected");
		}
	}

	@Override
	public void channelWritabilityChanged(ChannelHandlerContext handler) {
		if (this.channel.isWritable()) {
			this.stallTimer = cancel(this.stallTimer);
			this.commands.writable();
			process();
		}
		else if (this.stallTimer == null) {
			this.stallTimer = after(this.limits.stallTimeout(), "does not read its replies and is disconnected");
		}
	}

	@Override
	public void channelInactive(ChannelHandlerContext handler) {
		this.ended = true;
		this.authenticationTimer = cancel(this.authenticationTimer);
		this.requestTimer = cancel(this.requestTimer);
		this.stallTimer = cancel(this.stallTimer);
		this.commands.close();
		logger.debug("RPC client {} has disconnected", Addresses.format(this.channel.remoteAddress()));
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext handler, Throwable cause) {
		logger.debug("Connection from {} failed", Addresses.format(this.channel.remoteAddress()), cause);
		this.channel.close();
	}

	/** Closes the connection after malformed input, as the rest cannot be parsed. */
	private void refuse(Exception cause) {
		if (!(cause instanceof WireException)) {
			this.problems.log(this.channel.remoteAddress(), "has caused an unexpected exception", cause.toString());
			logger.debug("Unexpected exception while handling an RPC request", cause);
		}
		disconnect("has sent an invalid request and is disconnected", String.valueOf(cause.getMessage()));
	}

	private Future<?> after(Duration delay, String problem) {
		return this.channel.eventLoop().schedule(() -> disconnect(problem, ""), delay.toNanos(), TimeUnit.NANOSECONDS);
	}

	private void disconnect(String problem, String details) {
		this.ended = true;
		if (this.gate.isPassed()) {
			this.problems.log(this.channel.remoteAddress(), problem, details);
		}
		else {
			logger.debug("RPC client {} {}", Addresses.format(this.channel.remoteAddress()), problem);
		}
		this.channel.close();
	}

	private static @Nullable Future<?> cancel(@Nullable Future<?> timer) {
		if (timer != null) {
			timer.cancel(false);
		}
		return null;
	}

	private record Request(RpcCommand command, long seq) {
	}

}
