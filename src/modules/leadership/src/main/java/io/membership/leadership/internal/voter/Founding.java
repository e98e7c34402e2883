package io.membership.leadership.internal.voter;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

import io.membership.leadership.internal.voter.GossipedVoters.Seen;
import org.jspecify.annotations.Nullable;

/**
 * Bootstraps the first group of voters without a leader. The voter with the lowest id
 * proposes a group when it sees enough voters; the others agree when they see its
 * proposal. Each voter agrees to one group only, and persists that choice. The group
 * starts when all its voters have agreed, so no voter can start in two groups. A voter
 * that finds a group which formed without it waits until the leader adds it.
 * <p>
 * Two groups could form from twice the expected number of voters, so a voter does not
 * bootstrap while it sees that many. Avoiding voters that cannot see each other is up to
 * the operator.
 */
final class Founding {

	private final int expect;

	/**
	 * Creates the rule.
	 * @param expect number of voters that found a group
	 */
	Founding(int expect) {
		this.expect = expect;
	}

	/** Next action of a voter. */
	sealed interface Decision {

		/**
		 * Check again later.
		 * 
		 * @param reason why, for the log
		 */
		record Wait(String reason) implements Decision {
		}

		/**
		 * Agree to a group, and remember it.
		 *
		 * @param group the group
		 * @param founders ids of its voters
		 */
		record Agree(UUID group, List<String> founders) implements Decision {
		}

		/**
		 * Forget the group, and decide again as another voter. The group can never begin,
		 * because a founder has agreed to another one or does not exist any more.
		 */
		record GiveUp() implements Decision {
		}

		/** Begin, because all founders have agreed. */
		record Begin() implements Decision {
		}

		/**
		 * Wait in a group that exists until its leader adds this voter.
		 *
		 * @param group the group
		 */
		record Join(UUID group) implements Decision {
		}

	}

	/**
	 * Decides for a voter that has no log.
	 * @param self the identity of the voter
	 * @param seen all voters that gossip shows
	 * @return what to do
	 */
	Decision decide(VoterFile self, List<Seen> seen) {
		if (self.group() != null) {
			return agreed(self, self.group(), seen);
		}
		List<Seen> known = seen.stream().filter((voter) -> !voter.member().hasLeft()).toList();
		List<Seen> present = known.stream().filter((voter) -> voter.member().isPresent()).toList();
		Optional<UUID> largest = present.stream()
			.filter((voter) -> voter.tag().begun())
			.collect(Collectors.groupingBy((voter) -> voter.tag().group(), TreeMap::new, Collectors.counting()))
			.entrySet()
			.stream()
			.max(Map.Entry.comparingByValue())
			.map(Map.Entry::getKey);
		// a group shrinks when voters leave, so one of its voters may be a majority
		if (largest.isPresent()) {
			return new Decision.Join(largest.get());
		}
		if (known.stream().anyMatch((voter) -> voter.tag().begun())) {
			return new Decision.Wait(
					"there is a group, but its voters have failed. Restart them, or force them to leave");
		}
		if (known.size() >= 2 * this.expect) {
			return new Decision.Wait("there are " + known.size() + " voters, of which " + this.expect
					+ " could found a group and others another one. Let fewer than " + 2 * this.expect
					+ " members vote until the group has begun");
		}
		return found(self.id(), known, present.stream().map(Seen::id).toList());
	}

	/**
	 * Returns whether all voters of a group have left, so that its spares wait in vain.
	 * @param group the group
	 * @param seen all voters that gossip shows
	 * @return whether the group has ended
	 */
	static boolean hasEnded(@Nullable UUID group, List<Seen> seen) {
		List<Seen> voters = seen.stream()
			.filter((voter) -> voter.tag().begun() && Objects.equals(group, voter.tag().group()))
			.toList();
		return !voters.isEmpty() && voters.stream().allMatch((voter) -> voter.member().hasLeft());
	}

	private Decision found(String self, List<Seen> known, List<String> present) {
		Set<UUID> proposals = known.stream()
			.map((voter) -> voter.tag().group())
			.filter(Objects::nonNull)
			.collect(Collectors.toCollection(TreeSet::new));
		for (UUID proposal : proposals) {
			List<String> founders = founders(proposal, self, present);
			if (founders != null) {
				return new Decision.Agree(proposal, founders);
			}
		}
		if (!proposals.isEmpty()) {
			return new Decision.Wait("another voter knows a group without this one");
		}
		if (present.size() < this.expect) {
			return new Decision.Wait(present.size() + " of " + this.expect + " voters are present");
		}
		List<String> lowest = present.subList(0, this.expect);
		return lowest.get(0).equals(self) ? new Decision.Agree(id(lowest), lowest)
				: new Decision.Wait("the voter " + lowest.get(0) + " proposes the group");
	}

	private static Decision agreed(VoterFile self, UUID group, List<Seen> seen) {
		List<Seen> others = seen.stream().filter((voter) -> !voter.id().equals(self.id())).toList();
		List<String> missing = new ArrayList<>(self.founders());
		missing.remove(self.id());
		others.stream().filter((voter) -> group.equals(voter.tag().group())).map(Seen::id).forEach(missing::remove);
		if (missing.isEmpty()
				|| others.stream().anyMatch((voter) -> group.equals(voter.tag().group()) && voter.tag().begun())) {
			return new Decision.Begin();
		}
		return missing.stream().anyMatch((founder) -> others.stream().anyMatch((other) -> isLost(founder, other)))
				? new Decision.GiveUp()
				: new Decision.Wait("these voters have not agreed to the group: " + String.join(", ", missing));
	}

	/** Whether a founder that has not agreed never will. */
	private static boolean isLost(String founder, Seen seen) {
		return VoterFile.member(founder).equals(seen.member().name())
				&& (!seen.id().equals(founder) || seen.tag().group() != null);
	}

	/** Finds the voters whose group this is, if this voter is one of them. */
	private @Nullable List<String> founders(UUID group, String self, List<String> present) {
		return choose(group, self, present, 0, new ArrayList<>());
	}

	private @Nullable List<String> choose(UUID group, String self, List<String> present, int next,
			List<String> chosen) {
		if (chosen.size() == this.expect) {
			return (chosen.contains(self) && id(chosen).equals(group)) ? List.copyOf(chosen) : null;
		}
		for (int i = next; i <= present.size() - (this.expect - chosen.size()); i++) {
			chosen.add(present.get(i));
			List<String> found = choose(group, self, present, i + 1, chosen);
			if (found != null) {
				return found;
			}
			chosen.remove(chosen.size() - 1);
		}
		return null;
	}

	/** The id of a group follows from its first voters. */
	static UUID id(List<String> founders) {
		return UUID.nameUUIDFromBytes(String.join("\n", founders).getBytes(StandardCharsets.UTF_8));
	}

}
