package io.membership.catalog.internal.local;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.membership.catalog.CheckResult;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.Maintenance;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * The active maintenance periods of the local member, each scoped to a service ID or to
 * the whole member. As in Consul, maintenance is modeled as a critical check, and the two
 * scopes are independent. Confined to the event loop; other threads read the last
 * published snapshot.
 */
public final class Maintenances {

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

	private final Runnable changeListener;

	private final Map<String, Active> activeByScope = new TreeMap<>();

	private volatile Map<String, Active> snapshot = Map.of();

	Maintenances(NodeRuntime runtime, Runnable changeListener) {
		this.runtime = runtime;
		this.changeListener = changeListener;
	}

	/** Resumes maintenance when service discovery restarts in the same process. */
	public void restoreAfterRestart(Map<String, Active> before) {
		before.forEach(this::activateMaintenance);
	}

	/** Begins a maintenance, which replaces one of the same scope. */
	public void start(String scope, Maintenance maintenance) {
		activateMaintenance(scope, new Active(maintenance, this.runtime.wallClock()));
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
	public void end(String scope) {
		if (this.activeByScope.remove(scope) != null) {
			onMaintenanceChanged();
		}
	}

	private void onMaintenanceChanged() {
		this.snapshot = Map.copyOf(this.activeByScope);
		this.changeListener.run();
	}

	List<CheckResult> resultsFor(String id) {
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

	// This method can be called on any thread.

	public Map<String, Active> snapshot() {
		return this.snapshot;
	}

}
