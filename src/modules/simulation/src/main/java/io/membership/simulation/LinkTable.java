package io.membership.simulation;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/** The conditions of all links; the most specific setting applies. */
final class LinkTable {

	private final Map<InetSocketAddress, Map<InetSocketAddress, LinkConditions>> conditionsByLink = new HashMap<>();

	private final Map<InetSocketAddress, LinkConditions> conditionsBySender = new HashMap<>();

	private final Map<InetSocketAddress, LinkConditions> conditionsByReceiver = new HashMap<>();

	private LinkConditions defaultConditions = LinkConditions.GOOD;

	LinkConditions defaultConditions() {
		return this.defaultConditions;
	}

	void setDefaultConditions(LinkConditions conditions) {
		this.defaultConditions = conditions;
	}

	void setLinkConditions(InetSocketAddress from, InetSocketAddress to, @Nullable LinkConditions conditions) {
		Map<InetSocketAddress, LinkConditions> destinations = this.conditionsByLink.computeIfAbsent(from,
				(key) -> new HashMap<>());
		putOrRemove(destinations, to, conditions);
		if (destinations.isEmpty()) {
			this.conditionsByLink.remove(from);
		}
	}

	void setOutboundConditions(InetSocketAddress from, @Nullable LinkConditions conditions) {
		putOrRemove(this.conditionsBySender, from, conditions);
	}

	void setInboundConditions(InetSocketAddress to, @Nullable LinkConditions conditions) {
		putOrRemove(this.conditionsByReceiver, to, conditions);
	}

	private static void putOrRemove(Map<InetSocketAddress, LinkConditions> map, InetSocketAddress address,
			@Nullable LinkConditions conditions) {
		if (conditions != null) {
			map.put(address, conditions);
		}
		else {
			map.remove(address);
		}
	}

	LinkConditions findConditions(InetSocketAddress from, InetSocketAddress to) {
		LinkConditions own = null;
		if (!this.conditionsByLink.isEmpty()) {
			Map<InetSocketAddress, LinkConditions> destinations = this.conditionsByLink.get(from);
			own = (destinations != null) ? destinations.get(to) : null;
		}
		if (own == null && !this.conditionsBySender.isEmpty()) {
			own = this.conditionsBySender.get(from);
		}
		if (own == null && !this.conditionsByReceiver.isEmpty()) {
			own = this.conditionsByReceiver.get(to);
		}
		return (own != null) ? own : this.defaultConditions;
	}

}
