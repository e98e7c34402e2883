package io.membership.catalog.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import io.membership.catalog.CatalogConfig;
import io.membership.catalog.internal.CatalogMetrics.SyncKind;
import io.membership.catalog.internal.CatalogMetrics.SyncOutcome;
import io.membership.catalog.internal.local.SyncTarget;
import io.membership.internal.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the syncs of this member's services to one catalog. There are three
 * schedules, and none waits for another:
 * <ul>
 * <li>Changes are sent immediately.</li>
 * <li>A full sync repairs differences: at the start, then periodically, and sooner after
 * it has failed. Each interval is extended by a random stagger that scales with the
 * cluster size, so that the total sync rate stays bounded (see
 * {@link #scaleFactor}).</li>
 * <li>If entries expire in the catalog, a heartbeat renews them three times per TTL.</li>
 * </ul>
 */
public final class StateSyncer {

	/** State of the full sync. Changes are sent in every state but the last. */
	public enum State {

		/** A full sync is due or running. */
		FULL,
		/** The last full sync failed; waits for the retry. */
		RETRY_FULL,
		/** In sync; waits for changes and for the next full sync. */
		PARTIAL,
		/** Stopped permanently. */
		STOPPED

	}

	/** Largest number of members with a factor of one. */
	private static final int STAGGER_SCALING_THRESHOLD_MEMBERS = 128;

	private final String backendName;

	private final CatalogConfig.Sync config;

	private final NodeRuntime runtime;

	private final IntSupplier clusterSize;

	private final SyncTarget target;

	private final CatalogMetrics metrics;

	private final AtomicInteger pauseDepth = new AtomicInteger();

	private volatile State state = State.FULL;

	private boolean started;

	private boolean fullSyncRunning;

	/** Whether a full sync was requested and has not started yet. */
	private boolean fullSyncRequested;

	/** Timers with an older generation are stale. */
	private long timerGeneration;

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
	 * Requests a full sync. It starts after a short random delay, because all members may
	 * request one for the same reason.
	 */
	public void syncFull() {
		this.runtime.execute(() -> {
			if (!this.fullSyncRequested) {
				this.fullSyncRequested = true;
				scheduleFullSync(randomStaggerNanos(this.config.triggerStagger().toNanos()));
			}
		});
	}

	/** Requests an immediate sync of changes. */
	public void syncChanges() {
		this.runtime.execute(this::onServicesChanged);
	}

	/**
	 * Prevents new syncs until {@link #resume()} has been called the same number of
	 * times. A running sync continues. Useful for batching many changes. Heartbeats
	 * continue for the services that have not changed.
	 */
	public void pause() {
		this.pauseDepth.incrementAndGet();
	}

	/**
	 * Ends a {@link #pause()}; the last call starts a sync of changes.
	 * @throws IllegalStateException if there was no pause to end
	 */
	public void resume() {
		int left = this.pauseDepth.decrementAndGet();
		if (left < 0) {
			this.pauseDepth.incrementAndGet();
			throw new IllegalStateException("resume() was called more often than pause()");
		}
		if (left == 0) {
			this.runtime.execute(() -> {
				runFullSyncIfDue();
				onServicesChanged();
			});
		}
	}

	public boolean isPaused() {
		return this.pauseDepth.get() > 0;
	}

	/**
	 * Returns the factor by which a stagger grows with the cluster: one up to 128
	 * members, then one more for each doubling.
	 * @param members size of the cluster
	 * @return 1 up to 128 members, then ceil(log2(members / 128)) + 1
	 */
	public static int scaleFactor(int members) {
		int factor = 1;
		for (long size = STAGGER_SCALING_THRESHOLD_MEMBERS; size < members; size *= 2) {
			factor++;
		}
		return factor;
	}

	// on the event loop

	void start() {
		this.started = true;
		runFullSyncIfDue();
		scheduleHeartbeat();
	}

	void onServicesChanged() {
		if (this.started && this.state != State.STOPPED && !isPaused()) {
			runSync(SyncKind.PARTIAL, this.target::syncChanges);
		}
	}

	void stop() {
		this.state = State.STOPPED;
	}

	private void runFullSyncIfDue() {
		if (this.state != State.FULL || this.fullSyncRunning || !this.started || isPaused()) {
			return;
		}
		this.fullSyncRunning = true;
		this.fullSyncRequested = false;
		this.timerGeneration++;
		runSync(SyncKind.FULL, this.target::syncFull).thenAccept((success) -> {
			this.fullSyncRunning = false;
			if (this.state != State.STOPPED) {
				this.state = success ? State.PARTIAL : State.RETRY_FULL;
				long interval = (success ? this.config.interval() : this.config.retryInterval()).toNanos();
				scheduleFullSync(this.fullSyncRequested ? randomStaggerNanos(this.config.triggerStagger().toNanos())
						: interval + randomStaggerNanos(interval));
			}
		});
	}

	private void scheduleFullSync(long delayNanos) {
		long generation = this.timerGeneration;
		this.runtime.schedule(delayNanos, () -> {
			if (generation == this.timerGeneration && this.state != State.STOPPED) {
				this.state = State.FULL;
				runFullSyncIfDue();
			}
		});
	}

	private void scheduleHeartbeat() {
		long interval = this.target.heartbeatIntervalNanos();
		if (interval > 0) {
			this.runtime.schedule(interval, () -> {
				if (this.state != State.STOPPED) {
					runSync(SyncKind.PARTIAL, () -> this.target.sendHeartbeats(!isPaused()));
					scheduleHeartbeat();
				}
			});
		}
	}

	private long randomStaggerNanos(long nanos) {
		long range = scaleFactor(this.clusterSize.getAsInt()) * nanos;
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
