package io.membership.jobs;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import io.membership.ClusterMember;
import io.membership.internal.spi.MemberDetails;
import io.membership.internal.spi.StableHash;

/**
 * Assigns keys to the members of one view by rendezvous hashing (Thaler and Ravishankar,
 * 1998): each member gets a score from its name and the key, and the highest score wins.
 * Members with the same view therefore choose the same owner, and a member that joins or
 * leaves moves only its own keys. Immutable.
 */
final class Rendezvous {

	private final List<ClusterMember> knownMembers;

	/**
	 * Sorted by name, which breaks ties. Wrapped in {@link Optional} in advance, so that
	 * lookups do not allocate.
	 */
	private final List<Optional<ClusterMember>> candidates;

	private final long[] nameHashes;

	/**
	 * Prepares the assignment. Only members that are alive or suspected own keys, so a
	 * leaving member hands its keys over.
	 * @param knownMembers all known members
	 * @param tags tags that an owner must have
	 */
	Rendezvous(List<ClusterMember> knownMembers, Map<String, String> tags) {
		this(knownMembers, isEligible(MemberDetails.tagsIncluding(tags)));
	}

	private Rendezvous(List<ClusterMember> knownMembers, Predicate<ClusterMember> filter) {
		List<ClusterMember> eligible = knownMembers.stream()
			.filter(filter)
			.sorted(Comparator.comparing(ClusterMember::name))
			.toList();
		this.knownMembers = knownMembers;
		this.candidates = eligible.stream().map(Optional::of).toList();
		this.nameHashes = eligible.stream().mapToLong((member) -> StableHash.of(member.name())).toArray();
	}

	/** Assigns keys to the given members, whatever their status. */
	static Rendezvous among(List<ClusterMember> candidates) {
		return new Rendezvous(candidates, (member) -> true);
	}

	private static Predicate<ClusterMember> isEligible(Predicate<Map<String, String>> hasTags) {
		return (member) -> member.status().isEligibleForWork() && hasTags.test(member.tags());
	}

	/** Returns whether this was built from this very list. */
	@SuppressWarnings("ReferenceEquality")
	boolean isBuiltFrom(List<ClusterMember> members) {
		return this.knownMembers == members;
	}

	/** Returns the members that can own a key, sorted by name. */
	List<ClusterMember> candidates() {
		return this.candidates.stream().map(Optional::orElseThrow).toList();
	}

	Optional<ClusterMember> owner(String key) {
		long keyHash = StableHash.of(key);
		int best = -1;
		long highest = Long.MIN_VALUE;
		for (int i = 0; i < this.nameHashes.length; i++) {
			long score = StableHash.of(keyHash, this.nameHashes[i]);
			if (score > highest || best < 0) {
				highest = score;
				best = i;
			}
		}
		return (best >= 0) ? this.candidates.get(best) : Optional.empty();
	}

	/** Returns up to {@code count} owners, in order of preference. */
	List<ClusterMember> owners(String key, int count) {
		long keyHash = StableHash.of(key);
		return IntStream.range(0, this.nameHashes.length)
			.boxed()
			.sorted(Comparator.<Integer>comparingLong((i) -> StableHash.of(keyHash, this.nameHashes[i])).reversed())
			.limit(count)
			.map((i) -> this.candidates.get(i).orElseThrow())
			.toList();
	}

}
