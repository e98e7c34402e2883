package io.membership.leadership.voter;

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
import io.membership.SafeText;
import io.membership.leadership.consensus.ConsensusVoter;
import io.membership.leadership.session.VoterConnection;
import io.membership.leadership.table.Command;
import io.membership.leadership.table.Session;
import io.membership.leadership.voter.GossipedVoters.Seen;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's housekeeping: advances the clock, ends the sessions of members that gossip
 * declares failed, and replaces voters one at a time. A voter is never replaced merely
 * because it is suspected or has failed, only when the cluster has reaped the member, an
 * operator requests it, or the member returns with an empty directory.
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
	 * Replaces a voter if one has failed. Called periodically on the leader; can take
	 * long, because a new voter reads the log first.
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
		List<Seen> seen = this.gossip.all();
		Set<String> known = this.gossip.members().stream().map(ClusterMember::name).collect(Collectors.toSet());
		for (String id : voters) {
			String member = VoterFile.member(id);
			Optional<Seen> successor = seen.stream()
				.filter((other) -> other.member().name().equals(member) && isReady(other) && !other.id().equals(id))
				.findFirst();
			if (successor.isPresent()) {
				logger.warn("The voter {} has lost its storage. It comes back as {}", SafeText.of(id),
						SafeText.of(successor.get().id()));
				return Optional.of(changed(voters, id, successor.get().id()));
			}
			if (this.forgotten.contains(member) && !known.contains(member) && voters.size() > 1) {
				return Optional.of(changed(voters, id, null));
			}
		}
		return (voters.size() < this.expect) ? seen.stream()
			.filter((other) -> isReady(other) && !voters.contains(other.id()))
			.findFirst()
			.map((added) -> changed(voters, null, added.id())) : Optional.empty();
	}

	private boolean isReady(Seen voter) {
		return voter.member().isPresent() && !voter.member().suspect() && this.group.equals(voter.tag().group());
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
