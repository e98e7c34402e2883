package io.membership.leadership.internal.voter;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.membership.ClusterMember;
import io.membership.internal.MemberDetails;
import io.membership.internal.SafeText;
import io.membership.leadership.internal.consensus.ConsensusVoter;
import io.membership.leadership.internal.session.VoterConnection;
import io.membership.leadership.internal.table.Command;
import io.membership.leadership.internal.table.Session;
import io.membership.leadership.internal.voter.GossipedVoters.Seen;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's housekeeping: advances the clock, ends the sessions of members that gossip
 * declares failed, and replaces voters one at a time. A voter loses its seat when its
 * member leaves, is reaped, or returns with an empty directory, and after a confirmed
 * crash if a spare is ready. A voter that is merely silent keeps its seat.
 */
final class Custodian {

	private static final Logger logger = LoggerFactory.getLogger(Custodian.class);

	private final GossipedVoters gossip;

	private final VoterConnection connection;

	private final ReplicatedTable table;

	private final UUID group;

	private final int expect;

	/** Members that the cluster has forgotten while this process was running. */
	private final Set<String> forgotten = ConcurrentHashMap.newKeySet();

	Custodian(GossipedVoters gossip, VoterConnection connection, ReplicatedTable table, UUID group, int expect) {
		this.gossip = gossip;
		this.connection = connection;
		this.table = table;
		this.group = group;
		this.expect = expect;
	}

	/** Records that the cluster has reaped a member. */
	void forgotten(String member) {
		this.forgotten.add(member);
	}

	/**
	 * Expires sessions and lock delays. Called several times a second on the leader.
	 * @throws IOException if the voters do not confirm it; it is retried
	 */
	void endSessions() throws IOException {
		if (this.table.isDue()) {
			this.connection.send(new Command.Tick());
		}
		endFailedSessions();
	}

	/**
	 * Makes the next change of the voters, if any. Called periodically on the leader; can
	 * take long, because a new voter reads the log first.
	 * @param voter the voter of this member
	 * @throws IOException if the voters do not confirm the change; it is retried
	 */
	void replaceVoter(ConsensusVoter voter) throws IOException {
		List<String> voters = voter.status().voters();
		Optional<List<String>> next = next(voters);
		if (next.isPresent()) {
			logger.info("The voters change from {} to {}", SafeText.of(voters.toString()),
					SafeText.of(next.get().toString()));
			voter.change(next.get());
		}
	}

	private void endFailedSessions() throws IOException {
		Map<String, ClusterMember> members = this.gossip.members()
			.stream()
			.collect(Collectors.toMap(ClusterMember::name, (member) -> member));
		List<Long> ended = this.table.silentSessions()
			.stream()
			.filter((session) -> isGone(members.get(session.member())))
			.map(Session::id)
			.toList();
		if (!ended.isEmpty()) {
			logger.info("{} sessions end, because their members have failed or left", ended.size());
			this.connection.send(new Command.End(ended));
		}
	}

	private static boolean isGone(@Nullable ClusterMember member) {
		return member != null && (member.hasFailed() || member.hasLeft());
	}

	/**
	 * Returns the voters after the next change.
	 * @param voters ids of the current voters
	 * @return the ids; empty if nothing needs to change
	 */
	Optional<List<String>> next(List<String> voters) {
		Map<String, Seen> seen = this.gossip.all().stream().collect(Collectors.toMap(Seen::id, (voter) -> voter));
		List<String> spares = seen.values()
			.stream()
			.filter((other) -> isSpare(other) && !voters.contains(other.id()))
			.map(Seen::id)
			.sorted()
			.toList();
		long seated = voters.size();
		for (String id : voters) {
			String member = VoterFile.member(id);
			Optional<String> successor = spares.stream()
				.filter((spare) -> VoterFile.member(spare).equals(member))
				.findFirst();
			if (successor.isPresent()) {
				logger.warn("The voter {} has lost its storage. It comes back as {}", SafeText.of(id),
						SafeText.of(successor.get()));
				return Optional.of(changed(voters, id, successor.get()));
			}
			if (losesSeat(member, seen.get(id), !spares.isEmpty())) {
				List<String> rest = changed(voters, id, null);
				if (canDecide(rest, seen)) {
					return Optional.of(rest);
				}
				seated--;
			}
		}
		return (seated < this.expect) ? spares.stream().findFirst().map((spare) -> changed(voters, null, spare))
				: Optional.empty();
	}

	private boolean losesSeat(String member, @Nullable Seen voter, boolean spare) {
		if (voter != null) {
			return voter.isDeparting() || (spare && voter.member().failureConfirmed());
		}
		Optional<ClusterMember> known = this.gossip.members()
			.stream()
			.filter((other) -> other.name().equals(member))
			.findFirst();
		return known.isEmpty() ? this.forgotten.contains(member) : known.get().hasLeft();
	}

	/** Whether a majority of these voters runs, and one of them stays. */
	private static boolean canDecide(List<String> voters, Map<String, Seen> seen) {
		List<Seen> present = voters.stream()
			.map(seen::get)
			.filter((voter) -> voter != null && voter.member().isPresent())
			.toList();
		return present.size() > voters.size() / 2 && present.stream().anyMatch(Seen::isStaying);
	}

	/**
	 * A voter that has had a seat is never added again, because it may be about to
	 * discard its log. It becomes a spare under a new id.
	 */
	private boolean isSpare(Seen voter) {
		return voter.isStaying() && !MemberDetails.of(voter.member()).suspect()
				&& this.group.equals(voter.tag().group()) && !voter.tag().begun();
	}

	private static List<String> changed(List<String> voters, @Nullable String removed, @Nullable String added) {
		Set<String> changed = new HashSet<>(voters);
		if (removed != null) {
			changed.remove(removed);
		}
		if (added != null) {
			changed.add(added);
		}
		return changed.stream().sorted().toList();
	}

}
