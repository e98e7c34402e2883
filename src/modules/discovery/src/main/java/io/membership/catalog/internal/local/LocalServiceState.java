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
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * The authoritative state of the local services: registrations, check results and the
 * sync state of each backend. The syncers reconcile every catalog with it. Confined to
 * the event loop; other threads read the last published snapshot.
 */
public final class LocalServiceState {

	public static final class RegisteredService {

		private ServiceRegistration registration;

		/** The health set by the application. */
		private HealthStatus reportedHealth;

		/** The reason that the application gave for that health. */
		private @Nullable String reportedReason;

		private HealthStatus operatorStatus = HealthStatus.PASSING;

		private final Map<String, LocalCheck> checks = new LinkedHashMap<>();

		private List<CheckResult> maintenanceResults = List.of();

		private ServiceEntry entry;

		/** Increases with every change of the entry. */
		private long revision;

		private RegisteredService(ServiceRegistration registration) {
			this.registration = registration;
			this.reportedHealth = registration.health();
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

		@Nullable LocalCheck findCheck(String checkId) {
			return this.checks.get(checkId);
		}

	}

	/**
	 * Changes within this window are batched, because applications typically register
	 * several services in a row.
	 */
	private static final long BATCH_WINDOW_NANOS = Duration.ofMillis(5).toNanos();

	private final NodeRuntime runtime;

	private final CatalogConfig.Limits limits;

	private final EntryBudget entryBudget;

	private final Map<String, RegisteredService> services = new TreeMap<>();

	private final List<BackendSync> backends = new ArrayList<>();

	private final List<Runnable> syncTriggers = new ArrayList<>();

	private final Maintenances maintenances;

	private final List<Runnable> inSyncCallbacks = new ArrayList<>();

	private long lastRevision;

	/** Whether a batch of changes is being collected. */
	private boolean syncScheduled;

	private volatile Map<String, LocalService> snapshot = Map.of();

	private volatile int outOfSyncCount;

	public LocalServiceState(NodeRuntime runtime, CatalogConfig.Limits limits) {
		this.runtime = runtime;
		this.limits = limits;
		this.entryBudget = new EntryBudget(limits);
		this.maintenances = new Maintenances(runtime, this::recomputeHealth);
	}

	public void addBackend(BackendSync backend, Runnable syncTrigger) {
		this.backends.add(backend);
		this.syncTriggers.add(syncTrigger);
	}

	public Maintenances maintenances() {
		return this.maintenances;
	}

	private void recomputeHealth() {
		allServices().forEach((local) -> recomputeEntry(local, false));
	}

	/**
	 * Registers a service, replacing one with the same id. Unchanged checks keep their
	 * results. The health set by the application is kept unless the initial health of the
	 * registration has changed.
	 * @throws IllegalArgumentException if there are too many services, or it is too large
	 */
	public RegisteredService register(ServiceRegistration registration) {
		String id = registration.service().id();
		RegisteredService before = this.services.get(id);
		if (before == null && this.services.size() >= this.limits.services()) {
			throw new IllegalArgumentException("The limit of " + this.limits.services() + " services has been reached");
		}
		this.entryBudget.checkWithinLimits(registration.service());
		RegisteredService local = new RegisteredService(registration);
		for (CheckDefinition definition : registration.checks()) {
			LocalCheck known = (before != null) ? before.findCheck(definition.id()) : null;
			local.checks.put(definition.id(), (known != null && known.definition().equals(definition)) ? known
					: new LocalCheck(definition, this.runtime.wallClock()));
		}
		this.services.put(id, local);
		this.backends.forEach((backend) -> backend.onRegistered(id));
		local.revision = (before != null) ? before.revision : 0;
		if (before != null) {
			// Start from the previous entry, so that an unchanged service keeps its
			// revision and is not sent again.
			local.entry = before.entry;
			local.operatorStatus = before.operatorStatus;
			if (registration.health() == before.registration.health()) {
				local.reportedHealth = before.reportedHealth;
			}
			local.reportedReason = (local.reportedHealth == before.reportedHealth) ? before.reportedReason : null;
		}
		recomputeEntry(local, before == null);
		return local;
	}

	/** Replaces the definition of a service, if it is registered. */
	public void updateDefinition(ServiceDefinition service) {
		RegisteredService local = this.services.get(service.id());
		if (local != null) {
			this.entryBudget.checkWithinLimits(service);
			ServiceRegistration before = local.registration;
			local.registration = new ServiceRegistration(service, before.checks(), before.health(), before.rules());
			recomputeEntry(local, false);
		}
	}

