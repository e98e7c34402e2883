package io.membership.coordination;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

import io.membership.ClusterMember;
import io.membership.runtime.StableHash;

/**
 * A key that one of several members owns, chosen by rendezvous hashing: each member gets
 * a score from its name and the key, and the highest one wins. So members with the same
 * view choose the same owner, and a member that comes or goes moves only its own keys.
 *
 * @param key the key
 * @param tags tags that an owner must have
 */
record OwnedKey(String key, Map<String, String> tags) {

	OwnedKey {
		tags = Map.copyOf(tags);
	}

	/**
	 * Chooses the owners among the members that are alive. A leaving member hands its
	 * keys over.
	 * @param members all known members
	 * @param count the largest number of owners
	 * @return the owners, in order of preference
	 */
	List<ClusterMember> owners(List<ClusterMember> members, int count) {
		record Candidate(ClusterMember member, long score) {
		}
		return members.stream()
			.filter((member) -> member.status().isAliveOrSuspect()
					&& member.tags().entrySet().containsAll(this.tags.entrySet()))
			.map((member) -> new Candidate(member, StableHash.of(this.key, member.name())))
			.sorted(Comparator.comparing(Candidate::score, Long::compareUnsigned)
				.reversed()
				.thenComparing((candidate) -> candidate.member().name()))
			.limit(count)
			.map(Candidate::member)
			.toList();
	}

}
