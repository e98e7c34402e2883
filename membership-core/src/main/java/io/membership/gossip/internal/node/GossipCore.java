package io.membership.gossip.internal.node;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.membership.Addresses;
import io.membership.ConfigException;
import io.membership.MemberStatus;
import io.membership.Subscription;
import io.membership.gossip.ArrivalState;
import io.membership.gossip.Delegates;
import io.membership.gossip.Member;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MemberlistListener;
import io.membership.gossip.MetadataDelegate;
import io.membership.gossip.NetworkConfig;
import io.membership.gossip.internal.DefaultMember;
import io.membership.gossip.internal.Exposure;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.address.LocalAddress;
import io.membership.gossip.internal.config.DefaultMemberlistConfig;
import io.membership.gossip.internal.delegate.Notice;
import io.membership.gossip.internal.rules.VersionRules;
import io.membership.gossip.internal.sync.SeedResolver;
import io.membership.gossip.internal.table.MemberView;
import io.membership.internal.runtime.HostResolver;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.Futures;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.LoopCalls;
import io.membership.internal.spi.Mailbox;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.ProtocolExtension;
import io.membership.internal.spi.RunningListeners;
import io.membership.internal.spi.Subscribers;
import io.membership.internal.spi.TransportFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Starts and stops one member, any number of times. Each start creates new
 * {@link GossipParts}, which implement the protocol and inherit the state of the previous
 * run. Thread-safe.
 */
public final class GossipCore {

	private static final Logger logger = LoggerFactory.getLogger(GossipCore.class);

	/** One run of the member, from startup until shutdown completes. */
	private static final class Run {

		/** Completes when the start has succeeded. */
		private final CompletableFuture<GossipParts> parts = new CompletableFuture<>();

		private final AtomicBoolean closing = new AtomicBoolean();

		private final CompletableFuture<Void> closed = new CompletableFuture<>();

		/**
		 * Whether the parts and the local member exist. Until then, the member must not
		 * report that it is running: a meter registry that publishes during startup would
		 * read them and get an exception.
		 */
		private volatile boolean assembled;

	}

	private volatile MemberlistConfig config;

	private final Delegates delegates;

	private final @Nullable ProtocolLayer layer;

	private final TransportFactory transportFactory;

	private final HostResolver resolver;

	private final MemberView memberView = new MemberView();

	/** The current run; {@code null} while the member is stopped. */
	private final AtomicReference<@Nullable Run> currentRun = new AtomicReference<>();

	/**
	 * Passes application calls to the event loop and completes their futures off it.
	 */
	private final LoopCalls applicationCalls;

	/** Passes the layer's calls to the event loop and completes their futures there. */
	private final LoopCalls layerCalls;

	private final MemberlistMetrics metrics;

	private final RunningListeners runningListeners;

	private final Object extensionLock = new Object();

	/** Guarded by {@link #extensionLock}. */
	private @Nullable ProtocolExtension extension;

	/** Guarded by {@link #extensionLock}; {@code null} unless the member is running. */
	private @Nullable GossipParts runningParts;

	private final Subscribers<Notice> subscribers;

	final List<Runnable> startActions = new CopyOnWriteArrayList<>();

	private final List<Consumer<Throwable>> failureActions = new CopyOnWriteArrayList<>();

	private volatile @Nullable GossipParts parts;

	/** The hash of the application's name; 0 if it is unknown. */
	volatile int application;

	/**
	 * Creates a member that is not started.
	 * @param delegates the callbacks of the application or the layer
	 * @param layer the protocol above, if there is one
	 * @param transportFactory binds the sockets
	 * @param resolver resolves the host names of seeds
	 */
	public GossipCore(MemberlistConfig config, Delegates delegates, @Nullable ProtocolLayer layer,
			TransportFactory transportFactory, HostResolver resolver) {
		this.config = transportFactory.isSimulated()
				? config.withEncryption((encryption) -> encryption.withRequired(false)) : config;
		this.delegates = delegates;
		this.layer = layer;
		this.transportFactory = transportFactory;
		this.resolver = resolver;
		this.applicationCalls = new LoopCalls("Member '" + config.name() + "' is not running");
		this.layerCalls = new LoopCalls("Member '" + config.name() + "' is not running");
		MailboxMetrics listeners = (layer != null) ? layer.listenerMetrics() : new MailboxMetrics();
		this.metrics = new MemberlistMetrics(0, listeners);
		this.runningListeners = (layer != null) ? layer.runningListeners() : new RunningListeners();
		this.subscribers = new Subscribers<>(
				Mailbox.Limits.of(config.eventQueueCapacity(), createMemoryBudget(config, transportFactory)),
				new Notice.OverflowRule(), listeners, this.runningListeners, this::executeBlocking,
				() -> parts().context.now());
	}

