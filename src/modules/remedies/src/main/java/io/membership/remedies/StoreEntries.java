package io.membership.remedies;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

import io.membership.runtime.MemoryBudget;
import org.jspecify.annotations.Nullable;

/** The entries of a {@link RemediationStore}, charged to the memory budget. */
final class StoreEntries {

	/** Estimated object overhead of an entry. */
	private static final int ENTRY_BYTES = 300;

	private final MemoryBudget.Share memory;

	private final SortedMap<String, StoreEntry> all = new TreeMap<>();

	StoreEntries(MemoryBudget.Share memory) {
		this.memory = memory;
	}

	@Nullable StoreEntry get(String key) {
		return this.all.get(key);
	}

	Map<String, StoreEntry> withPrefix(String prefix) {
		return this.all.subMap(prefix, prefix + Character.MAX_VALUE);
	}

	void forEach(BiConsumer<String, StoreEntry> action) {
		this.all.forEach(action);
	}

	/** Stores a local write, which may exceed the budget. */
	void put(String key, StoreEntry entry) {
		this.memory.add(more(key, entry));
		this.all.put(key, entry);
	}

	/**
	 * Stores an entry received from a peer.
	 * @return whether it fit into the budget
	 */
	boolean putIfRoom(String key, StoreEntry entry) {
		long more = more(key, entry);
		if (more > 0 && !this.memory.take(more)) {
			return false;
		}
		if (more <= 0) {
			this.memory.add(more);
		}
		this.all.put(key, entry);
		return true;
	}

	void remove(String key) {
		this.memory.add(-cost(key, this.all.remove(key)));
	}

	private long more(String key, StoreEntry entry) {
		return cost(key, entry) - cost(key, this.all.get(key));
	}

	/** Estimates the memory used by an entry, in both decoded and encoded form. */
	private static long cost(String key, @Nullable StoreEntry entry) {
		return (entry != null) ? ENTRY_BYTES + 2L * key.length() + 3L * entry.encoded().length : 0;
	}

}
