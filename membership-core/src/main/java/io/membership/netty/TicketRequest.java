package io.membership.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;

/** Obtains a {@link Ticket} from a peer over TLS. Confined to the event loop. */
final class TicketRequest extends SimpleChannelInboundHandler<ByteBuf> {

	/**
	 * The only byte of a request and the first of a ticket. No memberlist message starts
	 * with it.
	 */
	static final byte MARKER = (byte) 0xF7;

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private final InetSocketAddress peer;

	private final ByteBuffer reply = ByteBuffer.allocate(Ticket.BYTES);

	private final CompletableFuture<Ticket> result = new CompletableFuture<>();

	private boolean secure;

	TicketRequest(InetSocketAddress peer) {
		this.peer = peer;
	}

	/** Connects. The connection is closed when the result completes or is canceled. */
	CompletableFuture<Ticket> send(Connector connector, TimerQueue timers) {
		ChannelFuture connected = connector.connect(this.peer, this);
		Channel connection = connected.channel();
		TimerQueue.Timer deadline = timers.schedule(TIMEOUT.toNanos(),
				() -> fail(Failures.timeout(this.peer, TIMEOUT, "no TLS connection")));
		this.result.whenComplete((ticket, failure) -> {
			deadline.cancel();
			Connector.close(connection);
		});
		connected.addListener((outcome) -> {
			this.secure = outcome.isSuccess();
			if (this.secure) {
				connection.writeAndFlush(Unpooled.wrappedBuffer(new byte[] { MARKER }));
			}
			else {
				fail(Failures.connect(this.peer, outcome.cause()));
			}
		});
		return this.result;
	}

	@Override
	protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
		this.reply.put(bytes.nioBuffer(bytes.readerIndex(), Math.min(bytes.readableBytes(), this.reply.remaining())));
		if (!this.reply.hasRemaining() && !this.result.isDone()) {
			this.result.complete(new Ticket(this.reply.array(), TrustMonitor.trustOf(context.channel())));
		}
	}

	@Override
	public void userEventTriggered(ChannelHandlerContext context, Object event) {
		if (event == ChannelInputShutdownEvent.INSTANCE) {
			channelInactive(context);
		}
	}

	@Override
	public void channelInactive(ChannelHandlerContext context) {
		if (this.secure) {
			fail(Failures.ended(this.peer, "it admitted this member"));
		}
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		if (this.secure) {
			fail(Failures.broken(this.peer, cause));
		}
	}

	private void fail(IOException cause) {
		this.result.completeExceptionally(cause);
	}

}
