package io.membership.catalog.internal.local;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.membership.catalog.CheckResult;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.Maintenance;
import io.membership.internal.FileProblem;
import io.membership.internal.SafeText;
import io.membership.internal.runtime.LimitedExecutor;
import io.membership.internal.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * The active maintenance periods of the local member, each scoped to a service ID or to
 * the whole member. As in Consul, maintenance is modeled as a critical check, and the two
 * scopes are independent. Confined to the event loop; other threads read the last
 * published snapshot.
 */
public final class Maintenances implements SyntheticChecks {

	/** The scope of a maintenance of all services; no service has this id. */
	public static final String MEMBER_SCOPE = "";

	/** A maintenance that has begun. */
	public record Active(Maintenance maintenance, Instant since) {

		/** Returns the time of its end, or {@code null} if it has no time to live. */
		@Nullable Instant expiresAt() {
			return (this.maintenance.timeToLive() != null) ? this.since.plus(this.maintenance.timeToLive()) : null;
		}

		private CheckResult toCheckResult(String id) {
			Instant until = expiresAt();
			return new CheckResult(id, HealthStatus.CRITICAL,
					"maintenance" + ((until != null) ? " until " + until.truncatedTo(ChronoUnit.SECONDS) : "") + ": "
							+ SafeText.of(this.maintenance.reason()),
					this.since);
		}

	}

	private final NodeRuntime runtime;

	private final LocalServiceState services;

	private final @Nullable MaintenanceFile file;

	private final Executor writeExecutor;

	private final Map<String, Active> activeByScope = new TreeMap<>();

	private volatile Map<String, Active> snapshot = Map.of();

	public Maintenances(NodeRuntime runtime, LocalServiceState services, @Nullable MaintenanceFile file) {
		this.runtime = runtime;
		this.services = services;
		this.file = file;
		this.writeExecutor = new LimitedExecutor(runtime.blockingExecutor(), 1);
	}

	public void restoreAfterRestart(Map<String, Active> before) {
		before.forEach(this::activateMaintenance);
	}

	/**
	 * Begins a maintenance, which replaces one of the same scope.
	 * @return a future that completes when it has begun and, if it is persistent, is
	 * written to disk
	 */
	public CompletableFuture<@Nullable Void> start(String scope, Maintenance maintenance) {
		if (maintenance.persistent() && this.file == null) {
			throw new IllegalArgumentException(
					"Persistent maintenance is stored next to the snapshot file; configure a snapshot path");
		}
		Active before = this.activeByScope.get(scope);
		activateMaintenance(scope, new Active(maintenance, this.runtime.wallClock()));
		return saveIfNeeded(maintenance.persistent() || isPersistent(before));
	}

	private void activateMaintenance(String scope, Active begun) {
		this.activeByScope.put(scope, begun);
		Instant until = begun.expiresAt();
		if (until != null) {
			long left = Math.max(0, until.toEpochMilli() - this.runtime.wallClock().toEpochMilli());
			this.runtime.schedule(left * 1_000_000, () -> {
				if (begun.equals(this.activeByScope.get(scope))) {
					end(scope);
				}
			});
		}
		onMaintenanceChanged();
	}

	/** Ends the maintenance of a scope, if there is one. */
	public CompletableFuture<@Nullable Void> end(String scope) {
		Active ended = this.activeByScope.remove(scope);
		onMaintenanceChanged();
		return saveIfNeeded(isPersistent(ended));
	}

	/** Ends the maintenance of the service, unless it is persistent. */
	@Override
	public void onDeregistered(String id) {
		Active known = this.activeByScope.get(id);
		if (known != null && !known.maintenance().persistent()) {
			end(id);
		}
	}

	private void onMaintenanceChanged() {
		this.snapshot = Map.copyOf(this.activeByScope);
		this.services.recomputeHealth();
	}

	private static boolean isPersistent(@Nullable Active known) {
		return known != null && known.maintenance().persistent();
	}

	private CompletableFuture<@Nullable Void> saveIfNeeded(boolean needed) {
		MaintenanceFile target = this.file;
		if (!needed || target == null) {
			return CompletableFuture.completedFuture(null);
		}
		Map<String, Active> kept = new TreeMap<>(this.activeByScope);
		kept.values().removeIf((each) -> !each.maintenance().persistent());
		CompletableFuture<@Nullable Void> saved = new CompletableFuture<>();
		this.writeExecutor.execute(() -> {
			try {
				target.save(kept);
				this.runtime.execute(() -> saved.complete(null));
			}
			catch (IOException ex) {
				this.runtime.execute(() -> saved.completeExceptionally(
						new IllegalStateException("The maintenance change will not survive a restart: the file "
								+ target + " cannot be written, because " + FileProblem.of(ex), ex)));
			}
		});
		return saved;
	}

	@Override
	public List<CheckResult> resultsFor(String id) {
		List<CheckResult> checks = new ArrayList<>();
		Active member = this.activeByScope.get(MEMBER_SCOPE);
		if (member != null) {
			checks.add(member.toCheckResult("_node_maintenance"));
		}
		Active service = this.activeByScope.get(id);
		if (service != null) {
			checks.add(service.toCheckResult("_service_maintenance:" + id));
		}
		return checks;
	}

	// any thread

	public Map<String, Active> snapshot() {
		return this.snapshot;
	}

}
