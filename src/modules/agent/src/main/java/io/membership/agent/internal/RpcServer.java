package io.membership.agent.internal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.membership.Addresses;
import io.membership.cluster.Cluster;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serf's RPC server: the {@code serf} command-line tool and Serf's client libraries drive
 * this application as they do a Serf agent. Implements version 1 of Serf's IPC protocol:
 * msgpack values over TCP, without encryption.
 * <p>
 * Uses one daemon thread and never blocks it. The server disconnects a client that sends
 * malformed, oversized or stalled requests; a client that reads too slowly loses records
 * of its streams, and one that stops reading is disconnected after a timeout, or earlier
 * if {@link StalledClients} need too much memory. The cluster and other clients are not
 * affected. Thread-safe.
 */
public final class RpcServer implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(RpcServer.class);

	private static final int READ_BUFFER_BYTES = 8192;

	private static final int WRITE_LOW_WATER_MARK_BYTES = 32 * 1024;

	private static final int WRITE_HIGH_WATER_MARK_BYTES = 128 * 1024;

	private static final int ACCEPT_BACKLOG = 128;

	private static final long CLOSE_TIMEOUT_SECONDS = 5;

	private final RpcContext context;

	private final MultiThreadIoEventLoopGroup eventLoopGroup;

	/** The listening socket and the connections of the clients. */
	private final ChannelGroup channels;

	private final InetSocketAddress address;

	private final AtomicBoolean closed = new AtomicBoolean();

	/** Event loop only. */
	private final RpcConnectionLimiter connectionLimiter;

	private RpcServer(RpcContext context) throws IOException {
		this.context = context;
		this.connectionLimiter = new RpcConnectionLimiter(context.config().limits(), context.problemLogger());
		this.eventLoopGroup = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("membership-rpc", true),
				NioIoHandler.newFactory());
		this.channels = new DefaultChannelGroup(this.eventLoopGroup.next(), true);
		try {
			this.address = (InetSocketAddress) bind().localAddress();
		}
		catch (IOException | RuntimeException ex) {
			this.eventLoopGroup.shutdownGracefully(0, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
			throw ex;
		}
	}

	/**
	 * Starts listening.
	 * @param config the settings
	 * @param cluster the started member to drive; the server does not close it
	 * @param log the source of {@code serf monitor}
	 * @param application callbacks into the application
	 * @return the server
	 * @throws IOException if the address or port cannot be bound
	 */
	public static RpcServer start(RpcServerConfig config, Cluster cluster, AgentLog log, RpcApplication application)
			throws IOException {
		return start(config, new ClusterTarget(cluster), log, application);
	}

	static RpcServer start(RpcServerConfig config, RpcTarget target, AgentLog log, RpcApplication application)
			throws IOException {
		RpcServer server = new RpcServer(new RpcContext(target, log, application, config));
		logger.info("RPC server is listening on {}", Addresses.format(server.address));
		return server;
	}

	/** Returns the bound address, with the actual port. */
	public InetSocketAddress address() {
		return this.address;
	}

	private Channel bind() throws IOException {
		ChannelFuture bound = new ServerBootstrap().group(this.eventLoopGroup)
			.channel(NioServerSocketChannel.class)
			.option(ChannelOption.SO_REUSEADDR, true)
			.option(ChannelOption.SO_BACKLOG, ACCEPT_BACKLOG)
			.childOption(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(READ_BUFFER_BYTES))
			.childOption(ChannelOption.WRITE_BUFFER_WATER_MARK,
					new WriteBufferWaterMark(WRITE_LOW_WATER_MARK_BYTES, WRITE_HIGH_WATER_MARK_BYTES))
			.childHandler(new ChannelInitializer<>() {
				@Override
				protected void initChannel(Channel channel) {
					acceptConnection(channel);
				}
			})
			.bind(this.context.config().address())
			.awaitUninterruptibly();
		if (!bound.isSuccess()) {
			throw new IOException("The RPC server cannot listen on " + Addresses.format(this.context.config().address())
					+ ": " + bound.cause().getMessage(), bound.cause());
		}
		this.channels.add(bound.channel());
		return bound.channel();
	}

	/**
	 * Admits or refuses a client. Runs on the event loop, which all connections share.
	 */
	private void acceptConnection(Channel channel) {
		try {
			channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
		}
		catch (ChannelException ex) {
			// On macOS, setting an option fails if the client has already reset the
			// connection. The first read reports the reset.
		}
		RpcSession session = new RpcSession(this.context, channel);
		if (this.connectionLimiter.tryAdmit(channel, session)) {
			channel.pipeline().addLast(session);
			this.channels.add(channel);
		}
		else {
			channel.close();
		}
	}

	/**
	 * Disconnects all clients and frees the port. Waits a few seconds at most, and not at
	 * all when called from a client's request.
	 */
	@Override
	public void close() {
		if (this.closed.compareAndSet(false, true)) {
			// Close the channels first. An event loop that is shut down while it runs a
			// task can terminate without closing them.
			this.channels.close()
				.addListener(
						(done) -> this.eventLoopGroup.shutdownGracefully(0, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS));
		}
		for (EventExecutor executor : this.eventLoopGroup) {
			if (executor.inEventLoop()) {
				return;
			}
		}
		this.eventLoopGroup.terminationFuture().awaitUninterruptibly(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
	}

}
