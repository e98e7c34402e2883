package io.membership.catalog;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

import io.membership.Subscription;
import io.membership.catalog.internal.replica.CatalogSubscription;
import io.membership.catalog.internal.replica.CatalogView;
import io.membership.internal.runtime.MailboxMetrics;
import io.membership.internal.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * The local view of the services of all members and their health. All methods are
 * thread-safe and non-blocking, and return immutable results from memory.
 * <p>
 * Lookups never contact a server, and results do not become empty when the local member
 * loses contact with the cluster; see {@link CatalogConfig.Preservation}.
 *
 * @since 0.1.0
 */
public final class ServiceCatalog {

	private static final int MAX_UNKNOWN = 1024;

	/** The results for recently requested services that have no instances. */
	private final Map<String, CatalogService> unknown = new ConcurrentHashMap<>();

	/** Set once the member is running. */
	private volatile @Nullable Open open;

	private final List<CatalogSubscription> subscriptions = new CopyOnWriteArrayList<>();

	private record Open(CatalogView view, NodeRuntime runtime, BooleanSupplier stalled, MailboxMetrics mailboxMetrics) {
	}

	ServiceCatalog() {
	}

	/** Called at each start of the member; listeners are kept across runs. */
	void opened(CatalogView view, NodeRuntime runtime, BooleanSupplier stalled, MailboxMetrics mailboxMetrics) {
		this.open = new Open(view, runtime, stalled, mailboxMetrics);
		this.subscriptions.forEach((each) -> each.follow(view));
	}

	/**
	 * Returns the names of all services with an instance, of any health.
	 * @return the names, sorted
	 */
	public Set<String> services() {
		Open current = this.open;
		return (current != null) ? new TreeSet<>(current.view().names()) : Set.of();
	}

	/**
	 * Returns all instances of a service, and whether the list is the last known one.
	 * Repeated calls return the same object, without allocating, until the service or its
	 * {@linkplain CatalogService#stale() staleness} changes.
	 * @param name name of the service
	 * @return the instances, sorted by member and id; none if the service is unknown
	 */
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

	/**
	 * Returns all instances of a service, of any health.
	 * @param name name of the service
	 * @return the instances, sorted by member and id
	 */
	public List<CatalogInstance> instances(String name) {
		return service(name).instances();
	}

	/**
	 * Returns the instances of a service to use, see {@link CatalogService#passing()}.
	 * @param name name of the service
	 * @return the passing instances, sorted by member and id; if there are none, possibly
	 * the last known ones
	 */
	public List<CatalogInstance> passing(String name) {
		return service(name).passing();
	}

	/**
	 * Returns an index that changes whenever the catalog changes, to detect whether an
	 * earlier result is still current. Read the index before the services.
	 * @return the index, or 0 before the start
	 */
	public long index() {
		Open current = this.open;
		return (current != null) ? current.view().version() : 0;
	}

	/**
	 * Returns an index that changes whenever the instances of a service change.
	 * @param name name of the service
	 * @return the index, or that of the whole catalog if the service is unknown
	 */
	public long index(String name) {
		Open current = this.open;
		return (current != null) ? current.view().version(name) : 0;
	}

	/**
	 * Returns whether self-preservation is active for any service, or the local member
	 * was paused recently.
	 * @return whether the catalog may be out of date
	 */
	public boolean isStale() {
		Open current = this.open;
		return current != null && (current.view().isAnythingHeld() || current.stalled().getAsBoolean());
	}

	/**
	 * Counts instances.
	 * @param status their health
	 * @return the number across all services
	 */
	public int count(HealthStatus status) {
		Open current = this.open;
		return (current != null) ? current.view().count(status) : 0;
	}

	/**
	 * Adds a listener. It first receives a registration event for every existing
	 * instance, followed by all changes.
	 * @param listener called on another thread, one event at a time
	 * @return the subscription
	 * @throws IllegalStateException if the {@link ServiceDiscovery} was not started
	 */
	public Subscription subscribe(CatalogListener listener) {
		Subscription subscription = subscribePaused(listener);
		subscription.resume();
		return subscription;
	}

	/**
	 * Adds a listener that receives nothing before {@link Subscription#resume()}. Earlier
	 * changes to an instance are coalesced.
	 * @param listener as for {@link #subscribe}
	 * @return the paused subscription
	 * @throws IllegalStateException if the {@link ServiceDiscovery} was not started
	 */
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
				ServiceCatalog.this.subscriptions.remove(added);
				added.close();
			}

		};
	}

	private NodeRuntime runtime() {
		return Objects.requireNonNull(this.open, "not started").runtime();
	}

}
