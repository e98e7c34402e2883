package io.membership.catalog.internal.replica;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.membership.SafeText;
import io.membership.catalog.CatalogConfig;
import io.membership.catalog.CatalogMetrics.Counter;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.RateLimit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records of all owners, within a memory budget. When the budget is exhausted, the
 * records of failed and restarted members are evicted first, since they are only kept in
 * case they are needed again. Then entries of the largest record are evicted in favor of
 * a smaller one, so that no member can displace the services of all others. Anti-entropy
 * restores them once memory is available. Confined to the event loop.
 */
final class OwnerRecords {

	private static final Duration WARNING_INTERVAL = Duration.ofMinutes(5);

	private static final Logger logger = LoggerFactory.getLogger(OwnerRecords.class);

	private record Suspended(OwnerRecord record, long run) {
	}

	private final TreeMap<String, OwnerRecord> records = new TreeMap<>();

	private final Map<String, Suspended> suspended = new HashMap<>();

	private final String self;

	private final CatalogConfig.Limits limits;

	/** The memory for the services of all members. */
	private final MemoryBudget.Share memory;

	private final Consumer<Counter> counters;

	private final LongSupplier clock;

	private final RateLimit warnings = new RateLimit(WARNING_INTERVAL);

	OwnerRecords(String self, CatalogConfig.Limits limits, MemoryBudget.Share memory, Consumer<Counter> counters,
			LongSupplier clock) {
		this.self = self;
		this.limits = limits;
		this.memory = memory;
		this.counters = counters;
		this.clock = clock;
	}

	@Nullable OwnerRecord get(String owner) {
		return this.records.get(owner);
	}

	/** Returns the records, sorted by owner. */
	Collection<OwnerRecord> all() {
		return Collections.unmodifiableCollection(this.records.values());
	}

	/** Takes over the records of an earlier run, with their memory. */
	void takeOver(OwnerRecords before) {
		List.copyOf(before.all()).forEach((record) -> {
			before.remove(record.owner());
			put(record);
		});
		List.copyOf(before.suspended.keySet()).forEach(before::remove);
	}

	/** Adds a record, or replaces the one of its owner. */
	void put(OwnerRecord record) {
		remove(record.owner());
		this.records.put(record.owner(), record);
		this.memory.add(record.memory());
	}

	void remove(String owner) {
		OwnerRecord removed = this.records.remove(owner);
		if (removed != null) {
			this.memory.add(-removed.memory());
		}
		Suspended suspended = this.suspended.remove(owner);
		if (suspended != null) {
			this.memory.add(-suspended.record().memory());
		}
	}

	/**
	 * Hides the record of an owner that appears to have restarted. The report may be
	 * forged, so the record is kept until the owner refutes it or publishes a new record.
	 * @param owner the name of the owner
	 * @param run the run of the owner to which the record belongs
	 */
	void suspend(String owner, long run) {
		OwnerRecord record = this.records.remove(owner);
		if (record != null) {
			this.suspended.put(owner, new Suspended(record, run));
		}
	}

	/** Restores the hidden record of an owner if it belongs to the given run. */
	void resume(String owner, long run) {
		Suspended hidden = this.suspended.get(owner);
		if (hidden != null && hidden.run() == run) {
			this.suspended.remove(owner);
			this.records.put(owner, hidden.record());
		}
	}

	/**
	 * Merges an update into the record of its owner.
	 * @param update the update
	 * @param failed whether the member of a name has failed
	 * @param shrunk receives the name of each other owner that has lost services
	 * @return the record, or {@code null} if the update has changed nothing
	 */
	@Nullable OwnerRecord merge(OwnerUpdate update, Predicate<String> failed, Consumer<String> shrunk) {
		OwnerRecord record = this.records.get(update.owner());
		if (record == null) {
			record = new OwnerRecord(update.owner(), OwnerRecord.Version.NONE.epoch());
			put(record);
		}
		boolean changed = merge(record, update);
		while (record.lacking() > 0 && evictAbsent(record, failed, shrunk)) {
			changed |= merge(record, update);
		}
		if (record.lacking() > 0 && shrinkLargest(record, shrunk)) {
			changed |= merge(record, update);
		}
		if (record.isFull()) {
			overLimit("the memory budget cannot hold all services of " + SafeText.of(record.owner())
					+ "; the catalog uses " + this.memory.used() + " of " + this.memory.limit()
					+ " bytes, a share of limits.memory");
		}
		return changed ? record : null;
	}

	private boolean merge(OwnerRecord record, OwnerUpdate update) {
		long room = Math.max(0, this.memory.limit() - this.memory.used());
		return change(record, () -> record.merge(update, this.limits.memberBytes(), record.memory() + room));
	}

	/** Changes a record and updates the memory accounting. */
	<T> T change(OwnerRecord record, Supplier<T> work) {
		long before = record.memory();
		T result = work.get();
		this.memory.add(record.memory() - before);
		return result;
	}

	/** Evicts the record of one absent owner; returns whether there was one. */
	private boolean evictAbsent(OwnerRecord record, Predicate<String> failed, Consumer<String> shrunk) {
		if (failed.test(record.owner())) {
			return false;
		}
		Optional<String> absent = Stream
			.concat(this.suspended.keySet().stream(), this.records.keySet().stream().filter(failed))
			.filter((owner) -> !owner.equals(record.owner()))
			.findFirst();
		absent.ifPresent((owner) -> {
			remove(owner);
			shrunk.accept(owner);
		});
		return absent.isPresent();
	}

	/**
	 * Shrinks the largest record to make room, unless it would become the smaller of the
	 * two.
	 */
	private boolean shrinkLargest(OwnerRecord record, Consumer<String> shrunk) {
		Optional<OwnerRecord> largest = this.records.values()
			.stream()
			.filter((other) -> other != record && !other.owner().equals(this.self))
			.max(Comparator.comparingLong(OwnerRecord::memory));
		long wanted = record.memory() + record.lacking();
		if (largest.isEmpty() || largest.get().memory() - record.lacking() < wanted) {
			return false;
		}
		OwnerRecord other = largest.get();
		change(other, () -> other.shrink(other.memory() - record.lacking()));
		shrunk.accept(other.owner());
		return true;
	}

	/**
	 * Counts and logs an update whose services exceed a limit.
	 * @param problem the entry and the limit that it exceeds
	 */
	void overLimit(String problem) {
		this.counters.accept(Counter.UPDATES_OVER_LIMIT);
		if (this.warnings.tryAcquire(this.clock.getAsLong())) {
			logger.atWarn()
				.addKeyValue("reason", problem)
				.log("Services are missing in this member's catalog: {}. Publish fewer services, or raise that "
						+ "limit on all members", problem);
		}
	}

}
