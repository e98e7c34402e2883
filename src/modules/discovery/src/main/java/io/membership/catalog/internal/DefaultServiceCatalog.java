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
import io.membership.internal.runtime.MailboxMetrics;
import io.membership.internal.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/** The implementation of {@link ServiceCatalog}. */
public final class DefaultServiceCatalog implements ServiceCatalog {

	private static final int MAX_UNKNOWN = 1024;

	/** The results for recently requested services that have no instances. */
	private final Map<String, CatalogService> unknown = new ConcurrentHashMap<>();

	/** Set once the member is running. */
	private volatile @Nullable Open open;

	private final List<CatalogSubscription> subscriptions = new CopyOnWriteArrayList<>();

	private record Open(CatalogView view, NodeRuntime runtime, BooleanSupplier stalled, MailboxMetrics mailboxMetrics) {
	}

	DefaultServiceCatalog() {
	}

	/** Called at each start of the member; listeners are kept across runs. */
	void opened(CatalogView view, NodeRuntime runtime, BooleanSupplier stalled, MailboxMetrics mailboxMetrics) {
		this.open = new Open(view, runtime, stalled, mailboxMetrics);
		this.subscriptions.forEach((each) -> each.follow(view));
	}

	@Override
	public Set<String> services() {
		Open current = this.open;
		return (current != null) ? new TreeSet<>(current.view().names()) : Set.of();
	}

	@Override
	public CatalogService service(String name) {
		Open current = this.open;
		CatalogService service = (current != null) ? current.view().service(name) : null;
		return (service != null) ? service : unknown(name, current != null && current.stalled().getAsBoolean());
	}

	private CatalogService unknown(String name, boolean stale) {
		CatalogService empty = this.unknown.get(name);
		if (empty == null || empty.stale() != stale) {
			if (this.unknown.size() >= MAX_UNKNOWN) {
				this.unknown.clear();
			}
			empty = new CatalogService(name, List.of(), stale);
			this.unknown.put(name, empty);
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
	public long index() {
		Open current = this.open;
		return (current != null) ? current.view().version() : 0;
	}

	@Override
	public long index(String name) {
		Open current = this.open;
		return (current != null) ? current.view().version(name) : 0;
	}

	@Override
	public boolean isStale() {
		Open current = this.open;
		return current != null && (current.view().isAnythingHeld() || current.stalled().getAsBoolean());
	}

	@Override
	public int count(HealthStatus status) {
		Open current = this.open;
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
		Open current = this.open;
		if (current == null) {
			throw new IllegalStateException("Service discovery has not been started");
		}
		CatalogSubscription added = new CatalogSubscription(current.view(), listener,
				(work) -> runtime().blocking().execute(work), current.mailboxMetrics(), () -> runtime().nanoTime());
		added.pause();
		this.subscriptions.add(added);
		current.view().add(added);
		current.view().keys().forEach(added::changed);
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
		return Objects.requireNonNull(this.open, "Service discovery has not been started").runtime();
	}

}
