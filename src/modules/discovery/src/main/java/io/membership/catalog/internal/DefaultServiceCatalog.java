package io.membership.catalog.internal;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

import io.membership.Subscription;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.CatalogListener;
import io.membership.catalog.CatalogService;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.internal.replica.CatalogSubscription;
import io.membership.catalog.internal.replica.CatalogView;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.RunningListeners;
import org.jspecify.annotations.Nullable;

/** Answers lookups from the {@link CatalogView} of the member's current run. */
public final class DefaultServiceCatalog implements ServiceCatalog {

	private static final int MAX_CACHED_EMPTY_SERVICES = 1024;

	/** The results for recently requested services that have no instances. */
	private final Map<String, CatalogService> emptyServiceCache = new ConcurrentHashMap<>();

	/** Set once the member is running. */
	private volatile @Nullable RunningState runningState;

	private final List<CatalogSubscription> subscriptions = new CopyOnWriteArrayList<>();

	private record RunningState(CatalogView view, NodeRuntime runtime, BooleanSupplier recentlyStalled,
			MailboxMetrics mailboxMetrics, RunningListeners runningListeners) {
	}

	DefaultServiceCatalog() {
	}

	/** Called at each start of the member; listeners are kept across runs. */
	void onMemberStarted(CatalogView view, NodeRuntime runtime, BooleanSupplier stalled, MailboxMetrics mailboxMetrics,
			RunningListeners runningListeners) {
		this.runningState = new RunningState(view, runtime, stalled, mailboxMetrics, runningListeners);
		this.subscriptions.forEach((each) -> each.switchToView(view));
	}

	@Override
	public Set<String> services() {
		RunningState current = this.runningState;
		return (current != null) ? new TreeSet<>(current.view().serviceNames()) : Set.of();
	}

	@Override
	public CatalogService service(String name) {
		RunningState current = this.runningState;
		CatalogService service = (current != null) ? current.view().service(name) : null;
		return (service != null) ? service
				: emptyService(name, current != null && current.recentlyStalled().getAsBoolean());
	}

	private CatalogService emptyService(String name, boolean stale) {
		CatalogService empty = this.emptyServiceCache.get(name);
		if (empty == null || empty.stale() != stale) {
			if (this.emptyServiceCache.size() >= MAX_CACHED_EMPTY_SERVICES) {
				this.emptyServiceCache.clear();
			}
			empty = new CatalogService(name, List.of(), stale);
			this.emptyServiceCache.put(name, empty);
		}
		return empty;
	}

	@Override
	public List<CatalogInstance> instances(String name) {
		return service(name).instances();
	}

	@Override
	public List<CatalogInstance> passing(String name) {
		return service(name).passing();
	}

	@Override
	public boolean isStale() {
		RunningState current = this.runningState;
		return current != null && (current.view().isAnyServicePreserved() || current.recentlyStalled().getAsBoolean());
	}

	@Override
	public int count(HealthStatus status) {
		RunningState current = this.runningState;
		return (current != null) ? current.view().count(status) : 0;
	}

	@Override
	public Subscription subscribe(CatalogListener listener) {
		Subscription subscription = subscribePaused(listener);
		subscription.resume();
		return subscription;
	}

	@Override
	public Subscription subscribePaused(CatalogListener listener) {
		RunningState current = this.runningState;
		if (current == null) {
			throw new IllegalStateException("Service discovery has not been started");
		}
		CatalogSubscription added = new CatalogSubscription(current.view(), listener,
				(work) -> runtime().blockingExecutor().execute(work), current.mailboxMetrics(),
				current.runningListeners(), () -> runtime().nanoTime());
		added.pause();
		this.subscriptions.add(added);
		current.view().addSubscription(added);
		current.view().reportInstancesTo(added);
		return new Subscription() {

			@Override
			public void resume() {
				added.resume();
			}

			@Override
			public void close() {
				DefaultServiceCatalog.this.subscriptions.remove(added);
				added.close();
			}

		};
	}

	private NodeRuntime runtime() {
		return Objects.requireNonNull(this.runningState, "Service discovery has not been started").runtime();
	}

}
