package io.membership.internal.netty;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import javax.crypto.Cipher;

import io.membership.Addresses;
import io.membership.ConfigException;
import io.membership.PacketProtocol;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.TransportFactory;
import io.membership.internal.spi.WorkerPool;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.GlobalEventExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Binds members to real sockets. All members of a factory share its event-loop threads
 * and its threads for blocking work: a member needs no separate thread, and stays on one
 * event loop. Uses the JDK's NIO, or native epoll on Linux if
 * {@code io.netty:netty-transport-native-epoll} is on the class path. All threads are
 * daemon threads named {@code membership-...}, and start with the first member or on
 * demand. Thread-safe.
 */
public final class NettyTransportFactory implements TransportFactory, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(NettyTransportFactory.class);

	private static final long CLOSE_TIMEOUT_SECONDS = 5;

	private static final long HALF_MILLISECOND_NANOS = 500_000;

	private static final TransportFactory SHARED = new SharedTransportFactory(NettyTransportFactory::new);

	private final Sockets sockets;

	private final MultiThreadIoEventLoopGroup loops;

	/**
	 * Runs blocking work on platform threads. Virtual threads could be starved by
	 * CPU-bound application code.
	 */
	private final WorkerPool workers = new WorkerPool("membership-blocking");

	private final Set<NettyTransport> transports = ConcurrentHashMap.newKeySet();

	/** Creates a factory with one event-loop thread, which is enough for many members. */
	public NettyTransportFactory() {
		this(1);
	}

	/**
	 * Creates a factory.
	 * @param eventLoopThreads the number of event loops that share the members
	 */
	public NettyTransportFactory(int eventLoopThreads) {
		this(eventLoopThreads, Sockets.bestAvailable());
	}

	NettyTransportFactory(int eventLoopThreads, Sockets sockets) {
		this.sockets = sockets;
		this.loops = new MultiThreadIoEventLoopGroup(eventLoopThreads,
				new DefaultThreadFactory("membership-loop", true), sockets.ioHandler()) {

			@Override
			protected IoEventLoop newChild(Executor thread, IoHandlerFactory handler, Object... none) {
				return new FailureReportingLoop(this, thread, handler);
			}

		};
	}

	/**
	 * Returns the shared factory, which is the right one for most applications. Its
	 * single event-loop thread starts with the first member and ends with the last.
	 */
	public static TransportFactory shared() {
		return SHARED;
	}

	/**
	 * Loads and initializes the parts of Netty that the first factory and its first
	 * transport need, which takes most of their time. An application can call this on
	 * another thread while it starts. Binds no port and starts no thread.
	 */
	public static void preloadClasses() {
		Sockets.bestAvailable().preloadClasses();
		try {
			for (Class<?> type : List.of(MultiThreadIoEventLoopGroup.class, GlobalEventExecutor.class,
					FailureReportingLoop.class, ServerBootstrap.class, Bootstrap.class, NettyTransport.class)) {
				MethodHandles.lookup().ensureInitialized(type);
			}
		}
		catch (IllegalAccessException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * {@inheritDoc}
	 * <p>
	 * Blocks until the sockets are bound, so it must not be called on an event loop of
	 * this factory.
	 * @throws java.net.BindException if the address or port cannot be bound
	 * @throws ConfigException if the options ask for TLS or for packets over TCP, and
	 * {@code io.netty:netty-handler} is not on the class path
	 */
	@Override
	public Transport bind(TransportOptions options) throws IOException {
		return bindTransport(options);
	}

	NettyTransport bindTransport(TransportOptions options) throws IOException {
		if (options.tls() != null) {
			requireNettyHandlerLibrary("transport.tls", "TLS needs");
			this.workers.execute(Buffers::createTlsPool);
		}
		if (options.packetProtocol() == PacketProtocol.TCP) {
			requireNettyHandlerLibrary("transport.packets", "packets over TCP need");
		}
		this.workers.reserveThreads();
		this.workers.execute(NettyTransportFactory::loadCryptoPolicy);
		NettyTransport transport = new NettyTransport(this.loops.next(), this.sockets, options, this.workers);
		this.transports.add(transport);
		transport.whenClosed(() -> this.transports.remove(transport));
		logger.debug("Transport is bound to {} ({})", Addresses.format(transport.boundAddress()), this.sockets);
		return transport;
	}

	/**
	 * Makes the JDK read its cryptography policy early. It otherwise reads the files at
	 * the first use of a cipher, and never tries again if the process has no free file
	 * descriptor at that moment.
	 */
	private static void loadCryptoPolicy() {
		try {
			Cipher.getMaxAllowedKeyLength("AES");
		}
		catch (GeneralSecurityException ex) {
			logger.debug("AES is not available", ex);
		}
	}

	private static void requireNettyHandlerLibrary(String setting, String needs) {
		try {
			logger.trace("Found {} on the class path", SslHandler.class);
		}
		catch (NoClassDefFoundError ex) {
			throw new ConfigException(setting, needs + " Netty's handlers, which are not on the class path.",
					"Add the dependency io.netty:netty-handler.");
		}
	}

	/**
	 * Closes all transports of this factory and ends its threads. Waits a few seconds at
	 * most until the ports are free, or not at all when called on an event loop. Does not
	 * interrupt blocking work that is still running.
	 */
	@Override
	public void close() {
		CompletableFuture<?>[] closed = this.transports.stream()
			.map((transport) -> transport.close().toCompletableFuture())
			.toArray(CompletableFuture<?>[]::new);
		CompletableFuture<Void> all = CompletableFuture.allOf(closed)
			.whenComplete((done, ex) -> this.loops.shutdownGracefully(0, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS));
		// Close the workers last, because a stopping member uses them to complete the
		// pending futures of its callers.
		this.loops.terminationFuture().addListener((terminated) -> this.workers.close());
		for (EventExecutor loop : this.loops) {
			if (loop.inEventLoop()) {
				return;
			}
		}
		if (!Futures.await(all, Duration.ofSeconds(CLOSE_TIMEOUT_SECONDS))) {
			logger.warn("Not all transports could be closed in time");
		}
		this.loops.terminationFuture().awaitUninterruptibly(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
	}

	boolean isTerminated() {
		return this.loops.isTerminated();
	}

	/** Netty's event loop, which fails its transports before an error ends it. */
	private final class FailureReportingLoop extends SingleThreadIoEventLoop {

		FailureReportingLoop(IoEventLoopGroup parent, Executor thread, IoHandlerFactory handler) {
			super(parent, thread, handler);
		}

		/**
		 * NIO rounds its timeout to the nearest millisecond, and polls in a busy loop if
		 * that is zero. Makes it round up.
		 */
		@Override
		protected long delayNanos(long currentTimeNanos) {
			long delay = super.delayNanos(currentTimeNanos);
			boolean rounded = NettyTransportFactory.this.sockets == Sockets.NIO;
			return (rounded && delay > 0 && delay < Long.MAX_VALUE / 2) ? delay + HALF_MILLISECOND_NANOS : delay;
		}

		@Override
		protected void run() {
			try {
				super.run();
			}
			catch (RuntimeException | Error ex) {
				NettyTransportFactory.this.transports.forEach((transport) -> transport.onLoopFailure(this, ex));
				throw ex;
			}
		}

	}

}
