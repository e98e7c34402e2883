package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.Addresses;
import io.membership.PacketProtocol;
import io.membership.internal.runtime.HostNetwork;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.runtime.stream.ByteBudget;
import io.membership.internal.runtime.stream.Connection;
import io.membership.internal.runtime.stream.Permit;
import io.membership.internal.runtime.stream.StreamEngine;
import io.membership.internal.spi.NodeRuntime;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;

/**
 * UDP and TCP on one port, or TCP alone, on one Netty event loop. All methods and
 * callbacks run on the loop unless stated otherwise.
 */
final class NettyTransport implements Transport {

	private final EventLoop loop;

	private final StreamTls tls;

	private final Connector connector;

	private final StreamContext streamContext;

	private final LoopRuntime runtime;

	private final PacketReceiver receiver;

	private final Set<Channel> inboundChannels = new HashSet<>();

	private final StreamEngine streams;

	private final InetSocketAddress address;

	private final StreamAcceptor acceptor;

	private final List<Channel> sockets;

	private final PacketOutput packetOutput;

	private final AtomicBoolean closing = new AtomicBoolean();

	private final CompletableFuture<Void> closeFuture = new CompletableFuture<>();

	/**
	 * Binds the sockets. Called on any thread but the loop.
	 * @throws IOException if one of them cannot be bound
	 */
	NettyTransport(EventLoop loop, Sockets sockets, TransportOptions options, Executor blocking) throws IOException {
		this.loop = loop;
		ErrorBoundary boundary = new ErrorBoundary();
		this.runtime = new LoopRuntime(loop, blocking, boundary);
		this.streamContext = new StreamContext(options, this.runtime, boundary,
				new ByteBudget(options.inboundByteBudget()));
		this.tls = new StreamTls(this.streamContext);
		this.connector = new Connector(loop, sockets::clientChannelFactory, this.tls,
				options.packetProtocol() == PacketProtocol.TCP);
		this.receiver = new PacketReceiver(boundary, this.runtime.blockingExecutor());
		this.streams = new StreamEngine(options, this.runtime, boundary, this.streamContext.budget(), this::connect,
				this.streamContext::isOverloaded);
		this.acceptor = new StreamAcceptor(this.streams, this.runtime.timers());
		ChannelHandler accepted = new ChannelInitializer<>() {
			@Override
			protected void initChannel(Channel stream) {
				initInboundChannel(stream);
			}
		};
		PortBinder.BoundSockets bound = new PortBinder(loop, sockets, options).bind(this.receiver, this.acceptor,
				accepted);
		this.address = bound.address();
		Channel udp = bound.udp();
		if (udp != null) {
			this.sockets = List.of(udp, bound.tcp());
			this.packetOutput = new PacketSender(udp, this.runtime, this.address);
		}
		else {
			this.sockets = List.of(bound.tcp());
			this.packetOutput = new PacketConnections(this.connector, this.streamContext, this.address);
		}
		boundary.failure().thenRun(this.runtime::close).thenRun(this::close);
		this.sockets.forEach((socket) -> socket.closeFuture().addListener((future) -> onSocketClosed()));
	}

	@Override
	public NodeRuntime runtime() {
		return this.runtime;
	}

	@Override
	public InetSocketAddress boundAddress() {
		return this.address;
	}

	@Override
	public HostNetwork hostNetwork() {
		return new SystemNetwork();
	}

	@Override
	public void start(TransportHandler handler) {
		this.streams.start(handler);
		this.runtime.execute(() -> {
			this.streamContext.boundary().setHandler(handler);
			this.receiver.setHandler(handler);
			this.sockets.forEach((socket) -> socket.config().setAutoRead(true));
		});
	}

	private void initInboundChannel(Channel stream) {
		this.inboundChannels.add(stream);
		stream.closeFuture().addListener((future) -> this.inboundChannels.remove(stream));
		Permit permit = this.acceptor.permitOf(stream);
		this.tls.secureInbound(stream);
		if (this.streamContext.options().packetProtocol() == PacketProtocol.TCP) {
			PacketFrameDecoder decoder = new PacketFrameDecoder();
			stream.pipeline()
				.addLast(decoder, new FramedConnection(stream, decoder, this.streamContext, this.streams, permit));
		}
		else {
			if (this.streamContext.options().tls() == null) {
				stream.config().setRecvByteBufAllocator(new StreamBufferAllocator());
			}
			InetSocketAddress from = AddressFamilies.normalize((InetSocketAddress) stream.remoteAddress());
			NettyConnection connection = new NettyConnection(from);
			this.streams.accept(connection, from, permit);
			stream.pipeline().addLast(connection);
		}
	}

