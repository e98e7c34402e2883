package io.membership.internal.spi;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The waiting events of a {@link Mailbox}, bounded by its {@link Mailbox.Limits} and
 * merged by its {@link Mailbox.OverflowPolicy} while it is full. Not thread-safe.
 *
 * @param <E> type of the events
 */
final class MergingQueue<E> {

	/** One waiting event, or several that were merged. */
	private static final class Slot<E> {

		private final @Nullable Object key;

		private final long bytes;

		private final E firstEvent;

		private E event;

		private @Nullable Slot<E> previous;

		private @Nullable Slot<E> next;

		private Slot(@Nullable Object key, E event, long bytes) {
			this.key = key;
			this.bytes = bytes;
			this.firstEvent = event;
			this.event = event;
		}

	}

	private final Mailbox.Limits limits;

	private final Mailbox.OverflowPolicy<E> overflowPolicy;

	private final MailboxMetrics metrics;

	/** The waiting events of each key, oldest first. */
	private final Map<Object, Deque<Slot<E>>> slotsByKey = new HashMap<>();

	/** The slots form a linked list, because merging removes them from the middle. */
	private @Nullable Slot<E> head;

	private @Nullable Slot<E> tail;

	private int size;

	private long queuedBytes;

	MergingQueue(Mailbox.Limits limits, Mailbox.OverflowPolicy<E> overflowPolicy, MailboxMetrics metrics) {
		this.limits = limits;
		this.overflowPolicy = overflowPolicy;
		this.metrics = metrics;
	}

	/**
	 * Adds an event, or merges it with others of its key if the queue is full.
	 * @return how many events had to be dropped
	 */
	int add(E event) {
		if (hasCapacityFor(event)) {
			addSlot(event, this.overflowPolicy.key(event));
			return 0;
		}
		int dropped = 0;
		for (E part : this.overflowPolicy.splitByKey(event)) {
			dropped += mergeOrDrop(part) ? 0 : 1;
		}
		return dropped;
	}

	/** Removes the oldest event; {@code null} if there is none. */
	@Nullable E poll() {
		Slot<E> oldest = this.head;
		if (oldest == null) {
			return null;
		}
		remove(oldest);
		return oldest.event;
	}

	/** Returns whether over half of the capacity is used, in events or in bytes. */
	boolean isHalfFull() {
		return this.size > this.limits.events() / 2 || this.queuedBytes > this.limits.bytes() / 2;
	}

	boolean isEmpty() {
		return this.size == 0;
	}

	/** Returns the number of events; merged ones count once. */
	int size() {
		return this.size;
	}

	void clear() {
		this.metrics.adjustDepth(-this.size);
		this.head = null;
		this.tail = null;
		this.size = 0;
		this.slotsByKey.clear();
		this.queuedBytes = 0;
	}

	private boolean hasCapacityFor(E event) {
		return this.size < this.limits.events()
				&& this.queuedBytes + this.overflowPolicy.sizeInBytes(event) <= this.limits.bytes();
	}

	/**
	 * Applies the overflow policy to an event that finds the mailbox full. Returns
	 * whether it was accepted.
	 */
	private boolean mergeOrDrop(E event) {
		Object key = this.overflowPolicy.key(event);
		if (key == null) {
			E notice = this.overflowPolicy.dropNotification(event);
			if (notice != null) {
				mergeOrDrop(notice);
			}
			return false;
		}
		Deque<Slot<E>> waiting = this.slotsByKey.get(key);
		if (waiting == null) {
			addSlot(event, key);
			return true;
		}
		this.metrics.recordMerged(waiting.size());
		while (waiting.size() > 1) {
			remove(waiting.getLast());
		}
		Slot<E> oldest = waiting.getFirst();
		E merged = this.overflowPolicy.merge(oldest.firstEvent, event);
		if (merged == null) {
			this.metrics.recordMerged(1);
			remove(oldest);
			return true;
		}
		if (this.overflowPolicy.isKeyGone(merged) && this.slotsByKey.size() > this.limits.events()) {
			remove(oldest);
			return false;
		}
		oldest.event = merged;
		return true;
	}

	private void addSlot(E event, @Nullable Object key) {
		Slot<E> slot = new Slot<>(key, event, this.overflowPolicy.sizeInBytes(event));
		slot.previous = this.tail;
		if (this.tail != null) {
			this.tail.next = slot;
		}
		else {
			this.head = slot;
		}
		this.tail = slot;
		this.size++;
		this.queuedBytes += slot.bytes;
		this.metrics.adjustDepth(1);
		if (key != null) {
			this.slotsByKey.computeIfAbsent(key, (added) -> new ArrayDeque<>(2)).add(slot);
		}
	}

	private void remove(Slot<E> slot) {
		if (slot.previous != null) {
			slot.previous.next = slot.next;
		}
		else {
			this.head = slot.next;
		}
		if (slot.next != null) {
			slot.next.previous = slot.previous;
		}
		else {
			this.tail = slot.previous;
		}
		// Otherwise, a dead slot in the old generation would keep its successors alive.
		slot.next = null;
		this.size--;
		this.queuedBytes -= slot.bytes;
		this.metrics.adjustDepth(-1);
		Deque<Slot<E>> ofKey = (slot.key != null) ? this.slotsByKey.get(slot.key) : null;
		if (ofKey != null) {
			ofKey.remove(slot);
			if (ofKey.isEmpty()) {
				this.slotsByKey.remove(slot.key);
			}
		}
	}

}
