package io.membership.cluster.internal.base;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

import io.membership.internal.spi.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Deduplicates user events or queries. Confined to the event loop.
 * <p>
 * Gossip delivers a message many times and in any order. As in Serf, a ring with one slot
 * for each of the latest Lamport times remembers the entries of that time. An entry older
 * than the ring cannot be distinguished from a duplicate and is dropped. A new entry
 * replaces the contents of a slot that holds an earlier time.
 * <p>
 * The entries of all slots share a byte budget. When it is exhausted, the earliest slots
 * are evicted in favor of a later entry, and their times count as old from then on: a
 * flood shortens the ring, but later messages still get through.
 *
 * @param <K> identifies an entry among those of the same time; must have value equality
 * @param <E> the entries
 */
public final class LamportBuffer<K, E> {

	/** Number of slots in Serf, for events and for queries. */
	public static final int DEFAULT_SIZE = 512;

	/**
	 * Maximum number of entries per slot. A few members may pick the same time
	 * concurrently; a thousand indicate a memory attack.
	 */
	static final int MAX_PER_SLOT = 1024;

	/**
	 * Budget in bytes for all entries. It is far more than a cluster normally sends
	 * within 512 Lamport times. It must stay below the size limit of a push/pull, which
	 * carries all buffered events.
	 */
	static final long MAX_BYTES = 8 * 1024 * 1024;

	private static final int ENTRY_OVERHEAD_BYTES = 256;

	/** How to handle an entry. */
	public enum Verdict {

		/** Not seen before: deliver it and relay it. */
		NEW,

		/** Seen before. */
		DUPLICATE,

		/** Older than the ring, or than {@link LamportBuffer#ignoreBefore}. */
		OLD,

		/** So far ahead that the clock refused to follow. */
		TOO_FAR_AHEAD,

		/** Its slot is full, or evicting all earlier slots did not free enough memory. */
		BUFFER_FULL

	}

	/**
	 * The remembered entries of one Lamport time.
	 *
	 * @param time the time, unsigned
	 * @param entries the entries, in the order of arrival
	 */
	public record Slot<E>(long time, List<E> entries) {
	}

	private static final class MutableSlot<K, E> {

		private final long time;

		private final Map<K, E> entries = new LinkedHashMap<>(2);

		private long usedBytes;

		private MutableSlot(long time) {
			this.time = time;
		}

	}

	private final LamportClock clock;

	private final int slotCount;

	/** Empty until the first message: many clusters never see an event or a query. */
	private @Nullable MutableSlot<K, E>[] slots;

	private final ToIntFunction<E> entrySizeFunction;

	private final MemoryBudget.Share memory;

	private final long maxBytes;

	private long ignoredBefore;

	private long usedBytes;

	/**
	 * Creates an empty buffer.
	 * @param clock the clock of the events or queries
	 * @param slotCount the number of slots
	 * @param entrySizeFunction computes the size in bytes of an entry and its key
	 * @param memory the memory for all entries, of which it uses {@value #MAX_BYTES}
	 * bytes at most
	 */
	@SuppressWarnings({ "unchecked", "rawtypes" })
	public LamportBuffer(LamportClock clock, int slotCount, ToIntFunction<E> entrySizeFunction,
			MemoryBudget.Share memory) {
		this.clock = clock;
		this.slotCount = slotCount;
		this.slots = new MutableSlot[0];
		this.entrySizeFunction = entrySizeFunction;
		this.memory = memory;
		this.maxBytes = Math.min(MAX_BYTES, memory.limit());
	}

	/**
	 * Classifies an entry, and records it if it is new. Advances the clock beyond its
	 * time.
	 * @param time the entry's Lamport time, unsigned
	 * @param key identifies it among entries of the same time
	 * @param entry the entry
	 * @return the verdict
	 */
	public Verdict offer(long time, K key, E entry) {
		if (!this.clock.witness(time)) {
			return Verdict.TOO_FAR_AHEAD;
		}
		return (Long.compareUnsigned(time, oldestAcceptedTime()) < 0) ? Verdict.OLD
				: remember(claimSlot(time), key, entry);
	}

