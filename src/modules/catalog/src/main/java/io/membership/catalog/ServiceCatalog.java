package io.membership.catalog;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

import io.membership.Subscription;
import io.membership.catalog.internal.replica.CatalogSubscription;
import io.membership.catalog.internal.replica.CatalogView;
import io.membership.runtime.MailboxMetrics;
import io.membership.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * The catalog of the cluster in this member's view: the services of all members and their
 * health. Every method may be called from any thread, never blocks, and answers from
 * memory; results are immutable.
 * <p>
 * No call waits for a server, and lists do not become empty because this member has lost
 * contact: see {@link CatalogConfig.Preservation}.
 *
 * @since 0.1.0
 */
public final class ServiceCatalog {

	/** Set once the member is running. */
	private volatile @Nullable Open open;

	private final List<CatalogSubscription> subscriptions = new CopyOnWriteArrayList<>();

	private record Open(CatalogView view, NodeRuntime runtime, BooleanSupplier stalled, MailboxMetrics figures) {
	}

	ServiceCatalog() {
	}

	/** Called at each start of the member; the listeners of an earlier run stay. */
	void opened(CatalogView view, NodeRuntime runtime, BooleanSupplier stalled, MailboxMetrics figures) {
		this.open = new Open(view, runtime, stalled, figures);
		this.subscriptions.forEach((each) -> each.follow(view));
	}

	/**
	 * Returns the names of all services with an instance, of any health.
	 * @return the names, sorted
	 */
	public Set<String> services() {
		Open current = this.open;
		return (current != null) ? new TreeSet<>(current.view().services().keySet()) : Set.of();
	}

	/**
	 * Returns all instances of a service, and whether the list is the last known one.
	 * @param name name of the service
	 * @return the instances, sorted by member and id; none if the service is unknown
	 */
	public CatalogService service(String name) {
		Open current = this.open;
		if (current == null) {
			return new CatalogService(name, List.of(), false);
		}
		return new CatalogService(name, current.view().services().getOrDefault(name, List.of()),
				current.view().isHeld(name) || current.stalled().getAsBoolean());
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
	 * Returns a number that is another one after each change of the catalog, to find out
	 * whether what was read before is still current. Read it first, then the services.
	 * @return the number; 0 before the start
	 */
	public long index() {
		Open current = this.open;
		return (current != null) ? current.view().version() : 0;
	}

	/**
	 * Returns a number that is another one after each change of the instances of a
	 * service.
	 * @param name name of the service
	 * @return the number; of the whole catalog if the service is unknown
	 */
	public long index(String name) {
		Open current = this.open;
		return (current != null) ? current.view().version(name) : 0;
	}

	/**
	 * Returns whether a list of the catalog is the last known one, or this member was
	 * stalled recently.
	 * @return whether the catalog may be out of date
	 */
	public boolean isStale() {
		Open current = this.open;
		return current != null && (current.view().isAnythingHeld() || current.stalled().getAsBoolean());
	}

	/**
	 * Counts instances.
	 * @param status their health
	 * @return the number, of all services
	 */
	public int count(HealthStatus status) {
		Open current = this.open;
		return (current != null) ? current.view().count(status) : 0;
	}

	/**
	 * Returns the members all of whose services are critical, according to the checks of
	 * these members. Services that a member has taken out of rotation do not count.
	 * @return the names, sorted
	 */
	public Set<String> criticalMembers() {
		Set<String> critical = new TreeSet<>();
		Set<String> others = new HashSet<>();
		Open current = this.open;
		if (current != null) {
			current.view()
				.services()
				.values()
				.stream()
				.flatMap(List::stream)
				.filter((instance) -> instance.reason().isEmpty())
				.forEach((instance) -> ((instance.published() == HealthStatus.CRITICAL) ? critical : others)
					.add(instance.member()));
		}
		critical.removeAll(others);
		return critical;
	}

	/**
	 * Adds a listener. It first receives every present instance as registered, and then
	 * all changes.
	 * @param listener called on another thread, one event at a time
	 * @return ends the subscription
	 * @throws IllegalStateException if the {@link ServiceDiscovery} was not started
	 */
	public Subscription subscribe(CatalogListener listener) {
		Subscription subscription = subscribePaused(listener);
		subscription.resume();
		return subscription;
	}

	/**
	 * Adds a listener that receives nothing before {@link Subscription#resume()}. Changes
	 * of an instance before that are delivered as one.
	 * @param listener as for {@link #subscribe}
	 * @return resumes and ends the subscription
	 * @throws IllegalStateException if the {@link ServiceDiscovery} was not started
	 */
	public Subscription subscribePaused(CatalogListener listener) {
		Open current = this.open;
		if (current == null) {
			throw new IllegalStateException("The services of this member were not started");
		}
		CatalogSubscription added = new CatalogSubscription(current.view(), listener,
				(work) -> runtime().blocking().execute(work), current.figures(), () -> runtime().nanoTime());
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