	/**
	 * Binds the sockets and starts the protocol.
	 * @throws IOException if the address cannot be bound; the start can then be retried
	 * @throws ConfigException if the member needs a key for its addresses or seeds
	 * @throws IllegalStateException if the member is running or still shutting down, or
	 * if the protocol could not be started
	 */
	public void start() throws IOException {
		Exposure.check(this.config);
		Run started = new Run();
		if (!this.currentRun.compareAndSet(null, started)) {
			throw new IllegalStateException("Member '" + this.config.name()
					+ "' is running; shut it down first, and wait until the shutdown has ended");
		}
		DetachableTransport transport = null;
		try {
			if (this.layer != null) {
				this.layer.onStarting();
			}
			byte[] provided = (this.delegates.metadata() != null) ? fetchLocalMetadata() : null;
			transport = bindTransport();
			startOnTransport(started, transport, provided);
		}
		catch (IOException | RuntimeException | Error ex) {
			if (transport != null) {
				transport.close();
			}
			this.currentRun.set(null);
			started.closed.complete(null);
			throw ex;
		}
		transport.runtime().awaitQueuedTasks();
		started.parts.complete(parts());
		CompletableFuture<Throwable> failure = transport.runtime().failure().toCompletableFuture();
		if (failure.isDone()) {
			shutdown().join();
			throw new IllegalStateException("Member '" + this.config.name() + "' could not start", failure.join());
		}
		failure.thenAccept((cause) -> onRuntimeFailure(started, cause));
	}

	void setIdentity(String name, NetworkConfig network) {
		if (this.currentRun.get() != null) {
			throw new IllegalStateException("Member '" + this.config.name() + "' is running; shut it down first");
		}
		Member self = this.memberView.get(this.config.name());
		byte[] tags = (self != null) ? self.metadata() : this.config.metadata();
		MemberlistConfig changed = this.config.withName(name).withNetwork((before) -> network).withMetadata(tags);
		changed.check();
		this.config = changed;
	}

	void whenFailed(Consumer<Throwable> action) {
		this.failureActions.add(action);
	}

	/** Shuts down, so that pending calls fail instead of waiting for a dead loop. */
	private void onRuntimeFailure(Run run, Throwable cause) {
		if (tryBeginShutdown(run)) {
			this.failureActions.forEach((action) -> executeBlocking(() -> {
				try {
					action.accept(cause);
				}
				catch (RuntimeException ex) {
					logger.warn("An action for the failure of the member has thrown an exception", ex);
				}
			}));
		}
	}

	/**
	 * Runs a task on the blocking executor. Before the member has ever started, there is
	 * none, so the task runs on the calling thread.
	 */
	private void executeBlocking(Runnable task) {
		GossipParts latest = this.parts;
		Executor executor = (latest != null) ? latest.context.runtime().blockingExecutor() : Runnable::run;
		executor.execute(task);
	}

	/**
	 * Binds the sockets. With a bind port of 0, a restarted member reuses the port of its
	 * previous run if that is still free.
	 */
	private DetachableTransport bindTransport() throws IOException {
		int port = this.config.network().bindPort();
		GossipParts before = this.parts;
		if (port == 0 && before != null) {
			try {
				return new DetachableTransport(
						this.transportFactory.bind(transportOptions(before.transport.boundAddress().getPort())));
			}
			catch (IOException ex) {
				logger.debug("The port of the previous run is taken, using another one", ex);
			}
		}
		return new DetachableTransport(this.transportFactory.bind(transportOptions(port)));
	}

