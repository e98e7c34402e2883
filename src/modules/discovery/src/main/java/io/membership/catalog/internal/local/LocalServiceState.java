package io.membership.catalog.internal.local;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.membership.catalog.CatalogConfig;
import io.membership.catalog.CheckDefinition;
import io.membership.catalog.CheckResult;
import io.membership.catalog.CheckRules;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.LocalService;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceEntry;
import io.membership.catalog.ServiceRegistration;
import io.membership.internal.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * The authoritative state of the local services: registrations, check results and the
 * sync state of each backend. The syncers reconcile every catalog with it. Confined to
 * the event loop; other threads read the last published snapshot.
 */
public final class LocalServiceState {

	/** A registered service. */
	public static final class Local {

		private ServiceRegistration registration;

		/** The health set by the application. */
		private HealthStatus reported;

		/** The reason that the application gave for that health. */
		private @Nullable String reason;

		private final Map<String, LocalCheck> checks = new LinkedHashMap<>();

		private List<CheckResult> imposed = List.of();

		private ServiceEntry entry;

		/** Increases with every change of the entry. */
		private long revision;

		private Local(ServiceRegistration registration) {
			this.registration = registration;
			this.reported = registration.health();
			this.entry = new ServiceEntry(registration.service(), registration.health());
		}

		public String id() {
			return this.entry.service().id();
		}

		ServiceEntry entry() {
			return this.entry;
		}

		long revision() {
			return this.revision;
		}

		public Collection<LocalCheck> checks() {
			return this.checks.values();
		}

		CheckRules rules() {
			return this.registration.rules();
		}

		@Nullable LocalCheck check(String checkId) {
			return this.checks.get(checkId);
		}

		/** Returns the registration with the latest health set by the application. */
		public ServiceRegistration current() {
			return this.registration.withHealth(this.reported);
		}

	}

	/**
	 * Changes within this window are batched, because applications typically register
	 * several services in a row.
	 */
	private static final long BATCH_NANOS = Duration.ofMillis(5).toNanos();

	private final NodeRuntime runtime;

	private final CatalogConfig.Limits limits;

	private final EntryBudget room;

	private final Map<String, Local> services = new TreeMap<>();

	private final List<BackendSync> backends = new ArrayList<>();

	private final List<Runnable> syncTriggers = new ArrayList<>();

	private final List<ImposedChecks> imposed = new ArrayList<>();

	private final List<Runnable> waitingForSync = new ArrayList<>();

	private long revisions;

	/** Whether a batch of changes is being collected. */
	private boolean batching;

	private volatile Map<String, LocalService> view = Map.of();

	private volatile int outOfSync;

	public LocalServiceState(NodeRuntime runtime, CatalogConfig.Limits limits) {
		this.runtime = runtime;
		this.limits = limits;
		this.room = new EntryBudget(limits);
	}

	public void add(BackendSync backend, Runnable syncTrigger) {
		this.backends.add(backend);
		this.syncTriggers.add(syncTrigger);
	}

	/** Adds checks that apply to all services. */
	public void impose(ImposedChecks checks) {
		this.imposed.add(checks);
	}

	/** Recomputes the health of all services after a synthetic check has changed. */
	void recomputeHealth() {
		all().forEach((local) -> update(local, false));
	}

	/**
	 * Registers a service, replacing one with the same id. Unchanged checks keep their
	 * results. The health set by the application is kept unless the initial health of the
	 * registration has changed.
	 * @throws IllegalArgumentException if there are too many services, or it is too large
	 */
	public Local register(ServiceRegistration registration) {
		String id = registration.service().id();
		Local before = this.services.get(id);
		if (before == null && this.services.size() >= this.limits.services()) {
			throw new IllegalArgumentException("The limit of " + this.limits.services() + " services has been reached");
		}
		this.room.check(registration.service());
		Local local = new Local(registration);
		for (CheckDefinition definition : registration.checks()) {
			LocalCheck known = (before != null) ? before.check(definition.id()) : null;
			local.checks.put(definition.id(), (known != null && known.definition().equals(definition)) ? known
					: new LocalCheck(definition, this.runtime.wallClock()));
		}
		this.services.put(id, local);
		this.backends.forEach((backend) -> backend.registered(id));
		local.revision = (before != null) ? before.revision : 0;
		if (before != null) {
			// an unchanged entry stays in sync
			local.entry = before.entry;
			if (registration.health() == before.registration.health()) {
				local.reported = before.reported;
			}
			local.reason = (local.reported == before.reported) ? before.reason : null;
		}
		update(local, before == null);
		return local;
	}

