package io.membership.catalog.internal.replica;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.BooleanSupplier;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.CatalogService;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * The catalog as readers see it: the replicated records combined with member status.
 * Services of a failed member are critical, regardless of its record; services of a
 * removed member disappear. The view never changes a record, so it recovers when the
 * member returns.
 * <p>
 * The view is updated on the event loop, and only for the instances that have changed.
 * Readers on other threads get an immutable snapshot of each service.
 */
public final class CatalogView {

	private static final long PRESERVATION_CHECK_INTERVAL_NANOS = 1_000_000_000L;

	/**
	 * Identifies an instance.
	 *
	 * @param member the member name
	 * @param id the service ID
	 */
	public record Key(String member, String id) implements Comparable<Key> {

		@Override
		public int compareTo(Key other) {
			int members = this.member.compareTo(other.member);
			return (members != 0) ? members : this.id.compareTo(other.id);
		}

	}

	private final NodeRuntime runtime;

	private final SelfPreservation preservation;

	private final BooleanSupplier recentlyStalled;

	private final UnreachableInstances unreachableInstances = new UnreachableInstances();

	private final Set<String> presentPeers = new HashSet<>();

	/** The failed members that have instances, the longest failed first. */
	private final Set<String> failedOwners = new LinkedHashSet<>();

	private final Map<String, List<Key>> keysByOwner = new HashMap<>();

	/** The services, starting with the one that has the most instances. */
	private final Set<ServiceInstances> servicesBySize = new TreeSet<>(
			Comparator.comparingInt(ServiceInstances::size).reversed().thenComparing(ServiceInstances::name));

	private final Map<String, ServiceInstances> services = new ConcurrentHashMap<>();

	private final Map<Key, CatalogInstance> instances = new ConcurrentHashMap<>();

	private final AtomicIntegerArray instanceCountsByHealth = new AtomicIntegerArray(HealthStatus.values().length);

	private final List<CatalogSubscription> listeners = new CopyOnWriteArrayList<>();

	private final String localMemberName;

	private volatile boolean anyServicePreserved;

	private boolean preservationCheckScheduled;

	public CatalogView(NodeRuntime runtime, CatalogConfig.Preservation preservation, String localMemberName,
			BooleanSupplier recentlyStalled) {
		this.runtime = runtime;
		this.preservation = new SelfPreservation(preservation);
		this.localMemberName = localMemberName;
		this.recentlyStalled = recentlyStalled;
	}

	/**
	 * Handles a change of an owner or its record.
	 * @param owner the name of the owner
	 * @param member the owner; {@code null} if it is unknown
	 * @param entries its entries, in ascending order of their sequence numbers
	 */
	void onOwnerChanged(String owner, @Nullable ClusterMember member, Collection<StoredEntry> entries) {
		boolean isFailed = member != null && member.hasFailed() && !entries.isEmpty()
				&& !owner.equals(this.localMemberName);
		boolean exited = member != null && member.failureConfirmed();
		boolean wasFailed = isFailed ? !this.failedOwners.add(owner) : this.failedOwners.remove(owner);
		if (member != null && member.isPresent() && !owner.equals(this.localMemberName)) {
			this.presentPeers.add(owner);
		}
		else {
			this.presentPeers.remove(owner);
		}
		Map<Key, CatalogInstance> after = buildInstances(owner, member, entries);
		Set<Key> keys = new TreeSet<>(after.keySet());
		keys.addAll(this.keysByOwner.getOrDefault(owner, List.of()));
		if (!wasFailed && !isFailed) {
			keys.removeIf((key) -> Objects.equals(this.instances.get(key), after.get(key)));
		}
		Set<String> affected = new TreeSet<>();
		for (Key key : keys) {
			CatalogInstance old = this.instances.get(key);
			CatalogInstance now = after.get(key);
			if (old != null) {
				affected.add(old.service().name());
				if (!wasFailed) {
					this.unreachableInstances.removePresent(old.service());
				}
				else if (!isFailed || exited || now == null || !now.service().equals(old.service())) {
					this.unreachableInstances.remove(key, old.service());
				}
			}
		}
		Set<Key> displaced = new TreeSet<>();
		after.forEach((key, now) -> {
			if (keys.contains(key)) {
				affected.add(now.service().name());
				if (!isFailed) {
					displaced.addAll(this.unreachableInstances.addPresentAndFindDisplaced(now.service()));
				}
				else if (!wasFailed && !exited) {
					this.unreachableInstances.add(key, now.service(), this.runtime.nanoTime());
				}
			}
		});
		for (Key key : displaced) {
			CatalogInstance instance = Objects.requireNonNull(this.instances.get(key));
			this.unreachableInstances.remove(key, instance.service());
			affected.add(instance.service().name());
			putOrRemoveInstance(key, instance);
		}
		// Update self-preservation before the instances. Otherwise, readers could see a
		// failed instance that is not marked as stale yet, and find none to call.
		affected.removeIf((service) -> !togglePreservationIfNeeded(service));
		keys.forEach((key) -> putOrRemoveInstance(key, after.get(key)));
		affected.forEach(this::updateStaleFlags);
		this.keysByOwner.compute(owner, (name, old) -> after.isEmpty() ? null : List.copyOf(after.keySet()));
	}

