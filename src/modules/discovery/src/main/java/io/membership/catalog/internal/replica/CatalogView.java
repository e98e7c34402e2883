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
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.CatalogInstance;
import io.membership.catalog.CatalogService;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.ServiceDefinition;
import io.membership.internal.runtime.NodeRuntime;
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

	private static final long HELD_CHECK_NANOS = 1_000_000_000L;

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

	private final BooleanSupplier stalled;

	private final SilentInstances silent = new SilentInstances();

	private final Set<String> present = new HashSet<>();

	/** The failed members that have instances, the longest failed first. */
	private final Set<String> failedOwners = new LinkedHashSet<>();

	private final Map<String, List<Key>> byOwner = new HashMap<>();

	/** The services, starting with the one that has the most instances. */
	private final Set<ServiceInstances> bySize = new TreeSet<>(
			Comparator.comparingInt(ServiceInstances::size).reversed().thenComparing(ServiceInstances::name));

	private final Map<String, ServiceInstances> services = new ConcurrentHashMap<>();

	private final Map<Key, CatalogInstance> instances = new ConcurrentHashMap<>();

	private final AtomicIntegerArray counts = new AtomicIntegerArray(HealthStatus.values().length);

	/** Increases with each change, including across process restarts. */
	private final AtomicLong version;

	private final List<CatalogSubscription> listeners = new CopyOnWriteArrayList<>();

	private final String self;

	private volatile boolean anythingHeld;

	private boolean checking;

	public CatalogView(NodeRuntime runtime, CatalogConfig.Preservation preservation, String self,
			BooleanSupplier stalled) {
		this.runtime = runtime;
		this.version = new AtomicLong(runtime.wallClock().toEpochMilli());
		this.preservation = new SelfPreservation(preservation);
		this.self = self;
		this.stalled = stalled;
	}

	/**
	 * Handles a change of an owner or its record.
	 * @param owner the name of the owner
	 * @param member the owner; {@code null} if it is unknown
	 * @param entries its entries, by number
	 */
	void changed(String owner, @Nullable ClusterMember member, Collection<StoredEntry> entries) {
		boolean isFailed = member != null && member.hasFailed() && !entries.isEmpty() && !owner.equals(this.self);
		boolean exited = member != null && member.failureConfirmed();
		boolean wasFailed = isFailed ? !this.failedOwners.add(owner) : this.failedOwners.remove(owner);
		if (member != null && member.isPresent() && !owner.equals(this.self)) {
			this.present.add(owner);
		}
		else {
			this.present.remove(owner);
		}
		Map<Key, CatalogInstance> after = instances(owner, member, entries);
		Set<Key> keys = new TreeSet<>(after.keySet());
		keys.addAll(this.byOwner.getOrDefault(owner, List.of()));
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
					this.silent.removePresent(old.service());
				}
				else if (!isFailed || exited || now == null || !now.service().equals(old.service())) {
					this.silent.remove(key, old.service());
				}
			}
		}
		Set<Key> displaced = new TreeSet<>();
		after.forEach((key, now) -> {
			if (keys.contains(key)) {
				affected.add(now.service().name());
				if (!isFailed) {
					displaced.addAll(this.silent.addPresent(now.service()));
				}
				else if (!wasFailed && !exited) {
					this.silent.add(key, now.service(), this.runtime.nanoTime());
				}
			}
		});
		for (Key key : displaced) {
			CatalogInstance instance = Objects.requireNonNull(this.instances.get(key));
			this.silent.remove(key, instance.service());
			affected.add(instance.service().name());
			set(key, instance);
		}
		// Decide first, so that readers never see a failed instance before it is marked
		affected.removeIf((service) -> !evaluate(service));
		keys.forEach((key) -> set(key, after.get(key)));
		affected.forEach(this::markStale);
		this.byOwner.compute(owner, (name, old) -> after.isEmpty() ? null : List.copyOf(after.keySet()));
	}

	private Map<Key, CatalogInstance> instances(String owner, @Nullable ClusterMember member,
			Collection<StoredEntry> entries) {
		Map<Key, CatalogInstance> result = new TreeMap<>();
		if (member != null && member.status() == MemberStatus.LEAVING) {
			return result;
		}
		String host = (member != null) ? member.address().getAddress().getHostAddress() : "";
		// Of two entries with the same ID, the newer one has the higher number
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
	private void set(Key key, @Nullable CatalogInstance instance) {
		CatalogInstance now = (instance != null) ? marked(key, instance) : null;
		CatalogInstance before = this.instances.get(key);
		if (Objects.equals(before, now)) {
			return;
		}
		long next = this.version.get() + 1;
		if (now != null) {
			this.instances.put(key, now);
			this.counts.incrementAndGet(now.health().ordinal());
			index(now.service().name(), key, now, next);
		}
		else {
			this.instances.remove(key);
		}
		if (before != null) {
			this.counts.decrementAndGet(before.health().ordinal());
			if (now == null || !now.service().name().equals(before.service().name())) {
				index(before.service().name(), key, null, next);
			}
		}
		this.version.set(next);
		this.listeners.forEach((listener) -> listener.changed(key));
	}

	private CatalogInstance marked(Key key, CatalogInstance instance) {
		Long failedAt = this.silent.of(instance.service().name()).get(key);
		boolean stale = failedAt != null && this.preservation.keeps(instance.service().name(), failedAt);
		return (stale == instance.stale()) ? instance : new CatalogInstance(instance.member(), instance.service(),
				instance.health(), stale, instance.published());
	}

	private void index(String name, Key key, @Nullable CatalogInstance instance, long changedIn) {
		ServiceInstances service = Objects.requireNonNullElseGet(this.services.get(name),
				() -> new ServiceInstances(name));
		this.bySize.remove(service);
		service.set(key, instance, this.preservation.isHeld(name), changedIn);
		if (service.size() > 0) {
			this.bySize.add(service);
			this.services.put(name, service);
		}
		else {
			this.services.remove(name);
		}
	}

	/**
	 * Reevaluates self-preservation for a service and returns whether the result changed.
	 */
	private boolean evaluate(String service) {
		boolean before = this.preservation.isHeld(service);
		long[] failures = this.silent.of(service).values().stream().mapToLong(Long::longValue).toArray();
		this.preservation.evaluate(service, this.silent.present(service), failures, this.present.isEmpty(),
				this.stalled.getAsBoolean(), this.runtime.nanoTime());
		this.anythingHeld = this.preservation.isAnythingHeld();
		if (this.anythingHeld && !this.checking) {
			this.checking = true;
			this.runtime.schedule(HELD_CHECK_NANOS, this::checkHeld);
		}
		return before != this.preservation.isHeld(service);
	}

	private void checkHeld() {
		this.checking = false;
		for (String service : this.preservation.services()) {
			if (evaluate(service)) {
				markStale(service);
			}
		}
	}

	private void markStale(String name) {
		new TreeSet<>(this.silent.of(name).keySet()).forEach((key) -> set(key, this.instances.get(key)));
		ServiceInstances service = this.services.get(name);
		if (service != null) {
			service.hold(this.preservation.isHeld(name), this.version.get() + 1);
		}
		this.version.incrementAndGet();
	}

	/** Returns a failed member that has instances, if there is one. */
	@Nullable String anyFailedOwner() {
		return this.failedOwners.stream().findFirst().orElse(null);
	}

	/** Returns the largest service that has an instance on another member. */
	@Nullable ServiceInstances largest() {
		return this.bySize.stream()
			.filter((service) -> service.anyExceptOn(this.self, "") != null)
			.findFirst()
			.orElse(null);
	}

	int present(String service) {
		return this.silent.present(service);
	}

	// any thread

	public @Nullable CatalogInstance get(Key key) {
		return this.instances.get(key);
	}

	public List<Key> keys() {
		return this.instances.keySet().stream().sorted().toList();
	}

	/** Returns a live view of the service names. */
	public Set<String> names() {
		return Collections.unmodifiableSet(this.services.keySet());
	}

	/** Returns the snapshot of a service; {@code null} if it has no instances. */
	public @Nullable CatalogService service(String name) {
		ServiceInstances service = this.services.get(name);
		return (service != null) ? service.snapshot(this.stalled.getAsBoolean()) : null;
	}

	/** Returns a number that changes whenever the catalog changes. */
	public long version() {
		return this.version.get();
	}

	/** Returns a number that changes whenever a service changes. */
	public long version(String name) {
		ServiceInstances service = this.services.get(name);
		return (service != null) ? service.version() : this.version.get();
	}

	public boolean isAnythingHeld() {
		return this.anythingHeld;
	}

	public int count(HealthStatus status) {
		return this.counts.get(status.ordinal());
	}

	public void add(CatalogSubscription listener) {
		this.listeners.add(listener);
	}

	public void remove(CatalogSubscription listener) {
		this.listeners.remove(listener);
	}

}