	public boolean deregister(String id) {
		if (this.services.remove(id) == null) {
			return false;
		}
		this.entryBudget.releaseReservation(id);
		this.backends.forEach((backend) -> backend.onDeregistered(id));
		this.maintenances.end(id);
		publishAndScheduleSync();
		return true;
	}

	/** Sets the health of a service on behalf of the application. */
	public void setHealth(RegisteredService local, HealthStatus health, @Nullable String reason) {
		local.reportedHealth = health;
		local.reportedReason = reason;
		recomputeEntry(local, false);
	}

	/** Sets the status of a service on behalf of an operator. */
	public void setStatus(RegisteredService local, HealthStatus status) {
		local.operatorStatus = status;
		recomputeEntry(local, false);
	}

	/** Registers a service of the previous run, with its latest health and status. */
	public RegisteredService restore(RegisteredService before) {
		RegisteredService local = register(before.registration);
		setHealth(local, before.reportedHealth, before.reportedReason);
		setStatus(local, before.operatorStatus);
		return local;
	}

	public void recordCheckResult(RegisteredService local, LocalCheck check, HealthStatus status, String output) {
		check.recordResult(status, output, this.runtime.wallClock());
		recomputeEntry(local, false);
	}

	public @Nullable RegisteredService find(String id) {
		return this.services.get(id);
	}

	public Collection<RegisteredService> allServices() {
		return List.copyOf(this.services.values());
	}

	/** Runs a callback once all catalogs are in sync. */
	public void whenInSync(Runnable then) {
		if (this.outOfSyncCount == 0) {
			then.run();
		}
		else {
			this.inSyncCallbacks.add(then);
		}
	}

	void publishSnapshot() {
		Map<String, LocalService> byId = new TreeMap<>();
		int unsynced = this.backends.stream().mapToInt(BackendSync::pendingDeleteCount).sum();
		for (RegisteredService local : this.services.values()) {
			boolean inSync = this.backends.stream().allMatch((backend) -> backend.isInSync(local.id(), local.revision));
			unsynced += inSync ? 0 : 1;
			List<CheckResult> checks = new ArrayList<>(local.maintenanceResults);
			local.checks.values().forEach((check) -> checks.add(check.result()));
			byId.put(local.id(), new LocalService(local.entry.service(), local.entry.health(), checks, inSync));
		}
		this.snapshot = byId;
		this.outOfSyncCount = unsynced;
		if (unsynced == 0 && !this.inSyncCallbacks.isEmpty()) {
			List<Runnable> waiting = List.copyOf(this.inSyncCallbacks);
			this.inSyncCallbacks.clear();
			waiting.forEach(Runnable::run);
		}
	}

	private void recomputeEntry(RegisteredService local, boolean isNew) {
		HealthStatus health = local.reportedHealth.worse(local.operatorStatus);
		for (LocalCheck check : local.checks.values()) {
			health = health.worse(check.result().status());
		}
		String id = local.registration.service().id();
		local.maintenanceResults = this.maintenances.resultsFor(id);
		for (CheckResult check : local.maintenanceResults) {
			health = health.worse(check.status());
		}
		String reason = (local.operatorStatus != HealthStatus.PASSING) ? "set by an operator" : local.reportedReason;
		ServiceEntry entry = this.entryBudget.buildEntryAndReserveBytes(local.registration.service(), health,
				local.maintenanceResults.isEmpty() ? reason : local.maintenanceResults.get(0).output());
		if (isNew || !entry.equals(local.entry)) {
			local.entry = entry;
			local.revision = ++this.lastRevision;
			publishAndScheduleSync();
		}
		else {
			publishSnapshot();
		}
	}

	private void publishAndScheduleSync() {
		publishSnapshot();
		if (!this.syncScheduled) {
			this.syncScheduled = true;
			this.runtime.schedule(BATCH_WINDOW_NANOS, this::flushScheduledSync);
		}
	}

	/** Flushes the current batch of changes. */
	public void flushScheduledSync() {
		if (this.syncScheduled) {
			this.syncScheduled = false;
			this.syncTriggers.forEach(Runnable::run);
		}
	}

	// The following methods can be called on any thread.

	public Map<String, LocalService> snapshot() {
		return this.snapshot;
	}

	public int outOfSyncCount() {
		return this.outOfSyncCount;
	}

}
