package io.membership.campaign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.campaign.Ledger.Account;
import io.membership.cluster.ClusterMetrics;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Ledger} balances. Each direct broadcast is delivered or reported as lost at
 * each member whose run the sender knew, and nothing is lost without a cause. If the
 * sender has crashed, that holds for the messages that any survivor has received.
 */
final class Balance implements Checker {

	private final Swarm swarm;

	Balance(Swarm swarm) {
		this.swarm = swarm;
	}

	@Override
	public @Nullable String missing() {
		if (this.swarm.work.isSending()) {
			return "a burst is still being sent";
		}
		if (this.swarm.isForged()) {
			return null;
		}
		for (Life receiver : this.swarm.up()) {
			String problem = missingAt(receiver);
			if (problem != null) {
				return problem;
			}
		}
		return null;
	}

	private @Nullable String missingAt(Life receiver) {
		Map<Account, List<Sent>> owed = new LinkedHashMap<>();
		Map<Account, Integer> undelivered = new HashMap<>();
		for (Sent message : this.swarm.ledger.sent()) {
			if (message.received.containsKey(receiver)) {
				continue;
			}
			Account account = new Account(message.sender.node.name, receiver, message.way.isSerf());
			undelivered.merge(account, 1, Integer::sum);
			if (isOwed(message, receiver)) {
				if (!mayBeLost(message, receiver)) {
					return receiver + " has not received " + message + ", although no fault explains that";
				}
				owed.computeIfAbsent(account, (key) -> new ArrayList<>()).add(message);
			}
		}
		String excess = excessReport(receiver, undelivered);
		return (excess != null) ? excess : unreported(receiver, owed);
	}

	private boolean isOwed(Sent message, Life receiver) {
		if (message.refused || !message.isDirectTo(receiver) || !message.audience.contains(receiver)) {
			return false;
		}
		if (message.sender.isUp()) {
			return true;
		}
		// receivers relay only to members that they can reach, and only for a short time
		return !isCutOff(receiver, message) && message.received.keySet()
			.stream()
			.anyMatch((other) -> other.isUp() && message.isDirectTo(other) && message.audience.contains(other)
					&& other.knows(receiver) && !isCutOff(other, message));
	}

	private boolean isCutOff(Life life, Sent message) {
		return this.swarm.disturbances.cutOff(life, message.at);
	}

	/** A query also expires while it waits behind a burst or for a retransmission. */
	private boolean mayBeLost(Sent message, Life receiver) {
		return isCutOff(receiver, message) || isCutOff(message.sender, message)
				|| (message.way == Way.QUERY && (this.swarm.disturbances.since(receiver.node.name, message.at)
						|| this.swarm.disturbances.delayedSince(message.at) || this.swarm.work.hadBurst()));
	}

	/** Serf's internal queries are not in the ledger, so this checks remote events. */
	private @Nullable String excessReport(Life receiver, Map<Account, Integer> undelivered) {
		for (Node sender : this.swarm.nodes()) {
			Account account = new Account(sender.name, receiver, false);
			long reported = this.swarm.ledger.reported(account);
			int missing = undelivered.getOrDefault(account, 0);
			if (reported > missing) {
				return reported + " of " + account + " are reported as lost, but " + missing + " are missing";
			}
		}
		return null;
	}

	/** Full mailboxes and expired queries are counted without their sender. */
	private @Nullable String unreported(Life receiver, Map<Account, List<Sent>> owed) {
		ClusterMetrics metrics = receiver.cluster.metrics();
		long dropped = metrics.listeners().dropped();
		long skipped = metrics.count(ClusterMetrics.Counter.QUERIES_SKIPPED);
		for (Map.Entry<Account, List<Sent>> entry : owed.entrySet()) {
			List<Sent> missing = entry.getValue();
			long reported = this.swarm.ledger.reported(entry.getKey());
			long open = Math.max(0, missing.size() - reported);
			if (entry.getKey().serf()) {
				long queries = missing.stream().filter((message) -> message.way == Way.QUERY).count();
				long expired = Math.min(open, Math.min(skipped, queries));
				long overflowed = Math.min(open - expired, dropped);
				skipped -= expired;
				dropped -= overflowed;
				open -= expired + overflowed;
			}
			if (open > 0) {
				return open + " of " + entry.getKey() + " are neither delivered nor reported as lost: " + missing.size()
						+ " are missing, from " + missing.get(0) + " to " + missing.get(missing.size() - 1);
			}
		}
		return null;
	}

	@Override
	public String toString() {
		return "Messages are delivered or reported as lost";
	}

}
