package io.membership.simulation;

import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reachability: one-way cuts, and a partition into groups that may overlap. */
final class Topology {

	/** Group of the addresses that the partition does not name. */
	private static final long DEFAULT_GROUP_MASK = 1;

	private final Map<InetSocketAddress, Set<InetSocketAddress>> cutLinks = new HashMap<>();

	private final Map<InetSocketAddress, Long> groupMaskByAddress = new HashMap<>();

	void cut(InetSocketAddress from, InetSocketAddress to) {
		this.cutLinks.computeIfAbsent(from, (key) -> new HashSet<>()).add(to);
	}

	void restore(InetSocketAddress from, InetSocketAddress to) {
		Set<InetSocketAddress> destinations = this.cutLinks.get(from);
		if (destinations != null && destinations.remove(to) && destinations.isEmpty()) {
			this.cutLinks.remove(from);
		}
	}

	void partition(List<? extends Collection<InetSocketAddress>> partition) {
		if (partition.size() >= Long.SIZE) {
			throw new IllegalArgumentException("a partition has at most 63 groups, but there are " + partition.size());
		}
		this.groupMaskByAddress.clear();
		long group = DEFAULT_GROUP_MASK;
		for (Collection<InetSocketAddress> members : partition) {
			group <<= 1;
			for (InetSocketAddress member : members) {
				this.groupMaskByAddress.merge(member, group, (one, other) -> one | other);
			}
		}
	}

	void heal() {
		this.cutLinks.clear();
		this.groupMaskByAddress.clear();
	}

	boolean isReachable(InetSocketAddress from, InetSocketAddress to) {
		if (!this.cutLinks.isEmpty()) {
			Set<InetSocketAddress> destinations = this.cutLinks.get(from);
			if (destinations != null && destinations.contains(to)) {
				return false;
			}
		}
		return this.groupMaskByAddress.isEmpty() || (groupMaskOf(from) & groupMaskOf(to)) != 0;
	}

	private long groupMaskOf(InetSocketAddress address) {
		return this.groupMaskByAddress.getOrDefault(address, DEFAULT_GROUP_MASK);
	}

}
