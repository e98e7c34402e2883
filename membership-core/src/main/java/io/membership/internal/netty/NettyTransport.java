package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.Addresses;
import io.membership.PacketProtocol;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.HostNetwork;
import io.membership.internal.runtime.NodeRuntime;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.TransportOptions;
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

	private final StreamContext streams;

	private final LoopRuntime runtime;

	private final PacketReceiver receiver;

	private final Set<Channel> inbound = new HashSet<>();

	private final Set<OutboundStream> outbound = new HashSet<>();

	private final InetSocketAddress address;

	private final StreamAcceptor acceptor;

	private final List<Channel> sockets;

	private final PacketOutput packets;

	private final AtomicBoolean started = new AtomicBoolean();

	private final AtomicBoolean closing = new AtomicBoolean();

	private final CompletableFuture<Void> closed = new CompletableFuture<>();

	private volatile @Nullable TransportHandler handler;

	/**
	 * Binds the sockets. Called on any thread but the loop.
	 * @throws IOException if one of them cannot be bound
	 */
	NettyTransport(EventLoop loop, Sockets sockets, TransportOptions options, Executor blocking) throws IOException {
		this.loop = loop;
		Boundary boundary = new Boundary();
		this.runtime = new LoopRuntime(loop, blocking, boundary);
		this.streams = new StreamContext(options, this.runtime, boundary, new ByteBudget(options.inboundByteBudget()));
		this.tls = new StreamTls(this.streams);
		this.connector = new Connector(loop, sockets::client, this.tls, options.packets() == PacketProtocol.TCP);
		this.receiver = new PacketReceiver(boundary, this.runtime.blocking());
		StreamLimits limits = new StreamLimits(options.maxInboundStreams(), options.maxInboundStreamsPerAddress());
		this.acceptor = new StreamAcceptor(limits, boundary, this.runtime.timers());
		ChannelHandler accepted = new ChannelInitializer<>() {
			@Override
			protected void initChannel(Channel stream) {
				accept(stream);
			}
		};
		PortBinder.Bound bound = new PortBinder(loop, sockets, options).bind(this.receiver, this.acceptor, accepted);
		this.address = bound.address();
		Channel udp = bound.udp();
		if (udp != null) {
			this.sockets = List.of(udp, bound.tcp());
			this.packets = new PacketSender(udp, this.runtime, this.address);
		}
		else {
			this.sockets = List.of(bound.tcp());
			this.packets = new PacketConnections(this.connector, this.streams, this.address);
		}
		boundary.failure().thenRun(this::close);
		this.sockets.forEach((socket) -> socket.closeFuture().addListener((future) -> socketClosed()));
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
		if (!this.started.compareAndSet(false, true)) {
			throw new IllegalStateException("the transport has been started already");
		}
		this.handler = handler;
		this.runtime.execute(() -> {
			this.streams.boundary().handler(handler);
			this.receiver.handler(handler);
			this.sockets.forEach((socket) -> socket.config().setAutoRead(true));
		});
	}

	private void accept(Channel stream) {
		this.inbound.add(stream);
		stream.closeFuture().addListener((future) -> this.inbound.remove(stream));
		TransportHandler receiver = Objects.requireNonNull(this.handler, "the transport has not been started");
		this.tls.accept(stream);
		if (this.streams.options().packets() == PacketProtocol.TCP) {
			PacketFrameDecoder decoder = new PacketFrameDecoder();
			stream.pipeline()
				.addLast(decoder, new FramedConnection(stream, decoder, this.streams, receiver, this.acceptor));
		}
		else {
			stream.pipeline().addLast(new InboundStream(stream, this.streams, receiver, this.acceptor));
		}
	}

	@Override
	public void sendPacket(InetSocketAddress to, byte[] packet, @Nullable FailureCallback onFailure) {
		if (!this.runtime.isClosed()) {
			this.packets.send(to, packet, onFailure);
		}
	}

	@Override
	public void reconnect(InetSocketAddress peer) {
		this.packets.reconnect(peer);
	}

	@Override
	public void sendFrame(InetSocketAddress to, byte[] frame, Duration timeout, ExchangeCallback callback) {
		open(to, frame, timeout, null, callback);
	}

	@Override
	public void exchange(InetSocketAddress to, byte[] request, Duration timeout, ExchangeCallback callback) {
		if (this.handler == null) {
			throw new IllegalStateException("the transport has not been started");
		}
		open(to, request, timeout, this.handler.replyScanner(), callback);
	}

	private void open(InetSocketAddress to, byte[] request, Duration timeout, @Nullable FrameScanner replyScanner,
			ExchangeCallback callback) {
		if (this.runtime.isClosed()) {
			return;
		}
		OutboundStream stream = new OutboundStream(this.streams, to, request, timeout, replyScanner, callback,
				this::ended);
		this.outbound.add(stream);
		this.runtime.execute(() -> stream.connect(this.connector));
	}

	private void ended(OutboundStream stream) {
		this.outbound.remove(stream);
		if (stream.isUnanswered()) {
			this.packets.unreachable(stream.to());
		}
	}

	@Override
	public CompletionStage<Void> close() {
		if (this.closing.compareAndSet(false, true)) {
			this.runtime.drop();
			try {
				this.loop.execute(this::closeSockets);
			}
			catch (RejectedExecutionException ex) {
				// The loop has ended, which closed every socket of it.
				this.closed.complete(null);
			}
		}
		return this.closed.minimalCompletionStage();
	}

	/** Returns the sockets for packets and for streams. */
	List<Channel> boundSockets() {
		return this.sockets;
	}

	/** Runs an action on the loop once everything is closed. */
	void whenClosed(Runnable action) {
		this.closed.thenRun(action);
	}

	/** Fails the member if it runs on a loop that an error is about to end. */
	void loopFailed(EventLoop failed, Throwable cause) {
		if (this.loop.equals(failed)) {
			this.streams.boundary().fail(cause);
			// a dying loop still runs tasks, but no timers
			failed.terminationFuture().addListener((terminated) -> this.closed.complete(null));
		}
	}

	private void socketClosed() {
		if (!this.closing.get()) {
			this.streams.boundary()
				.fail(new IOException("A socket at " + Addresses.format(this.address) + " was closed by an error"));
		}
	}

	private void closeSockets() {
		this.receiver.handler(null);
		this.streams.boundary().handler(null);
		this.runtime.timers().close();
		List.copyOf(this.outbound).forEach(OutboundStream::abort);
		this.packets.close();
		List<CompletableFuture<Void>> closing = new ArrayList<>();
		List.copyOf(this.inbound).forEach((stream) -> closing.add(close(stream)));
		this.sockets.forEach((socket) -> closing.add(close(socket)));
		CompletableFuture.allOf(closing.toArray(CompletableFuture<?>[]::new)).thenRun(this::completeAfterSelect);
	}

	/** The JDK releases a closed channel's port on the next select. */
	private void completeAfterSelect() {
		try {
			this.loop.schedule(() -> this.closed.complete(null), 0, TimeUnit.NANOSECONDS);
		}
		catch (RejectedExecutionException ex) {
			this.closed.complete(null);
		}
	}

	private static CompletableFuture<Void> close(Channel channel) {
		CompletableFuture<Void> closed = new CompletableFuture<>();
		InboundStream.abandon(channel).addListener((future) -> closed.complete(null));
		return closed;
	}

}
