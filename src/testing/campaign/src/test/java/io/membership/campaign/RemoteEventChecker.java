package io.membership.campaign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.campaign.Ledger.Account;
import org.jspecify.annotations.Nullable;

/**
 * Checks the remote events in the {@link Ledger}. Each is delivered or reported as lost
 * at each member whose run the sender knew, and nothing is lost without a cause. If the
 * sender has crashed, that holds for the messages that any survivor has received.
 */
final class RemoteEventChecker implements Checker {

	private final CampaignCluster cluster;

	RemoteEventChecker(CampaignCluster cluster) {
		this.cluster = cluster;
	}

	@Override
	public @Nullable String missing() {
		if (this.cluster.work.isSending()) {
			return "a burst is still being sent";
		}
		if (this.cluster.isForged()) {
			return null;
		}
		for (MemberRun receiver : this.cluster.applications()) {
			String problem = missingAt(receiver);
			if (problem != null) {
				return problem;
			}
		}
		return null;
	}

	private @Nullable String missingAt(MemberRun receiver) {
		Map<Account, List<SentMessage>> owed = new LinkedHashMap<>();
		Map<Account, Integer> undelivered = new HashMap<>();
		for (SentMessage message : this.cluster.ledger.sent()) {
			if (message.kind != MessageKind.REMOTE_EVENT || message.received.containsKey(receiver)) {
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

	private boolean isOwed(SentMessage message, MemberRun receiver) {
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

	private boolean isCutOff(MemberRun run, SentMessage message) {
		return this.cluster.disturbances.cutOff(run, message.at);
	}

	private @Nullable String excessReport(MemberRun receiver, Map<Account, Integer> undelivered) {
		for (Node sender : this.cluster.nodes()) {
			Account account = new Account(sender.name, receiver);
			long reported = this.cluster.ledger.reported(account);
			int missing = undelivered.getOrDefault(account, 0);
			if (reported > missing) {
				return reported + " of " + account + " are reported as lost, but " + missing + " are missing";
			}
		}
		return null;
	}

	private @Nullable String unreported(Map<Account, List<SentMessage>> owed) {
		for (Map.Entry<Account, List<SentMessage>> entry : owed.entrySet()) {
			List<SentMessage> missing = entry.getValue();
			long open = missing.size() - this.cluster.ledger.reported(entry.getKey());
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
