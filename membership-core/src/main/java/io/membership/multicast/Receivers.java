package io.membership.multicast;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

import io.membership.multicast.MulticastMessage.Arc;
import io.membership.runtime.StableHash;
import org.jspecify.annotations.Nullable;

/** The members that understand multicast. Confined to the event loop. */
final class Receivers {

	/**
	 * A member.
	 *
	 * @param position its place in the ring of all members
	 * @param address its address
	 * @param suspect whether it may have failed
	 * @param since the time from which it is known
	 */
	record Receiver(long position, InetSocketAddress address, boolean suspect, long since) {

		/**
		 * Whether other members can depend on it. A new one may not know them yet, and
		 * they may not know it.
		 */
		boolean isDependable(long now) {
			return !this.suspect && now - this.since >= NEW.toNanos();
		}

	}

	/**
	 * How long it takes at most, without faults, until a new member and the others know
	 * each other.
	 */
	private static final Duration NEW = Duration.ofSeconds(2);

	private final Map<String, Receiver> byName = new LinkedHashMap<>();

	/**
	 * The members by their position. Of two with the same one, which chance does not
	 * bring about, the ring has the later one. Only large clusters need it.
	 */
	private @Nullable NavigableMap<Long, Receiver> ring;

	/** The addresses of all; {@code null} after a change. */
	private @Nullable Set<InetSocketAddress> addresses;

	void put(String name, InetSocketAddress address, boolean suspect, long now) {
		Receiver known = this.byName.get(name);
		if (known == null || !known.address().equals(address) || known.suspect() != suspect) {
			Receiver receiver = new Receiver(StableHash.of(name), address, suspect,
					(known != null) ? known.since() : now);
			this.byName.put(name, receiver);
			if (this.ring != null) {
				this.ring.put(receiver.position(), receiver);
			}
			this.addresses = null;
		}
	}

	void remove(String name) {
		Receiver removed = this.byName.remove(name);
		if (removed != null) {
			if (this.ring != null) {
				this.ring.remove(removed.position(), removed);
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

	/** Returns whether a member is unknown, or may not know this one yet. */
	boolean isNew(String name, long now) {
		Receiver receiver = this.byName.get(name);
		return receiver == null || now - receiver.since() < NEW.toNanos();
	}

	/** Returns the addresses in the order in which the members were added. */
	Set<InetSocketAddress> addresses() {
		if (this.addresses == null) {
			this.addresses = new LinkedHashSet<>();
			for (Receiver receiver : this.byName.values()) {
				this.addresses.add(receiver.address());
			}
		}
		return this.addresses;
	}

	/** Returns the members in an arc of the ring, in the order of the ring. */
	List<Receiver> within(Arc arc) {
		if (this.ring == null) {
			this.ring = new TreeMap<>();
			for (Receiver receiver : this.byName.values()) {
				this.ring.put(receiver.position(), receiver);
			}
		}
		if (arc.after() <= arc.until()) {
			return new ArrayList<>(this.ring.subMap(arc.after(), false, arc.until(), true).values());
		}
		List<Receiver> members = new ArrayList<>(this.ring.tailMap(arc.after(), false).values());
		members.addAll(this.ring.headMap(arc.until(), true).values());
		return members;
	}

}