	private Map<Key, CatalogInstance> buildInstances(String owner, @Nullable ClusterMember member,
			Collection<StoredEntry> entries) {
		Map<Key, CatalogInstance> result = new TreeMap<>();
		if (member != null && member.status() == MemberStatus.LEAVING) {
			return result;
		}
		String host = (member != null) ? member.address().getAddress().getHostAddress() : "";
		// If two entries have the same ID, the newer one comes later and replaces the
		// older one.
		for (StoredEntry stored : entries) {
			ServiceDefinition service = stored.entry().service();
			HealthStatus published = stored.entry().health();
			result.put(new Key(owner, service.id()),
					new CatalogInstance(owner, service.address().isEmpty() ? service.withAddress(host) : service,
							this.failedOwners.contains(owner) ? HealthStatus.CRITICAL : published, false, published));
		}
		return result;
	}

	/**
	 * Shows an instance to readers, marked as stale if it is preserved, or removes it.
	 */
	private void putOrRemoveInstance(Key key, @Nullable CatalogInstance instance) {
		CatalogInstance now = (instance != null) ? withStaleFlag(key, instance) : null;
		CatalogInstance before = this.instances.get(key);
		if (Objects.equals(before, now)) {
			return;
		}
		if (now != null) {
			this.instanceCountsByHealth.incrementAndGet(now.health().ordinal());
			updateServiceIndex(now.service().name(), key, now);
		}
		if (before != null) {
			this.instanceCountsByHealth.decrementAndGet(before.health().ordinal());
			if (now == null || !now.service().name().equals(before.service().name())) {
				updateServiceIndex(before.service().name(), key, null);
			}
		}
		// Update this map after the service index. A new subscription reads the map, and
		// its listener could otherwise look up the service and find the old state.
		this.instances.compute(key, (same, old) -> now);
		this.listeners.forEach((listener) -> listener.onInstanceChanged(before, now));
	}

	private CatalogInstance withStaleFlag(Key key, CatalogInstance instance) {
		Long failedAt = this.unreachableInstances.failureTimesOf(instance.service().name()).get(key);
		boolean stale = failedAt != null && this.preservation.isInstancePreserved(instance.service().name(), failedAt);
		return (stale == instance.stale()) ? instance : new CatalogInstance(instance.member(), instance.service(),
				instance.health(), stale, instance.published());
	}

	private void updateServiceIndex(String name, Key key, @Nullable CatalogInstance instance) {
		ServiceInstances service = Objects.requireNonNullElseGet(this.services.get(name),
				() -> new ServiceInstances(name));
		this.servicesBySize.remove(service);
		service.putOrRemoveInstance(key, instance, this.preservation.isServicePreserved(name));
		if (service.size() > 0) {
			this.servicesBySize.add(service);
			this.services.put(name, service);
		}
		else {
			this.services.remove(name);
		}
	}