	private void startOnTransport(Run run, DetachableTransport transport, byte @Nullable [] provided)
			throws UnknownHostException {
		SeedResolver seeds = new SeedResolver(this.config, this.resolver, transport.runtime().blockingExecutor());
		LocalAddress local = LocalAddress.choose(this.config, transport.boundAddress(), transport.hostNetwork(),
				seeds::resolveAtStartup);
		MemoryBudget memory = createMemoryBudget(this.config, this.transportFactory);
		this.metrics.setMemoryBudget(memory);
		GossipParts started = new GossipParts(this.config, memory, local, transport, this.delegates, this.layer,
				this.memberView, this.subscribers, this.runningListeners, this.metrics, () -> this.application, seeds,
				this.parts);
		this.parts = started;
		NodeRuntime runtime = transport.runtime();
		this.applicationCalls.open(runtime, runtime.blockingExecutor());
		this.layerCalls.open(runtime, Runnable::run);
		if (this.layer != null) {
			InternalMemberlist onLoop = new DefaultMemberlist(this, this.layerCalls);
			this.layer.onBound(runtime, new LayerContext(onLoop, started));
		}
		setRunningParts(started);
		// Publish the local member now, so that it can be read as soon as the member
		// counts as running. Its first announcement replaces this entry.
		this.memberView.put(new DefaultMember(this.config.name(), local.advertised(), MemberStatus.ALIVE,
				(provided != null) ? provided : this.config.metadata(), 1, VersionRules.localVersions(this.config),
				transport.runtime().wallClock()));
		run.assembled = true;
		this.startActions.forEach(Runnable::run);
		transport.runtime().execute(() -> startOnEventLoop(started, provided));
		warnIfPlaintext(local);
		logger.info("Cluster member {} started at {} ({}) in {}", this.config.name(),
				Addresses.format(local.advertised()), local.choiceReason(),
				this.config.label().isEmpty() ? "an unnamed cluster" : "cluster '" + this.config.label() + "'");
	}

	private static MemoryBudget createMemoryBudget(MemberlistConfig config, TransportFactory transports) {
		return MemoryBudget.of(config.limits().memory(), transports.maxMemory());
	}

	/**
	 * Starts the transport and the protocol in one task on the event loop, so that
	 * neither can run without the other.
	 */
	private void startOnEventLoop(GossipParts started, byte @Nullable [] provided) {
		started.transport.start(started.inbound);
		started.start((this.layer != null) ? this.layer.onStarted() : provided);
	}

	/** Returns the local metadata, which may involve calling the application. */
	byte[] fetchLocalMetadata() {
		MetadataDelegate delegate = this.delegates.metadata();
		if (delegate == null) {
			return this.config.metadata();
		}
		byte[] metadata = delegate.metadata(DefaultMemberlistConfig.MAX_METADATA_BYTES).clone();
		DefaultMemberlistConfig.checkMetadata(metadata);
		return metadata;
	}

	MemberlistConfig config() {
		return this.config;
	}

	boolean isRunning() {
		Run current = this.currentRun.get();
		return current != null && current.assembled && !current.closing.get();
	}

	ArrivalState arrivalState() {
		GossipParts latest = this.parts;
		return (latest != null) ? latest.arrival.state() : ArrivalState.SEARCHING;
	}

	LoopCalls applicationCalls() {
		return this.applicationCalls;
	}

	Subscription subscribe(String name, MemberlistListener listener, boolean paused, Predicate<Notice> wanted) {
		return this.subscribers.add(name, (notice) -> {
			switch (notice) {
				case Notice.Change change -> listener.memberEvent(change.event());
				// A listener may modify the array, so each one gets a copy.
				case Notice.Message message -> listener.message(message.payload().clone());
				case Notice.Call _, Notice.Outage _ -> {
				}
			}
		}, paused, wanted, true);
	}

	Subscription subscribeToOutagesPaused(Runnable listener) {
		return this.subscribers.add("of local outages", (notice) -> listener.run(), true,
				Notice.Outage.class::isInstance, false);
	}

	MemberView memberView() {
		return this.memberView;
	}

	Member localMember() {
		Member self = this.memberView.get(this.config.name());
		if (self == null) {
			throw new IllegalStateException("Member '" + this.config.name() + "' is not started");
		}
		return self;
	}

	/**
	 * Closes the sockets and fails all pending calls. Idempotent.
	 * @return completes off the event loop when the member can be started again
	 */
	CompletableFuture<Void> shutdown() {
		Run current = this.currentRun.get();
		if (current == null) {
			return CompletableFuture.completedFuture(null);
		}
		tryBeginShutdown(current);
		return Futures.copyAsync(current.closed, this::executeBlocking);
	}

