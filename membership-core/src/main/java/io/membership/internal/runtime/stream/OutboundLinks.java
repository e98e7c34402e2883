package io.membership.internal.runtime.stream;

import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The links that a member has opened, and the budget for their unsent bytes. Confined to
 * the event loop.
 */
final class OutboundLinks {

	private final Map<Peer, OutboundLink> links = new LinkedHashMap<>();

	private final Set<OutboundLink> waitingForBudget = new LinkedHashSet<>();

	/** Negative by at most one packet, whose size is known only after its turn. */
	private long availableBytes;

	OutboundLinks(long budget) {
		this.availableBytes = budget;
	}

	OutboundLink getOrOpen(StreamEngine engine, Peer peer) {
		return this.links.computeIfAbsent(peer, (key) -> new OutboundLink(engine, this, peer));
	}

	void remove(Peer peer) {
		this.waitingForBudget.remove(this.links.remove(peer));
	}

	/** Returns whether a link may write a packet, and otherwise resumes it later. */
	boolean mayWrite(OutboundLink link) {
		if (this.availableBytes <= 0) {
			this.waitingForBudget.add(link);
		}
		return this.availableBytes > 0;
	}

	void reserve(long bytes) {
		this.availableBytes -= bytes;
	}

	void release(long bytes) {
		this.availableBytes += bytes;
		if (this.availableBytes > 0) {
			this.waitingForBudget.forEach(OutboundLink::onWritable);
			this.waitingForBudget.clear();
		}
	}

	void close() {
		List.copyOf(this.links.values()).forEach(OutboundLink::close);
	}

	record Peer(String member, InetSocketAddress address) {
	}

}