	/** Returns the remembered entry with a time and a key, if there is one. */
	public @Nullable E find(long time, K key) {
		MutableSlot<K, E> slot = (this.slots.length > 0)
				? this.slots[(int) Long.remainderUnsigned(time, this.slotCount)] : null;
		return (slot != null && slot.time == time) ? slot.entries.get(key) : null;
	}

	/** Returns the slot for a time, evicting an earlier time at the same ring index. */
	private MutableSlot<K, E> claimSlot(long time) {
		if (this.slots.length == 0) {
			this.slots = Arrays.copyOf(this.slots, this.slotCount);
		}
		int index = (int) Long.remainderUnsigned(time, this.slotCount);
		MutableSlot<K, E> slot = this.slots[index];
		if (slot == null || slot.time != time) {
			clearSlot(index);
			slot = new MutableSlot<>(time);
			this.slots[index] = slot;
		}
		return slot;
	}

	private Verdict remember(MutableSlot<K, E> slot, K key, E entry) {
		if (slot.entries.containsKey(key)) {
			return Verdict.DUPLICATE;
		}
		long bytes = (long) ENTRY_OVERHEAD_BYTES + this.entrySizeFunction.applyAsInt(entry);
		if (slot.entries.size() >= MAX_PER_SLOT || !evictUntilFits(bytes, slot.time)) {
			return Verdict.BUFFER_FULL;
		}
		slot.entries.put(key, entry);
		slot.usedBytes += bytes;
		this.usedBytes += bytes;
		this.memory.adjustUsed(bytes);
		return Verdict.NEW;
	}

	/** Drops the earliest slots until there is room. */
	private boolean evictUntilFits(long needed, long time) {
		while (this.usedBytes + needed > this.maxBytes) {
			int earliest = findEarliestSlotBefore(time);
			if (earliest < 0) {
				return false;
			}
			MutableSlot<K, E> slot = this.slots[earliest];
			if (slot != null) {
				ignoreBefore(slot.time + 1);
			}
			clearSlot(earliest);
		}
		return true;
	}

	/**
	 * Returns the index of the earliest slot before the given time, or -1 if there is
	 * none.
	 */
	private int findEarliestSlotBefore(long time) {
		int earliest = -1;
		long found = time;
		for (int i = 0; i < this.slots.length; i++) {
			MutableSlot<K, E> slot = this.slots[i];
			if (slot != null && Long.compareUnsigned(slot.time, found) < 0) {
				earliest = i;
				found = slot.time;
			}
		}
		return earliest;
	}

	private void clearSlot(int index) {
		MutableSlot<K, E> slot = this.slots[index];
		if (slot != null) {
			this.usedBytes -= slot.usedBytes;
			this.memory.adjustUsed(-slot.usedBytes);
			this.slots[index] = null;
		}
	}

	/** Returns the earliest Lamport time that does not count as old, unsigned. */
	public long oldestAcceptedTime() {
		long now = this.clock.time();
		long ringStart = (Long.compareUnsigned(now, this.slotCount) > 0) ? now - this.slotCount : 0;
		return (Long.compareUnsigned(ringStart, this.ignoredBefore) > 0) ? ringStart : this.ignoredBefore;
	}

	/**
	 * Marks all times before a time as old. Used by a join that ignores old events, and
	 * for times that a snapshot records as delivered. A time before the current limit has
	 * no effect.
	 * @param time the first time that is not old, unsigned
	 */
	public void ignoreBefore(long time) {
		if (Long.compareUnsigned(time, this.ignoredBefore) > 0) {
			this.ignoredBefore = time;
		}
	}

	/** Returns the slots that hold entries, earliest first, for a push/pull. */
	public List<Slot<E>> slots() {
		List<Slot<E>> filled = new ArrayList<>();
		for (MutableSlot<K, E> slot : this.slots) {
			if (slot != null && !slot.entries.isEmpty()) {
				filled.add(new Slot<>(slot.time, List.copyOf(slot.entries.values())));
			}
		}
		filled.sort(Comparator.comparing(Slot::time, Long::compareUnsigned));
		return filled;
	}

}
