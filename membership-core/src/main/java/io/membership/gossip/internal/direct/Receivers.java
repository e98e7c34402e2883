package io.membership.gossip.internal.direct;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.membership.Timings;
import io.membership.gossip.internal.direct.DirectMessage.Arc;
import io.membership.runtime.StableHash;
import org.jspecify.annotations.Nullable;

/** The members that support direct broadcast. Confined to the event loop. */
final class Receivers {

	/** How long a member counts as new. */
	private static final Duration NEW = Timings.INTRODUCTION;

	private static final Comparator<Receiver> RING_ORDER = Comparator.comparingLong(Receivers::positionOf)
		.thenComparing(Receiver::name);

	private final Map<String, Receiver> byName = new LinkedHashMap<>();

	/** Members in ring order. Needed only in large clusters. */
	private @Nullable List<Receiver> ring;

	/** Distinct addresses of all members; {@code null} after a change. */
	private @Nullable List<InetSocketAddress> addresses;

	void put(Receiver receiver) {
		Receiver known = this.byName.put(receiver.name(), receiver);
		this.addresses = null;
		if (this.ring != null && known != receiver) {
			int index = Collections.binarySearch(this.ring, receiver, RING_ORDER);
			if (index >= 0) {
				this.ring.set(index, receiver);
			}
			else {
				this.ring.add(-index - 1, receiver);
			}
		}
	}

	void remove(String name) {
		Receiver removed = this.byName.remove(name);
		if (removed != null) {
			if (this.ring != null) {
				this.ring.remove(Collections.binarySearch(this.ring, removed, RING_ORDER));
			}
			this.addresses = null;
		}
	}

	int size() {
		return this.byName.size();
	}

	boolean contains(String name) {
		return this.byName.containsKey(name);
	}

	@Nullable InetSocketAddress addressOf(String name) {
		Receiver receiver = this.byName.get(name);
		return (receiver != null) ? receiver.address() : null;
	}

	boolean hasAddress(InetSocketAddress address) {
		return this.byName.values().stream().anyMatch((receiver) -> receiver.address().equals(address));
	}

	/** Returns whether a member is unknown, or may not know this one yet. */
	boolean isNew(String name, long now) {
		Receiver receiver = this.byName.get(name);
		return receiver == null || isNew(receiver, now);
	}

	/**
	 * Returns whether a member can act as a relay. A new member and its peers may not
	 * know each other yet.
	 */
	static boolean isDependable(Receiver receiver, long now) {
		return !receiver.isSuspect() && !isNew(receiver, now);
	}

	/** Returns the position of a member on the ring. */
	static long positionOf(Receiver receiver) {
		return StableHash.of(receiver.name());
	}

	/** Returns whether other members may not know a member yet. */
	static boolean isNew(Receiver receiver, long now) {
		return now - receiver.reachedNanos() < NEW.toNanos();
	}

	/** Returns the addresses in the order in which the members were added. */
	List<InetSocketAddress> addresses() {
		if (this.addresses == null) {
			Set<InetSocketAddress> distinct = new LinkedHashSet<>();
			for (Receiver receiver : this.byName.values()) {
				distinct.add(receiver.address());
			}
			this.addresses = List.copyOf(distinct);
		}
		return this.addresses;
	}

	/** Returns a new list of the members in an arc, in the order of the ring. */
	List<Receiver> within(Arc arc) {
		if (this.ring == null) {
			this.ring = new ArrayList<>(this.byName.values());
			this.ring.sort(RING_ORDER);
		}
		int from = firstAfter(this.ring, arc.after());
		int to = firstAfter(this.ring, arc.until());
		if (arc.after() <= arc.until()) {
			return new ArrayList<>(this.ring.subList(from, to));
		}
		List<Receiver> members = new ArrayList<>(this.ring.subList(from, this.ring.size()));
		members.addAll(this.ring.subList(0, to));
		return members;
	}

	private static int firstAfter(List<Receiver> ring, long position) {
		int low = 0;
		int high = ring.size();
		while (low < high) {
			int middle = (low + high) >>> 1;
			if (positionOf(ring.get(middle)) <= position) {
				low = middle + 1;
			}
			else {
				high = middle;
			}
		}
		return low;
	}

}
