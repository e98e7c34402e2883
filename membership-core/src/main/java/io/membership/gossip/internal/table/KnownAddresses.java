package io.membership.gossip.internal.table;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;

import io.membership.runtime.KeyedHash;

/**
 * The addresses of the known nodes, as one sorted array. An entry has 48 bits of a keyed
 * hash of the host, followed by the port. So among 10,000 hosts, another one seems known
 * with a chance of one in 28 billion. Confined to the event loop.
 */
final class KnownAddresses {

	private static final long PORT_BITS = 0xffff;

	/** Has an entry for each node, even if two share an address. */
	private long[] entries = {};

	private int size;

	void add(InetSocketAddress address) {
		if (this.size == this.entries.length) {
			this.entries = Arrays.copyOf(this.entries, 4 + this.size + this.size / 2);
		}
		long entry = entryOf(address);
		int index = ceiling(entry);
		System.arraycopy(this.entries, index, this.entries, index + 1, this.size++ - index);
		this.entries[index] = entry;
	}

	/** Removes an address once. */
	void remove(InetSocketAddress address) {
		int index = search(entryOf(address));
		if (index >= 0) {
			System.arraycopy(this.entries, index + 1, this.entries, index, --this.size - index);
		}
	}

	boolean contains(InetSocketAddress address) {
		return !address.isUnresolved() && search(entryOf(address)) >= 0;
	}

	boolean containsHost(InetAddress address) {
		long host = hostOf(address);
		int index = ceiling(host);
		return index < this.size && (this.entries[index] & ~PORT_BITS) == host;
	}

	/** Returns the index of an equal entry, or else of the next greater one. */
	private int ceiling(long entry) {
		int index = search(entry);
		return (index >= 0) ? index : -index - 1;
	}

	private int search(long entry) {
		return Arrays.binarySearch(this.entries, 0, this.size, entry);
	}

	private static long entryOf(InetSocketAddress address) {
		return hostOf(address.getAddress()) | address.getPort();
	}

	private static long hostOf(InetAddress address) {
		return KeyedHash.of(address.getAddress()) & ~PORT_BITS;
	}

}