	/** Replaces the definition of a service, if it is registered. */
	public void redefine(ServiceDefinition service) {
		Local local = this.services.get(service.id());
		if (local != null) {
			this.room.check(service);
			ServiceRegistration before = local.registration;
			local.registration = new ServiceRegistration(service, before.checks(), before.health(), before.rules());
			update(local, false);
		}
	}

	public boolean deregister(String id) {
		if (this.services.remove(id) == null) {
			return false;
		}
		this.room.free(id);
		this.backends.forEach((backend) -> backend.deregistered(id));
		this.imposed.forEach((checks) -> checks.deregistered(id));
		changed();
		return true;
	}

	/** Sets the health of a service on behalf of the application. */
	public void setHealth(Local local, HealthStatus health, @Nullable String reason) {
		local.reported = health;
		local.reason = reason;
		update(local, false);
	}

	public void report(Local local, LocalCheck check, HealthStatus status, String output) {
		check.result(status, output, this.runtime.wallClock());
		update(local, false);
	}

	public @Nullable Local find(String id) {
		return this.services.get(id);
	}

	public Collection<Local> all() {
		return List.copyOf(this.services.values());
	}

	/** Runs a callback once all catalogs are in sync. */
	public void whenInSync(Runnable then) {
		if (this.outOfSync == 0) {
			then.run();
		}
		else {
			this.waitingForSync.add(then);
		}
	}

	void publish() {
		Map<String, LocalService> byId = new TreeMap<>();
		int unsynced = this.backends.stream().mapToInt(BackendSync::pendingDeletes).sum();
		for (Local local : this.services.values()) {
			boolean inSync = this.backends.stream().allMatch((backend) -> backend.isInSync(local.id(), local.revision));
			unsynced += inSync ? 0 : 1;
			List<CheckResult> checks = new ArrayList<>(local.imposed);
			local.checks.values().forEach((check) -> checks.add(check.result()));
			byId.put(local.id(), new LocalService(local.entry.service(), local.entry.health(), checks, inSync));
		}
		this.view = byId;
		this.outOfSync = unsynced;
		if (unsynced == 0 && !this.waitingForSync.isEmpty()) {
			List<Runnable> waiting = List.copyOf(this.waitingForSync);
			this.waitingForSync.clear();
			waiting.forEach(Runnable::run);
		}
	}

	private void update(Local local, boolean isNew) {
		HealthStatus health = local.reported;
		for (LocalCheck check : local.checks.values()) {
			health = health.worse(check.result().status());
		}
		String id = local.registration.service().id();
		local.imposed = this.imposed.stream().flatMap((checks) -> checks.of(id).stream()).toList();
		for (CheckResult check : local.imposed) {
			health = health.worse(check.status());
		}
		ServiceEntry entry = this.room.entry(local.registration.service(), health,
				local.imposed.isEmpty() ? local.reason : local.imposed.get(0).output());
		if (isNew || !entry.equals(local.entry)) {
			local.entry = entry;
			local.revision = ++this.revisions;
			changed();
		}
		else {
			publish();
		}
	}

	private void changed() {
		publish();
		if (!this.batching) {
			this.batching = true;
			this.runtime.schedule(BATCH_NANOS, this::syncNow);
		}
	}

	/** Flushes the current batch of changes. */
	public void syncNow() {
		if (this.batching) {
			this.batching = false;
			this.syncTriggers.forEach(Runnable::run);
		}
	}

	// any thread

	public Map<String, LocalService> view() {
		return this.view;
	}

	public int outOfSync() {
		return this.outOfSync;
	}

}
