package io.membership.catalog.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.membership.MemberStatus;
import io.membership.catalog.CatalogBackend;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.internal.consul.ConsulCatalogBackend;
import io.membership.catalog.internal.local.BackendSync;
import io.membership.catalog.internal.local.CheckProbe;
import io.membership.catalog.internal.local.CheckScheduler;
import io.membership.catalog.internal.local.LocalServiceState;
import io.membership.catalog.internal.local.Maintenances;
import io.membership.catalog.internal.local.SocketCheckProbe;
import io.membership.catalog.internal.replica.CatalogReplica;
import io.membership.catalog.internal.replica.CatalogView;
import io.membership.catalog.internal.replica.GossipCatalogBackend;
import io.membership.channel.Channels;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.channel.internal.Audience;
import io.membership.channel.internal.InternalChannels;
import io.membership.cluster.Cluster;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.LimitedExecutor;
import io.membership.internal.spi.LoopCalls;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * The entry point to serverless service discovery. Provides the {@link #local() services
 * of this member}, the {@link #catalog()} of the whole cluster, and the syncers that
 * publish the local services to that catalog and to any additional backends.
 * <p>
 * An instance can be created at any time but must be started after the cluster. It can be
 * restarted after being closed and keeps its services and listeners. This class is
 * thread-safe.
 */
public final class ServiceDiscovery implements AutoCloseable {

	/** Name of the channel that carries the catalog. */
	public static final String CHANNEL_NAME = "catalog";

	/** Far below the 200 connections that a Consul agent accepts from one address. */
	private static final int MAX_CONCURRENT_BACKEND_CALLS = 8;

	/** The components that each start creates. */
	public record Components(NodeRuntime runtime, LocalServiceState localState, Maintenances maintenances,
			CheckScheduler checks, CheckProbe probe, CatalogReplica replica, StateChannel channel,
			List<StateSyncer> syncers) {
	}

	private final InternalCluster cluster;

	private final CatalogConfig config;

	private final @Nullable CheckProbe checkProbe;

	private final CatalogMetrics metrics = new CatalogMetrics();

	private final DefaultServiceCatalog catalog = new DefaultServiceCatalog();

	private final DefaultLocalServices localServices = new DefaultLocalServices(this);

	private final AtomicReference<@Nullable Components> components = new AtomicReference<>();

	private final LoopCalls eventLoopCalls;

	public ServiceDiscovery(Cluster cluster, CatalogConfig config, @Nullable CheckProbe checkProbe) {
		this.cluster = InternalCluster.of(cluster);
		this.config = config;
		this.checkProbe = checkProbe;
		this.eventLoopCalls = new LoopCalls("The services of member '" + cluster.config().memberlist().name()
				+ "' are not running; start them first");
	}

	public static ServiceDiscovery create(Cluster cluster, CatalogConfig config) {
		return new ServiceDiscovery(cluster, config, null);
	}

	public CatalogConfig config() {
		return this.config;
	}

	/**
	 * Joins the catalog. The member announces its support with a tag (see
	 * {@link StateChannel#TAG}).
	 * @throws IllegalStateException if the cluster was not started, or service discovery
	 * is already running
	 */
	public void start() {
		Components before = this.components.get();
		NodeRuntime runtime = this.cluster.runtime();
		String self = this.cluster.config().memberlist().name();
		BooleanSupplier stalled = this.cluster.memberlist()::isStalled;
		CatalogView view = new CatalogView(runtime, this.config.preservation(), self, stalled);
		CatalogReplica replica = new CatalogReplica(self, runtime, this.config.limits(),
				this.cluster.memory().share(MemoryBudget.Use.SERVICES),
				this.cluster.memberlist()::recordInvalidCatalogUpdate, view);
		LocalServiceState local = new LocalServiceState(runtime, this.config.limits());
		Maintenances maintenances = local.maintenances();
		Map<String, Maintenances.Active> resumed = (before != null) ? before.maintenances().snapshot() : Map.of();
		List<StateSyncer> syncers = new ArrayList<>();
		// Do not limit the concurrent calls to the gossiped catalog. whenSpread() waits
		// only for what has been published, so it would miss changes that are still
		// queued.
		addBackend(new GossipCatalogBackend(replica), local, runtime, Runnable::run, Integer.MAX_VALUE, () -> "",
				syncers);
		for (CatalogBackend backend : this.config.backends()) {
			addBackend(backend, local, runtime, new LimitedExecutor(runtime.blockingExecutor(), 1),
					MAX_CONCURRENT_BACKEND_CALLS,
					() -> this.cluster.memberlist().localMember().address().getAddress().getHostAddress(), syncers);
		}
		this.metrics.setBackendCount(syncers.size());
		CheckProbe probe = (this.checkProbe != null) ? this.checkProbe : new SocketCheckProbe(
				runtime.blockingExecutor(), (delay, task) -> runtime.schedule(delay.toNanos(), task));
		CheckScheduler checks = new CheckScheduler(local, runtime, probe,
				() -> this.cluster.memberlist().totalStallNanos());
		// Queue this before opening the channel, so that the replica has its epoch when
		// the channel first calls it.
		runtime.execute(() -> {
			replica.startEpoch((before != null) ? before.replica() : null);
			maintenances.restoreAfterRestart(resumed);
		});
		StateChannel channel = InternalChannels.of(Channels.of(this.cluster))
			.open(StateChannelConfig.of(CHANNEL_NAME)
				.withExchangeInterval(this.config.exchangeInterval())
				.withEventLoop(), replica, Audience.CLUSTER);
		this.metrics.bindGauges(runtime::nanoTime, local::outOfSyncCount, view::count, replica::omittedInstanceCount);
		Runnable opened = () -> this.catalog.onMemberStarted(view, runtime, stalled, this.cluster.listenerMetrics(),
				this.cluster.runningListeners());
		if (before == null) {
			opened.run();
		}
		this.components
			.set(new Components(runtime, local, maintenances, checks, probe, replica, channel, List.copyOf(syncers)));
		forEachConsulBackend(ConsulCatalogBackend::reopen);
		this.eventLoopCalls.open(runtime, runtime.blockingExecutor());
		this.cluster.whenShutDown(this.eventLoopCalls::close);
		runtime.execute(() -> {
			replica.attachChannel(channel);
			if (before != null) {
				// After a restart, switch readers to the new view only now that it holds
				// the known members. Otherwise, they would briefly see an empty catalog.
				opened.run();
				before.localState().allServices().forEach((service) -> checks.startChecks(local.restore(service)));
			}
			syncers.forEach(StateSyncer::start);
		});
	}

	private void addBackend(CatalogBackend backend, LocalServiceState local, NodeRuntime runtime, Executor calls,
			int maxCalls, Supplier<String> defaultAddress, List<StateSyncer> syncers) {
		BackendSync sync = new BackendSync(backend, local, runtime, this.config.sync(), calls, maxCalls,
				defaultAddress);
		StateSyncer syncer = new StateSyncer(backend.name(), this.config.sync(), runtime,
				() -> this.cluster.memberlist().count(MemberStatus.ALIVE), this.metrics, sync);
		local.addBackend(sync, syncer::onServicesChanged);
		syncers.add(syncer);
	}

	public LocalServices local() {
		return this.localServices;
	}

	public ServiceCatalog catalog() {
		return this.catalog;
	}

	/**
	 * Returns the syncers of this member's services: the first for the gossiped catalog,
	 * the others for the configured ones.
	 * @return the syncers; empty before the start
	 */
	public List<StateSyncer> syncers() {
		Components current = this.components.get();
		return (current != null) ? current.syncers() : List.of();
	}

	public CatalogMetrics metrics() {
		return this.metrics;
	}

	/**
	 * Leaves the catalog without deregistering this member's services. The catalog
	 * remains readable but is no longer updated. Idempotent.
	 */
	@Override
	public void close() {
		Components current = this.components.get();
		if (current == null) {
			return;
		}
		if (this.eventLoopCalls.isOpen()) {
			this.eventLoopCalls.close();
			current.runtime().execute(() -> {
				current.checks().stop();
				current.syncers().forEach(StateSyncer::stop);
			});
			current.channel().close();
		}
		// Do this last, so that the event loop ignores the calls that it aborts, and even
		// if the member has already stopped.
		current.probe().close();
		forEachConsulBackend(ConsulCatalogBackend::close);
	}

	private void forEachConsulBackend(Consumer<ConsulCatalogBackend> action) {
		for (CatalogBackend backend : this.config.backends()) {
			if (backend instanceof ConsulCatalogBackend consul) {
				action.accept(consul);
			}
		}
	}

	/** Dispatches calls to the event loop while service discovery is running. */
	LoopCalls eventLoopCalls() {
		return this.eventLoopCalls;
	}

	public @Nullable Components components() {
		return this.components.get();
	}

}
