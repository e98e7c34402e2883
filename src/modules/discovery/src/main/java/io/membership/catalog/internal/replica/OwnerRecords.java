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
import io.membership.internal.runtime.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * The records of all owners, within a memory budget. Every update is merged, and
 * {@link #trim} then evicts what is least needed, in this order:
 * <ol>
 * <li>the records of restarted and failed members, which are only kept in case they
 * return;
 * <li>an instance of the service that has the most, so that every service keeps some;
 * <li>if all services are down to one instance, a service of the largest owner.
 * </ol>
 * Confined to the event loop.
 */
final class OwnerRecords {

	private record Suspended(OwnerRecord record, long run) {
	}

	private final TreeMap<String, OwnerRecord> records = new TreeMap<>();

	/** The visible records, starting with the one that takes the most memory. */
	private final Set<OwnerRecord> bySize = new TreeSet<>(
			Comparator.comparingLong(OwnerRecord::memory).reversed().thenComparing(OwnerRecord::owner));

	private final Map<String, Suspended> suspended = new HashMap<>();

	/** The services that have lost some of their instances. */
	private final Set<String> reduced = new TreeSet<>();

	private final String self;

	private final MemoryBudget.Share memory;

	private final CatalogView view;

	/** Whether a service has lost its last instance. */
	private boolean emptied;

	private volatile int omitted;

	OwnerRecords(String self, MemoryBudget.Share memory, CatalogView view) {
		this.self = self;
		this.memory = memory;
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
	int omitted() {
		return this.omitted;
	}

	/** Takes over the records of an earlier run, with their memory. */
	void takeOver(OwnerRecords before) {
		List.copyOf(before.all()).forEach((record) -> {
			before.remove(record.owner());
			record.forgetOmitted();
			put(record);
		});
		List.copyOf(before.suspended.keySet()).forEach(before::remove);
	}

	/** Adds a record, or replaces the one of its owner. */
	OwnerRecord put(OwnerRecord record) {
		remove(record.owner());
		this.records.put(record.owner(), record);
		account(record, 1);
		return record;
	}

	void remove(String owner) {
		OwnerRecord removed = this.records.remove(owner);
		if (removed != null) {
			account(removed, -1);
		}
		Suspended hidden = this.suspended.remove(owner);
		if (hidden != null) {
			this.memory.add(-hidden.record().memory());
		}
	}

	/**
	 * Hides the record of an owner that appears to have restarted. The report may be
	 * forged, so the record is kept until the owner refutes it or publishes a new record.
	 * @param owner the name of the owner
	 * @param run the run of the owner to which the record belongs
	 */
	void suspend(String owner, long run) {
		OwnerRecord record = this.records.get(owner);
		if (record != null) {
			remove(owner);
			record.forgetOmitted();
			this.suspended.put(owner, new Suspended(record, run));
			this.memory.add(record.memory());
		}
	}

	/** Restores the hidden record of an owner if it belongs to the given run. */
	void resume(String owner, long run) {
		Suspended hidden = this.suspended.get(owner);
		if (hidden != null && hidden.run() == run) {
			put(hidden.record());
		}
	}

	/** Changes a record and updates the accounting. */
	<T> T change(OwnerRecord record, Supplier<T> work) {
		long before = record.memory();
		int omittedBefore = record.omitted();
		this.bySize.remove(record);
		T result = work.get();
		this.bySize.add(record);
		this.memory.add(record.memory() - before);
		addOmitted(record.omitted() - omittedBefore);
		return result;
	}

	private void account(OwnerRecord record, int sign) {
		if (sign > 0) {
			this.bySize.add(record);
		}
		else {
			this.bySize.remove(record);
		}
		this.memory.add(sign * record.memory());
		addOmitted(sign * record.omitted());
	}

	private void addOmitted(int count) {
		int total = this.omitted + count;
		this.omitted = total;
	}

	/**
	 * Evicts until the records fit into the budget.
	 * @param grown the owner whose record has just grown, and who loses a tie
	 * @param shrunk updates the view for an owner that has lost instances
	 */
	void trim(String grown, Consumer<String> shrunk) {
		while (this.memory.used() > this.memory.limit()) {
			String owner = evictAbsent();
			owner = (owner != null) ? owner : evictPresent(grown);
			if (owner == null) {
				return;
			}
			shrunk.accept(owner);
		}
	}

	private @Nullable String evictAbsent() {
		String owner = this.suspended.isEmpty() ? this.view.anyFailedOwner()
				: this.suspended.keySet().iterator().next();
		if (owner != null) {
			remove(owner);
		}
		return owner;
	}

	private @Nullable String evictPresent(String grown) {
		ServiceInstances largest = this.view.largest();
		Key key = (largest != null && largest.size() > 1) ? largest.anyExceptOn(this.self, grown) : null;
		OwnerRecord record = (key != null) ? this.records.get(key.member()) : null;
		if (largest != null && key != null && record != null) {
			this.reduced.add(largest.name());
			return evict(record, key.id());
		}
		for (OwnerRecord other : this.bySize) {
			if (!other.owner().equals(this.self) && !other.entries().isEmpty()) {
				this.emptied = true;
				return evict(other, other.newest().entry().service().id());
			}
		}
		return null;
	}

	private @Nullable String evict(OwnerRecord record, String id) {
		return change(record, () -> record.omit(id)) ? record.owner() : null;
	}

	/**
	 * Lets anti-entropy fetch omitted instances again: as many as there is room for, or
	 * all if a service has fallen far behind the largest one, so that it can displace
	 * instances of that one.
	 * @param present whether the member of a name is present
	 * @return the present owners whose instances are wanted again
	 */
	List<String> refill(Predicate<String> present) {
		ServiceInstances largest = this.view.largest();
		int largestSize = (largest != null) ? largest.size() : 0;
		boolean unfair = (this.emptied && largestSize > 1)
				|| this.reduced.stream().anyMatch((name) -> largestSize > 2 * this.view.present(name) + 1);
		long freeBytes = this.memory.limit() - this.memory.used();
		List<String> owners = new ArrayList<>();
		for (OwnerRecord record : this.records.values()) {
			boolean wanted = present.test(record.owner());
			long needed = (wanted && !unfair) ? record.omittedMemory() : 0;
			if (record.omitted() > 0 && (needed == 0 || needed <= freeBytes)) {
				freeBytes -= needed;
				change(record, record::forgetOmitted);
				if (wanted) {
					owners.add(record.owner());
				}
			}
		}
		if (this.omitted == 0) {
			this.reduced.clear();
			this.emptied = false;
		}
		this.emptied |= this.reduced.removeIf((name) -> this.view.present(name) == 0);
		return owners;
	}

}
