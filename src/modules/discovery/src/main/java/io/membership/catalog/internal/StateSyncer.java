package io.membership.catalog.internal;

import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import io.membership.catalog.CatalogConfig;
import io.membership.catalog.internal.CatalogMetrics.SyncKind;
import io.membership.catalog.internal.CatalogMetrics.SyncOutcome;
import io.membership.catalog.internal.local.SyncTarget;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the syncs of this member's services to one catalog. There are three
 * schedules, and none waits for another:
 * <ul>
 * <li>Changes are sent immediately.</li>
 * <li>A full sync repairs differences: at the start, then periodically, and sooner after
 * it has failed. Each interval is extended by a random stagger that scales with the
 * cluster size, to spread the load (see {@link #jitterIntervals}).</li>
 * <li>If entries expire in the catalog, a heartbeat renews them three times per TTL.</li>
 * </ul>
 */
public final class StateSyncer {

	/** State of the full sync. Changes are sent in every state except {@link #CLOSED}. */
	public enum State {

		/** A full sync is running. */
		RECONCILING,
		/** The last full sync failed; waits for the retry. */
		FAILING,
		/** The last full sync succeeded; waits for the next one. */
		RECONCILED,
		/** Stopped permanently. */
		CLOSED

	}

	/** The cluster size up to which the random stagger is at most one interval. */
	private static final int SMALL_CLUSTER_MEMBERS = 128;

	private final String backendName;

	private final CatalogConfig.Sync config;

	private final NodeRuntime runtime;

	private final IntSupplier clusterSize;

	private final SyncTarget target;

	private final CatalogMetrics metrics;

	private volatile State state = State.RECONCILING;

	private boolean started;

	StateSyncer(String backendName, CatalogConfig.Sync config, NodeRuntime runtime, IntSupplier clusterSize,
			CatalogMetrics metrics, SyncTarget target) {
		this.backendName = backendName;
		this.config = config;
		this.runtime = runtime;
		this.clusterSize = clusterSize;
		this.metrics = metrics;
		this.target = target;
	}

	public String backendName() {
		return this.backendName;
	}

	public State state() {
		return this.state;
	}

	/**
	 * Returns the factor by which a stagger grows with the cluster: one up to 128
	 * members, then one more for each doubling.
	 * @param members size of the cluster
	 * @return 1 up to 128 members, then ceil(log2(members / 128)) + 1
	 */
	public static int jitterIntervals(int members) {
		int factor = 1;
		for (long size = SMALL_CLUSTER_MEMBERS; size < members; size *= 2) {
			factor++;
		}
		return factor;
	}

	// The following methods run on the event loop.

	void start() {
		this.started = true;
		reconcile();
		scheduleHeartbeat();
	}

	void onServicesChanged() {
		if (this.started && this.state != State.CLOSED) {
			runSync(SyncKind.PARTIAL, this.target::sendPending);
		}
	}

	void stop() {
		this.state = State.CLOSED;
		this.target.onStopped();
	}

	private void reconcile() {
		if (this.state == State.CLOSED) {
			return;
		}
		this.state = State.RECONCILING;
		runSync(SyncKind.FULL, this.target::reconcile).thenAccept((success) -> {
			if (this.state != State.CLOSED) {
				this.state = success ? State.RECONCILED : State.FAILING;
				long interval = (success ? this.config.interval() : this.config.retryInterval()).toNanos();
				this.runtime.schedule(interval + randomStaggerNanos(interval), this::reconcile);
			}
		});
	}

	private void scheduleHeartbeat() {
		long interval = this.target.heartbeatIntervalNanos();
		if (interval > 0) {
			this.runtime.schedule(interval, () -> {
				if (this.state != State.CLOSED) {
					runSync(SyncKind.PARTIAL, this.target::sendHeartbeats);
					scheduleHeartbeat();
				}
			});
		}
	}

	private long randomStaggerNanos(long nanos) {
		long range = jitterIntervals(this.clusterSize.getAsInt()) * nanos;
		return (range > 0) ? this.runtime.random().nextLong(range) : 0;
	}

	/** Runs and counts a sync. The result is whether it has succeeded. */
	private CompletableFuture<Boolean> runSync(SyncKind kind, Supplier<CompletableFuture<@Nullable Void>> sync) {
		return CompletableFuture.completedFuture(sync).thenCompose(Supplier::get).handleAsync((ok, failure) -> {
			SyncOutcome outcome = (failure == null) ? SyncOutcome.SUCCESS : SyncOutcome.FAILURE;
			this.metrics.recordSync(this.backendName, kind, outcome, this.runtime.nanoTime());
			return failure == null;
		}, this.runtime::execute);
	}

}
