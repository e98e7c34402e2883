package io.membership.internal.netty;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

import io.membership.internal.runtime.stream.Connection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Connection} on a channel. It writes in small chunks, as fast as the peer
 * accepts them: a frame can be 20 MiB and native sockets need direct memory, so writing
 * whole frames would let a few slow peers exhaust it.
 */
final class NettyConnection extends ChannelInboundHandlerAdapter implements Connection {

	private static final int CHUNK_BYTES = 64 * 1024;

	private final Deque<Write> writes = new ArrayDeque<>(2);

	private final InetSocketAddress peer;

	private @Nullable Channel channel;

	/** Cleared when this end is closed. */
	private @Nullable Listener listener;

	/** Runs if this end gives up before the peer's host has answered. */
	private @Nullable Runnable unreachableAction;

	private boolean endsWithProcess;

	NettyConnection(InetSocketAddress peer) {
		this.peer = peer;
	}

	/** Starts to connect. */
	void connect(Connector connector, Runnable unreachableAction) {
		ChannelFuture connected = connector.connect(this.peer, this);
		this.channel = connected.channel();
		this.unreachableAction = unreachableAction;
		if (connected.isDone()) {
			connector.loop().execute(() -> onConnectResult(connected));
		}
		else {
			connected.addListener((result) -> onConnectResult(connected));
		}
	}

	private void onConnectResult(ChannelFuture connected) {
		this.unreachableAction = null;
		if (this.listener == null) {
			Connector.close(connected.channel());
		}
		else if (connected.isSuccess()) {
			this.listener.onConnected();
		}
		else {
			this.listener
				.onClosed(TlsRefusals.withSender(channel(), Failures.connectFailed(this.peer, connected.cause())));
		}
	}

	@Override
	public void handlerAdded(ChannelHandlerContext context) {
		this.channel = context.channel();
	}

	@Override
	public void channelActive(ChannelHandlerContext context) {
		if (this.listener != null) {
			this.listener.onAccepted();
		}
	}

	@Override
	public void setListener(Listener listener) {
		this.listener = listener;
	}

	@Override
	public void write(byte[] bytes, Runnable written) {
		this.writes.add(new Write(Unpooled.wrappedBuffer(bytes), written));
		writeChunks();
	}

	private void writeChunks() {
		while (!this.writes.isEmpty() && channel().isWritable()) {
			ByteBuf rest = this.writes.element().rest();
			ByteBuf chunk = rest.readRetainedSlice(Math.min(CHUNK_BYTES, rest.readableBytes()));
			Runnable written = rest.isReadable() ? null : this.writes.remove().written();
			channel().write(chunk).addListener((result) -> {
				if (!result.isSuccess()) {
					onBroken(result.cause());
				}
				else if (written != null && this.listener != null) {
					written.run();
				}
			});
		}
	}

	@Override
	public void flush() {
		channel().flush();
	}

	@Override
	public boolean isWritable() {
		return this.writes.isEmpty() && channel().isWritable();
	}

	@Override
	public void shutdownOutput() {
		StreamTls.shutdownOutput(channel());
	}

	@Override
	public void setResetOnExit(boolean reset) {
		this.endsWithProcess = true;
		Connector.setLinger(channel(), reset ? 0 : -1);
	}

	@Override
	public void close() {
		if (tryEnd()) {
			if (this.endsWithProcess) {
				// The peer takes a reset as a sign of process exit.
				Connector.setLinger(channel(), -1);
			}
			Connector.close(channel());
		}
	}

	@Override
	public void reset() {
		if (tryEnd() && channel().isOpen()) {
			Connector.setLinger(channel(), 0);
			closeWithoutTls(channel());
		}
	}

	private boolean tryEnd() {
		if (this.listener == null) {
			return false;
		}
		this.listener = null;
		this.writes.clear();
		if (this.unreachableAction != null && channel().isOpen() && !channel().isActive()) {
			this.unreachableAction.run();
		}
		return true;
	}

	/**
	 * Closes an inbound connection when the transport is closed. A stream that was kept
	 * open must end as if the process had exited.
	 */
	static ChannelFuture closeOnShutdown(Channel channel) {
		NettyConnection connection = channel.pipeline().get(NettyConnection.class);
		return (connection != null && connection.endsWithProcess) ? closeWithoutTls(channel) : channel.close();
	}

	/** Bypasses the TLS handler, which would send {@code close_notify}. */
	private static ChannelFuture closeWithoutTls(Channel channel) {
		return channel.pipeline().firstContext().close();
	}

	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		ByteBuf data = (ByteBuf) message;
		try {
			if (this.listener != null && data.isReadable()) {
				this.listener.onData(data.nioBuffer());
			}
		}
		finally {
			data.release();
		}
	}

	@Override
	public void channelWritabilityChanged(ChannelHandlerContext context) {
		if (context.channel().isWritable()) {
			writeChunks();
			flush();
			if (this.listener != null && isWritable()) {
				this.listener.onWritable();
			}
		}
	}

	@Override
	public void userEventTriggered(ChannelHandlerContext context, Object event) {
		if (event == ChannelInputShutdownEvent.INSTANCE && this.listener != null) {
			this.listener.onEndOfInput();
		}
	}

	@Override
	public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
		onBroken(cause);
	}

	@Override
	public void channelInactive(ChannelHandlerContext context) {
		if (this.listener != null) {
			this.listener.onClosed(null);
		}
	}

	private void onBroken(Throwable cause) {
		if (this.listener != null) {
			this.listener.onClosed(TlsRefusals.withSender(channel(), Failures.connectionBroken(this.peer, cause)));
		}
	}

	private Channel channel() {
		return Objects.requireNonNull(this.channel);
	}

	private record Write(ByteBuf rest, Runnable written) {
	}

}
