package io.membership.leadership.internal.voter;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.membership.internal.SafeText;
import io.membership.leadership.internal.consensus.VoterGroup;
import io.membership.leadership.internal.voter.GossipedVoters.Voter;

/**
 * Decides which group a voter without a log enters.
 * <p>
 * A new group requires all configured voters, and its ID is derived from their IDs, so
 * they arrive at the same one without a message. A voter ID enters only one group, so two
 * groups cannot share a majority.
 */
final class Bootstrap {

	private Bootstrap() {
	}

	/**
	 * Decides for a voter that has no log.
	 * @param self the identity of the voter
	 * @param present the voters that gossip lists as present
	 */
	static Decision chooseGroup(VoterFile self, List<Voter> present) {
		List<Voter> others = present.stream().filter((voter) -> !voter.name().equals(self.member())).toList();
		List<String> differing = namesOf(others, (voter) -> !voter.tag().voterListHash().equals(self.voterListHash()));
		if (!differing.isEmpty()) {
			return new Refuse("membership.leadership.voters is " + self.voters() + " here, but differs on " + differing
					+ ". Use the same list on all voters");
		}
		List<Voter> named = others.stream().filter((voter) -> self.voters().contains(voter.name())).toList();
		List<String> ids = Stream.concat(Stream.of(self.id()), named.stream().map(Voter::id)).sorted().toList();
		UUID newGroup = VoterFile.hashOf(ids);
		List<UUID> groups = named.stream().map((voter) -> voter.tag().group()).filter(Objects::nonNull).toList();
		if (ids.size() == self.voters().size() && groups.stream().allMatch(newGroup::equals)) {
			return new Enter(new VoterGroup(newGroup, ids));
		}
		for (UUID group : groups) {
			if (Collections.frequency(groups, group) > self.voters().size() / 2) {
				return new Enter(new VoterGroup(group, List.of()));
			}
		}
		List<String> missing = new ArrayList<>(self.voters());
		ids.forEach((id) -> missing.remove(VoterFile.memberNameOf(id)));
		return !missing.isEmpty() ? new Wait("waiting for the voters " + missing)
				: new Refuse(
						"only " + namesOf(named, (voter) -> voter.tag().group() != null) + " still have a log, which "
								+ "is not a majority. Stop all voters, empty their directories, and start them again");
	}

	private static List<String> namesOf(List<Voter> voters, Predicate<Voter> condition) {
		return voters.stream().filter(condition).map((voter) -> SafeText.of(voter.name())).toList();
	}

	sealed interface Decision {

	}

	/** Start in a group. Without voters, it exists and its leader must add this one. */
	record Enter(VoterGroup group) implements Decision {
	}

	/** Other voters have yet to start. */
	record Wait(String reason) implements Decision {
	}

	/** An operator has to act. */
	record Refuse(String reason) implements Decision {
	}

}
