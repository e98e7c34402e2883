package io.membership.gossip.internal.send;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * Broadcasts that differ only in their age: a doubly linked list, the highest id first.
 * Not thread-safe.
 * <p>
 * A new broadcast belongs at one end. Transmitted ones arrive in the order of the tier
 * before, so each one usually belongs next to the previous arrival. In these cases an
 * insertion takes constant time, regardless of the queue depth.
 */
final class BroadcastTier {

	/** The place of this tier in the order of the queue. */
	final long key;

	private @Nullable QueuedBroadcast first;

	private @Nullable QueuedBroadcast last;

	/** The latest insertion between two others; the next search begins there. */
	private @Nullable QueuedBroadcast finger;

	BroadcastTier(long key) {
		this.key = key;
	}

	boolean isEmpty() {
		return this.first == null;
	}

	QueuedBroadcast first() {
		return Objects.requireNonNull(this.first);
	}

	QueuedBroadcast last() {
		return Objects.requireNonNull(this.last);
	}

	void add(QueuedBroadcast item) {
		QueuedBroadcast before;
		if (isEmpty() || item.id > first().id) {
			before = null;
		}
		else if (item.id < last().id) {
			before = this.last;
		}
		else {
			before = predecessorOf(item.id);
			this.finger = item;
		}
		link(item, (before != null) ? before.next : this.first);
		link(before, item);
		item.tier = this;
	}

	void remove(QueuedBroadcast item) {
		if (this.finger == item) {
			this.finger = item.previous;
		}
		link(item.previous, item.next);
		item.previous = null;
		item.next = null;
		item.tier = null;
	}

	private QueuedBroadcast predecessorOf(long id) {
		QueuedBroadcast at = (this.finger != null) ? this.finger : first();
		while (at.id < id && at.previous != null) {
			at = at.previous;
		}
		while (at.next != null && at.next.id > id) {
			at = at.next;
		}
		return at;
	}

	private void link(@Nullable QueuedBroadcast before, @Nullable QueuedBroadcast after) {
		if (before != null) {
			before.next = after;
		}
		else {
			this.first = after;
		}
		if (after != null) {
			after.previous = before;
		}
		else {
			this.last = before;
		}
	}

}
