package io.membership.catalog.internal;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

import io.membership.catalog.HealthStatus;
import org.jspecify.annotations.Nullable;

/**
 * Metrics of service discovery on a member. Thread-safe.
 */
public final class CatalogMetrics {

	public enum SyncOutcome {

		/** All calls succeeded. */
		SUCCESS,
		/** A catalog could not be reached, or rejected a call. */
		FAILURE

	}

	public enum SyncKind {

		/** Compares all services of this member with the catalog. */
		FULL,
		/** Sends changes or heartbeats to the catalog. */
		PARTIAL

	}

	private final AtomicLongArray syncCounts = new AtomicLongArray(
			SyncKind.values().length * SyncOutcome.values().length);

	private final Map<String, Long> lastFullSyncAtNanosByBackend = new ConcurrentHashMap<>();

	private volatile int backendCount = 1;

	private volatile LongSupplier nanoClock = () -> 0;

	private volatile LongSupplier outOfSyncGauge = () -> 0;

	private volatile ToIntFunction<HealthStatus> instanceGauge = (status) -> 0;

	private volatile IntSupplier omittedInstanceGauge = () -> 0;

	CatalogMetrics() {
	}

	/** Returns the number of syncs since startup, across all catalogs. */
	public long syncCount(SyncKind kind, SyncOutcome outcome) {
		return this.syncCounts.get(syncCountIndex(kind, outcome));
	}

	/**
	 * Returns the time since the last successful full sync of the least recently
	 * synchronized catalog.
	 * @return the age; {@code null} if a catalog was never synced
	 */
	public @Nullable Duration lastFullSyncAge() {
		if (this.lastFullSyncAtNanosByBackend.size() < this.backendCount) {
			return null;
		}
		long now = this.nanoClock.getAsLong();
		return Duration.ofNanos(
				this.lastFullSyncAtNanosByBackend.values().stream().mapToLong((last) -> now - last).max().orElse(0));
	}

	/** Returns the number of local changes that have not reached every catalog. */
	public long outOfSyncCount() {
		return this.outOfSyncGauge.getAsLong();
	}

	public int instanceCount(HealthStatus status) {
		return this.instanceGauge.applyAsInt(status);
	}

	/** Returns the number of instances that are missing because of a limit. */
	public int omittedInstanceCount() {
		return this.omittedInstanceGauge.getAsInt();
	}

	void bindGauges(LongSupplier nanoTime, LongSupplier outOfSyncCount, ToIntFunction<HealthStatus> instanceCount,
			IntSupplier omittedCount) {
		this.omittedInstanceGauge = omittedCount;
		this.nanoClock = nanoTime;
		this.outOfSyncGauge = outOfSyncCount;
		this.instanceGauge = instanceCount;
	}

	void setBackendCount(int count) {
		this.backendCount = count;
	}

	void recordSync(String backend, SyncKind kind, SyncOutcome outcome, long now) {
		this.syncCounts.incrementAndGet(syncCountIndex(kind, outcome));
		if (kind == SyncKind.FULL && outcome == SyncOutcome.SUCCESS) {
			this.lastFullSyncAtNanosByBackend.put(backend, now);
		}
	}

	private static int syncCountIndex(SyncKind kind, SyncOutcome outcome) {
		return kind.ordinal() * SyncOutcome.values().length + outcome.ordinal();
	}

}
