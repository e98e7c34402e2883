package io.membership.coordination;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.membership.ClusterMember;

/** Detects changes of the oldest member and of key owners by polling. */
final class OwnerTracker {

	private final WatchedKeys watched;

	private final Map<OwnedKey, Optional<ClusterMember>> owners = new HashMap<>();

	private Optional<ClusterMember> oldest = Optional.empty();

	OwnerTracker(WatchedKeys watched) {
		this.watched = watched;
	}

	/**
	 * Compares the current assignment with that of the previous poll.
	 * @param members all known members
	 * @param excluded names of members that own nothing
	 * @param quorum whether this member has a quorum; without it there are no owners
	 * @return the changes
	 */
	List<CoordinationEvent> look(List<ClusterMember> members, Set<String> excluded, boolean quorum) {
		List<CoordinationEvent> events = new ArrayList<>();
		Optional<ClusterMember> first = Owners.oldest(members, Map.of());
		if (first.isPresent() && !isSame(this.oldest, first)) {
			events.add(new CoordinationEvent.OldestChanged(this.oldest, first.get()));
			this.oldest = first;
		}
		this.owners.keySet().retainAll(this.watched.all());
		Map<Map<String, String>, Rendezvous> assignments = new HashMap<>();
		for (OwnedKey ownedKey : this.watched.all()) {
			if (this.watched.takeNew(ownedKey)) {
				this.owners.remove(ownedKey);
			}
			Optional<ClusterMember> owner = quorum
					? assignments.computeIfAbsent(ownedKey.tags(), (tags) -> new Rendezvous(members, tags, excluded))
						.owner(ownedKey.key())
					: Optional.empty();
			Optional<ClusterMember> before = this.owners.getOrDefault(ownedKey, Optional.empty());
			if (!isSame(before, owner)) {
				events.add(new CoordinationEvent.OwnerChanged(ownedKey.key(), ownedKey.tags(), before, owner));
				this.owners.put(ownedKey, owner);
			}
		}
		return events;
	}

	private static boolean isSame(Optional<ClusterMember> one, Optional<ClusterMember> other) {
		return one.map(ClusterMember::name).equals(other.map(ClusterMember::name));
	}

}
