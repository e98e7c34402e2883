package io.membership.campaign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.campaign.Ledger.Account;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Ledger} balances for remote events. Each is delivered or reported as lost at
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
			if (message.way != Way.REMOTE_EVENT || message.received.containsKey(receiver)) {
				continue;
			}
			Account account = new Account(message.sender.node.name, receiver);
			undelivered.merge(account, 1, Integer::sum);
			if (isOwed(message, receiver)) {
				if (!isCutOff(receiver, message) && !isCutOff(message.sender, message)) {
					return receiver + " has not received " + message + ", although no fault explains that";
				}
				owed.computeIfAbsent(account, (key) -> new ArrayList<>()).add(message);
			}
		}
		String excess = excessReport(receiver, undelivered);
		return (excess != null) ? excess : unreported(owed);
	}

	private boolean isOwed(Sent message, Life receiver) {
		if (!message.audience.contains(receiver)) {
			return false;
		}
		if (message.sender.isUp()) {
			return true;
		}
		// receivers relay only to members that they can reach, and only for a short time
		return !isCutOff(receiver, message) && message.received.keySet()
			.stream()
			.anyMatch((other) -> other.isUp() && message.audience.contains(other) && other.knows(receiver)
					&& !isCutOff(other, message));
	}

	private boolean isCutOff(Life life, Sent message) {
		return this.swarm.disturbances.cutOff(life, message.at);
	}

	private @Nullable String excessReport(Life receiver, Map<Account, Integer> undelivered) {
		for (Node sender : this.swarm.nodes()) {
			Account account = new Account(sender.name, receiver);
			long reported = this.swarm.ledger.reported(account);
			int missing = undelivered.getOrDefault(account, 0);
			if (reported > missing) {
				return reported + " of " + account + " are reported as lost, but " + missing + " are missing";
			}
		}
		return null;
	}

	private @Nullable String unreported(Map<Account, List<Sent>> owed) {
		for (Map.Entry<Account, List<Sent>> entry : owed.entrySet()) {
			List<Sent> missing = entry.getValue();
			long open = missing.size() - this.swarm.ledger.reported(entry.getKey());
			if (open > 0) {
				return open + " of " + entry.getKey() + " are neither delivered nor reported as lost: " + missing.size()
						+ " are missing, from " + missing.get(0) + " to " + missing.get(missing.size() - 1);
			}
		}
		return null;
	}

	@Override
	public String toString() {
		return "Remote events are delivered or reported as lost";
	}

}