	/**
	 * Reevaluates self-preservation for a service and returns whether the result changed.
	 */
	private boolean togglePreservationIfNeeded(String service) {
		boolean before = this.preservation.isServicePreserved(service);
		long[] failures = this.unreachableInstances.failureTimesOf(service)
			.values()
			.stream()
			.mapToLong(Long::longValue)
			.toArray();
		this.preservation.updatePreservationPeriod(service, this.unreachableInstances.presentInstanceCount(service),
				failures, this.presentPeers.isEmpty(), this.recentlyStalled.getAsBoolean(), this.runtime.nanoTime());
		this.anyServicePreserved = this.preservation.isAnyServicePreserved();
		if (this.anyServicePreserved && !this.preservationCheckScheduled) {
			this.preservationCheckScheduled = true;
			this.runtime.schedule(PRESERVATION_CHECK_INTERVAL_NANOS, this::recheckPreservedServices);
		}
		return before != this.preservation.isServicePreserved(service);
	}

	private void recheckPreservedServices() {
		this.preservationCheckScheduled = false;
		for (String service : this.preservation.preservedServices()) {
			if (togglePreservationIfNeeded(service)) {
				updateStaleFlags(service);
			}
		}
	}

	private void updateStaleFlags(String name) {
		new TreeSet<>(this.unreachableInstances.failureTimesOf(name).keySet())
			.forEach((key) -> putOrRemoveInstance(key, this.instances.get(key)));
		ServiceInstances service = this.services.get(name);
		if (service != null) {
			service.startRevision(this.preservation.isServicePreserved(name));
		}
	}

	/** Returns a failed member that has instances, if there is one. */
	@Nullable String anyFailedOwner() {
		return this.failedOwners.stream().findFirst().orElse(null);
	}

	/** Returns the largest service that has an instance on another member. */
	@Nullable ServiceInstances largestRemoteService() {
		return this.servicesBySize.stream()
			.filter((service) -> service.findInstanceNotOn(this.localMemberName, "") != null)
			.findFirst()
			.orElse(null);
	}

	int presentInstanceCount(String service) {
		return this.unreachableInstances.presentInstanceCount(service);
	}

	// The following methods can be called on any thread.

	public @Nullable CatalogInstance get(Key key) {
		return this.instances.get(key);
	}

	int instanceCount() {
		return this.instances.size();
	}

	public List<Key> instanceKeys() {
		return this.instances.keySet().stream().sorted().toList();
	}

	/** Returns a live view of the service names. */
	public Set<String> serviceNames() {
		return Collections.unmodifiableSet(this.services.keySet());
	}

	/** Returns the snapshot of a service; {@code null} if it has no instances. */
	public @Nullable CatalogService service(String name) {
		ServiceInstances service = this.services.get(name);
		return (service != null) ? service.snapshot(this.recentlyStalled.getAsBoolean()) : null;
	}

	public boolean isAnyServicePreserved() {
		return this.anyServicePreserved;
	}

	public int count(HealthStatus status) {
		return this.instanceCountsByHealth.get(status.ordinal());
	}

	public void addSubscription(CatalogSubscription listener) {
		this.listeners.add(listener);
	}

	/**
	 * Reports the current instances to a paused subscription that has just been added.
	 */
	public void reportInstancesTo(CatalogSubscription listener) {
		// Report while the map entry is locked. Otherwise, the event loop could report a
		// newer state first, and the listener would end up with this older one.
		instanceKeys().forEach((key) -> this.instances.computeIfPresent(key, (same, instance) -> {
			listener.onInstanceChanged(null, instance);
			return instance;
		}));
	}

	public void removeSubscription(CatalogSubscription listener) {
		this.listeners.remove(listener);
	}

}
