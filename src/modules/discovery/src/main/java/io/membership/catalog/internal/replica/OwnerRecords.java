package io.membership.catalog.internal.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.membership.catalog.internal.replica.CatalogView.Key;
import io.membership.internal.spi.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * The records of all owners, within a memory budget. Every update is merged, and
 * {@link #evictUntilWithinBudget} then evicts what is least needed, in this order:
 * <ol>
 * <li>the records of restarted and failed members, which are only kept in case they
 * return;
 * <li>an instance of the service that has the most, so that every service keeps some;
 * <li>if all services are down to one instance, a service of the largest owner.
 * </ol>
 * Confined to the event loop.
 */
final class OwnerRecords {

	private record Suspended(OwnerRecord record, long runId) {
	}

	private final TreeMap<String, OwnerRecord> records = new TreeMap<>();

	/** The visible records, starting with the one that takes the most memory. */
	private final Set<OwnerRecord> recordsBySize = new TreeSet<>(
			Comparator.comparingLong(OwnerRecord::estimatedMemoryBytes).reversed().thenComparing(OwnerRecord::owner));

	private final Map<String, Suspended> suspendedRecords = new HashMap<>();

	/** The services of which some instances were evicted. */
	private final Set<String> partlyEvictedServices = new TreeSet<>();

	private final String localMemberName;

	private final MemoryBudget.Share memoryBudget;

	private final CatalogView view;

	/** Whether the last instance of any service was evicted. */
	private boolean anyServiceFullyEvicted;

	private volatile int omittedInstanceCount;

	OwnerRecords(String localMemberName, MemoryBudget.Share memoryBudget, CatalogView view) {
		this.localMemberName = localMemberName;
		this.memoryBudget = memoryBudget;
		this.view = view;
	}

	@Nullable OwnerRecord get(String owner) {
		return this.records.get(owner);
	}

	/** Returns the records, sorted by owner. */
	Collection<OwnerRecord> all() {
		return Collections.unmodifiableCollection(this.records.values());
	}

	/** Returns the number of instances for which there is no room. Any thread. */
	int omittedInstanceCount() {
		return this.omittedInstanceCount;
	}

	/** Takes over the records of an earlier run, with their memory. */
	void moveRecordsFrom(OwnerRecords before) {
		List.copyOf(before.all()).forEach((record) -> {
			before.remove(record.owner());
			record.clearOmittedMarks();
			put(record);
		});
		List.copyOf(before.suspendedRecords.keySet()).forEach(before::remove);
	}

	/** Adds a record, or replaces the one of its owner. */
	OwnerRecord put(OwnerRecord record) {
		remove(record.owner());
		this.records.put(record.owner(), record);
		updateMemoryAccounting(record, 1);
		return record;
	}

	void remove(String owner) {
		OwnerRecord removed = this.records.remove(owner);
		if (removed != null) {
			updateMemoryAccounting(removed, -1);
		}
		Suspended hidden = this.suspendedRecords.remove(owner);
		if (hidden != null) {
			this.memoryBudget.adjustUsed(-hidden.record().estimatedMemoryBytes());
		}
	}

	/**
	 * Hides the record of an owner that appears to have restarted. The report may be
	 * forged, so the record is kept until the owner refutes it or publishes a new record.
	 * @param owner the name of the owner
	 * @param run the run of the owner to which the record belongs
	 */
	void suspendRecord(String owner, long run) {
		OwnerRecord record = this.records.get(owner);
		if (record != null) {
			remove(owner);
			record.clearOmittedMarks();
			this.suspendedRecords.put(owner, new Suspended(record, run));
			this.memoryBudget.adjustUsed(record.estimatedMemoryBytes());
		}
	}

	/** Restores the hidden record of an owner if it belongs to the given run. */
	void restoreSuspendedRecord(String owner, long run) {
		Suspended hidden = this.suspendedRecords.get(owner);
		if (hidden != null && hidden.runId() == run) {
			put(hidden.record());
		}
	}

	/** Changes a record and updates the accounting. */
	<T> T modifyRecord(OwnerRecord record, Supplier<T> work) {
		long before = record.estimatedMemoryBytes();
		int omittedBefore = record.omittedEntryCount();
		this.recordsBySize.remove(record);
		T result = work.get();
		this.recordsBySize.add(record);
		this.memoryBudget.adjustUsed(record.estimatedMemoryBytes() - before);
		adjustOmittedCount(record.omittedEntryCount() - omittedBefore);
		return result;
	}

	private void updateMemoryAccounting(OwnerRecord record, int sign) {
		if (sign > 0) {
			this.recordsBySize.add(record);
		}
		else {
			this.recordsBySize.remove(record);
		}
		this.memoryBudget.adjustUsed(sign * record.estimatedMemoryBytes());
		adjustOmittedCount(sign * record.omittedEntryCount());
	}

	private void adjustOmittedCount(int count) {
		int total = this.omittedInstanceCount + count;
		this.omittedInstanceCount = total;
	}

	/**
	 * Evicts until the records fit into the budget.
	 * @param grown the owner whose record has just grown; its instance of the largest
	 * service is evicted first
	 * @param shrunk updates the view for an owner that has lost instances
	 */
	void evictUntilWithinBudget(String grown, Consumer<String> shrunk) {
		while (this.memoryBudget.used() > this.memoryBudget.limit()) {
			String owner = evictAbsentOwner();
			owner = (owner != null) ? owner : evictInstanceOfPresentOwner(grown);
			if (owner == null) {
				return;
			}
			shrunk.accept(owner);
		}
	}

	private @Nullable String evictAbsentOwner() {
		String owner = this.suspendedRecords.isEmpty() ? this.view.anyFailedOwner()
				: this.suspendedRecords.keySet().iterator().next();
		if (owner != null) {
			remove(owner);
		}
		return owner;
	}

	private @Nullable String evictInstanceOfPresentOwner(String grown) {
		ServiceInstances largest = this.view.largestRemoteService();
		Key key = (largest != null && largest.size() > 1) ? largest.findInstanceNotOn(this.localMemberName, grown)
				: null;
		OwnerRecord record = (key != null) ? this.records.get(key.member()) : null;
		if (largest != null && key != null && record != null) {
			this.partlyEvictedServices.add(largest.name());
			return evictInstance(record, key.id());
		}
		for (OwnerRecord other : this.recordsBySize) {
			if (!other.owner().equals(this.localMemberName) && !other.entries().isEmpty()) {
				this.anyServiceFullyEvicted = true;
				return evictInstance(other, other.newestEntry().entry().service().id());
			}
		}
		return null;
	}

	private @Nullable String evictInstance(OwnerRecord record, String id) {
		return modifyRecord(record, () -> record.evictEntry(id)) ? record.owner() : null;
	}

	/**
	 * Lets anti-entropy fetch omitted instances again: normally as many as there is room
	 * for. If a service with evicted instances is now less than half the size of the
	 * largest one, all are fetched, so that the resulting evictions rebalance the
	 * services.
	 * @param present whether the member of a name is present
	 * @return the present owners whose instances are wanted again
	 */
	List<String> markOmittedForRefetch(Predicate<String> present) {
		ServiceInstances largest = this.view.largestRemoteService();
		int largestSize = (largest != null) ? largest.size() : 0;
		boolean unfair = (this.anyServiceFullyEvicted && largestSize > 1) || this.partlyEvictedServices.stream()
			.anyMatch((name) -> largestSize > 2 * this.view.presentInstanceCount(name) + 1);
		long freeBytes = this.memoryBudget.limit() - this.memoryBudget.used();
		List<String> owners = new ArrayList<>();
		for (OwnerRecord record : this.records.values()) {
			boolean wanted = present.test(record.owner());
			long needed = (wanted && !unfair) ? record.omittedMemoryBytes() : 0;
			if (record.omittedEntryCount() > 0 && (needed == 0 || needed <= freeBytes)) {
				freeBytes -= needed;
				modifyRecord(record, record::clearOmittedMarks);
				if (wanted) {
					owners.add(record.owner());
				}
			}
		}
		if (this.omittedInstanceCount == 0) {
			this.partlyEvictedServices.clear();
			this.anyServiceFullyEvicted = false;
		}
		this.anyServiceFullyEvicted |= this.partlyEvictedServices
			.removeIf((name) -> this.view.presentInstanceCount(name) == 0);
		return owners;
	}

}