	/**
	 * Starts to shut down the gossip layer and the layer above it, on request or after a
	 * failure. Returns {@code false} if the shutdown has already begun.
	 */
	private boolean tryBeginShutdown(Run run) {
		if (!run.closing.compareAndSet(false, true)) {
			return false;
		}
		run.parts.thenAccept((stopping) -> {
			this.applicationCalls.rejectNewCalls();
			setRunningParts(null);
			CompletableFuture<Void> flushed = (this.layer != null) ? this.layer.onStopping()
					: CompletableFuture.completedFuture(null);
			flushed.thenCompose((done) -> stopping.transport.close())
				.thenRunAsync(() -> abandonPendingWork(stopping), this::executeBlocking)
				.whenComplete((done, failure) -> {
					logger.atLevel((failure != null) ? Level.WARN : Level.INFO)
						.setCause(failure)
						.log("Cluster member {} stopped", this.config.name());
					this.currentRun.compareAndSet(run, null);
					run.closed.complete(null);
				});
		});
		return true;
	}

	/**
	 * Fails the pending calls, and stops the layer and the extension. This runs off the
	 * event loop, which may have died. It can safely access the parts, because the loop
	 * no longer runs this member's tasks.
	 */
	private void abandonPendingWork(GossipParts stopped) {
		this.layerCalls.close();
		this.applicationCalls.close();
		if (this.layer != null) {
			this.layer.onStopped();
		}
		stopped.extension.stop();
		int broadcasts = stopped.queues.userQueue().size();
		if (broadcasts > 0 && stopped.table.othersCount() > 0) {
			logger.warn("This member stops before it has finished gossiping {} broadcasts", broadcasts);
		}
	}

	ProtocolExtension getOrCreateExtension(Supplier<? extends ProtocolExtension> factory) {
		synchronized (this.extensionLock) {
			if (this.extension == null) {
				this.extension = factory.get();
				startExtensionIfReady();
			}
			return this.extension;
		}
	}

	private void setRunningParts(@Nullable GossipParts running) {
		synchronized (this.extensionLock) {
			this.runningParts = running;
			startExtensionIfReady();
		}
	}

	private void startExtensionIfReady() {
		if (this.extension != null && this.runningParts != null) {
			this.runningParts.attachExtension(
					this.extension.start(new DefaultExtensionHost(this.runningParts, this.applicationCalls)));
		}
	}

	RunningListeners runningListeners() {
		return this.runningListeners;
	}

	/** Returns the member's metrics, which survive a restart. */
	MemberlistMetrics metrics() {
		return this.metrics;
	}

	/**
	 * Returns the parts, which are confined to the event loop.
	 * @throws IllegalStateException if the member was not started
	 */
	public GossipParts parts() {
		GossipParts started = this.parts;
		if (started == null) {
			throw new IllegalStateException("Member '" + this.config.name() + "' is not started");
		}
		return started;
	}

	private TransportOptions transportOptions(int port) {
		InetSocketAddress bind = new InetSocketAddress(Exposure.bindAddress(this.config), port);
		TransportOptions defaults = TransportOptions.of(bind, this.config.transport().tcpTimeout());
		return new TransportOptions(bind, this.config.transport().tcpTimeout(), defaults.maxFrameBytes(),
				this.config.transport().maxInboundStreams(), this.config.transport().maxInboundStreamsPerAddress(),
				Math.min(this.config.transport().inboundByteBudget(),
						createMemoryBudget(this.config, this.transportFactory).share(MemoryBudget.Use.STREAMS).limit()),
				defaults.udpReceiveBufferBytes(), this.config.transport().tls(),
				this.config.transport().packetProtocol());
	}

	private void warnIfPlaintext(LocalAddress local) {
		if (!this.config.isEncrypted() && isReachableFromOtherHosts(local)) {
			logger.warn("Gossip is not encrypted: every host that reaches this port can read and forge the membership. "
					+ "Set membership.encryption.keys and leave verify-outgoing on, or bind to a loopback address");
		}
	}

	private boolean isReachableFromOtherHosts(LocalAddress local) {
		return !this.transportFactory.isSimulated() && !(local.bound().getAddress().isLoopbackAddress()
				&& local.advertised().getAddress().isLoopbackAddress());
	}

}