	@Override
	public void sendPacket(InetSocketAddress to, byte[] packet, @Nullable FailureCallback onFailure) {
		if (!this.runtime.isClosed()) {
			this.packetOutput.send(to, packet, onFailure);
		}
	}

	@Override
	public void reconnectIfStalled(InetSocketAddress peer) {
		this.packetOutput.reconnectIfStalled(peer);
	}

	@Override
	public void sendFrame(InetSocketAddress to, byte[] frame, Duration timeout, ExchangeCallback callback) {
		this.streams.sendFrame(to, frame, timeout, callback);
	}

	@Override
	public void exchange(InetSocketAddress to, byte[] request, Duration timeout, ExchangeCallback callback) {
		this.streams.exchange(to, request, timeout, callback);
	}

	@Override
	public void sendOnLink(String member, InetSocketAddress to, LinkTransfer transfer) {
		this.streams.sendOnLink(member, to, transfer);
	}

	private Connection connect(InetSocketAddress to, Connection.Listener listener) {
		InetSocketAddress peer = AddressFamilies.normalize(to);
		NettyConnection connection = new NettyConnection(peer);
		connection.setListener(listener);
		connection.connect(this.connector, () -> this.packetOutput.onPeerUnreachable(peer));
		return connection;
	}

	@Override
	public CompletionStage<Void> close() {
		if (this.closing.compareAndSet(false, true)) {

			try {
				this.loop.execute(this::closeSockets);
			}
			catch (RejectedExecutionException ex) {
				// The event loop has terminated, which has closed all of its sockets.
				this.runtime.close();
				this.closeFuture.complete(null);
			}
		}
		return this.closeFuture.minimalCompletionStage();
	}

	/** Returns the sockets for packets and for streams. */
	List<Channel> boundSockets() {
		return this.sockets;
	}

	/** Runs an action once everything is closed. */
	void whenClosed(Runnable action) {
		this.closeFuture.thenRun(action);
	}

	/** Fails the member if it runs on a loop that an error is about to end. */
	void onLoopFailure(EventLoop failed, Throwable cause) {
		if (this.loop.equals(failed)) {
			this.streamContext.boundary().failMember(cause);
			// Closing normally completes in a timer, but a failed loop runs only tasks.
			// Without this listener, callers of close() would wait forever.
			failed.terminationFuture().addListener((terminated) -> this.closeFuture.complete(null));
		}
	}

	private void onSocketClosed() {
		if (!this.closing.get()) {
			this.streamContext.boundary()
				.failMember(
						new IOException("A socket at " + Addresses.format(this.address) + " was closed by an error"));
		}
	}

	private void closeSockets() {
		this.runtime.close();
		this.receiver.setHandler(null);
		this.streamContext.boundary().setHandler(null);
		this.runtime.timers().close();
		this.streams.close();
		this.packetOutput.close();
		List<CompletableFuture<Void>> closing = new ArrayList<>();
		List.copyOf(this.inboundChannels).forEach((stream) -> closing.add(closeChannel(stream)));
		this.sockets.forEach((socket) -> closing.add(closeChannel(socket)));
		CompletableFuture.allOf(closing.toArray(CompletableFuture<?>[]::new)).thenRun(this::completeCloseAfterSelect);
	}

	/**
	 * Completes the close in the next iteration of the loop, because the JDK releases a
	 * closed channel's port only on the next select.
	 */
	private void completeCloseAfterSelect() {
		try {
			this.loop.schedule(() -> this.closeFuture.complete(null), 0, TimeUnit.NANOSECONDS);
		}
		catch (RejectedExecutionException ex) {
			this.closeFuture.complete(null);
		}
	}

	private static CompletableFuture<Void> closeChannel(Channel channel) {
		CompletableFuture<Void> closed = new CompletableFuture<>();
		NettyConnection.closeOnShutdown(channel).addListener((future) -> closed.complete(null));
		return closed;
	}

}
