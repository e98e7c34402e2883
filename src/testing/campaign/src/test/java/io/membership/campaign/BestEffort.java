package io.membership.campaign;

import java.util.List;

import io.membership.cluster.internal.ClusterMetrics;
import io.membership.cluster.internal.InternalCluster;
import org.jspecify.annotations.Nullable;

/**
 * User events and queries are best effort, but only a fault may lose one: with direct
 * copies each reaches all members whose run the sender knew, even in a burst of events.
 * {@link EventRepair} checks what holds despite faults.
 */
final class BestEffort implements Checker {

	private final Swarm swarm;

	BestEffort(Swarm swarm) {
		this.swarm = swarm;
	}

	@Override
	public @Nullable String missing() {
		if (this.swarm.isForged()) {
			return null;
		}
		for (Life receiver : this.swarm.up()) {
			List<Sent> missing = this.swarm.ledger.sent()
				.stream()
				.filter((message) -> !message.received.containsKey(receiver) && isOwed(message, receiver))
				.toList();
			if (missing.size() > countedAsDropped(receiver)) {
				return receiver + " has not received " + missing.size() + " messages from " + missing.get(0)
						+ " on, although no fault explains that";
			}
		}
		return null;
	}

	private boolean isOwed(Sent message, Life receiver) {
		Life sender = message.sender;
		// queries are not throttled, so those of a burst can leave the Lamport buffer
		boolean inBurst = message.way == Way.QUERY && this.swarm.work.hadBurst();
		return message.way.isSerf() && !message.refused && !inBurst && sender.isUp() && sender.node.direct
				&& message.audience.contains(receiver) && !this.swarm.disturbances.troubled(sender, message.at)
				&& !this.swarm.disturbances.troubled(receiver, message.at);
	}

	/** Full mailboxes and expired queries are counted. */
	private static long countedAsDropped(Life receiver) {
		ClusterMetrics metrics = InternalCluster.of(receiver.cluster).metrics();
		return metrics.listeners().dropped() + metrics.count(ClusterMetrics.Counter.QUERIES_SKIPPED);
	}

	@Override
	public String toString() {
		return "User events and queries are lost only through faults";
	}

}
