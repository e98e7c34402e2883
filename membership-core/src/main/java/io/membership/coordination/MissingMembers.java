package io.membership.coordination;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.membership.ClusterMember;

/**
 * Counts members that are no longer listed but may still be running on the other side of
 * a partition: failed members that were reaped, and members from the previous run that
 * have not been seen again. Each counts for a while after it failed. A member that
 * disappears from the list early was removed by an operator and does not count. Driven by
 * polling; has no clock.
 */
final class MissingMembers {

	/** Tolerates small corrections of the wall clock. */
	private static final Duration TOLERANCE = Duration.ofMinutes(1);

	/**
	 * This many names, and two for each listed member, are enough to prove that the
	 * others are no majority.
	 */
	private static final int LEAST_ROOM = 1000;

	/** How long a member is listed after its failure, and how long it counts. */
	private record Failure(Instant listedUntil, Instant countsUntil) {

		private boolean isOver(Instant now) {
			return now.isBefore(this.listedUntil.minus(TOLERANCE)) || !now.isBefore(this.countsUntil);
		}

	}

	private final Duration listed;

	private final Duration window;

	private final Map<String, Failure> failures = new HashMap<>();

	/**
	 * Creates the counter.
	 * @param remembered members of the previous run
	 * @param begin the start of this run
	 * @param listed how long failed members are listed
	 * @param window how long failed members count at least
	 */
	MissingMembers(Set<String> remembered, Instant begin, Duration listed, Duration window) {
		this.listed = listed;
		this.window = window;
		Instant end = begin.plus((listed.compareTo(window) > 0) ? listed : window);
		remembered.forEach((name) -> this.failures.put(name, new Failure(begin, end)));
	}

	/**
	 * Compares the members with those of the previous poll.
	 * @param members all listed members
	 * @param now the time
	 * @return the number of members that are missing and not listed
	 */
	int look(List<ClusterMember> members, Instant now) {
		Set<String> listedNames = new HashSet<>();
		for (ClusterMember member : members) {
			if (member.hasFailed()) {
				listedNames.add(member.name());
				this.failures.put(member.name(), failureOf(member));
			}
			else {
				this.failures.remove(member.name());
			}
		}
		int missing = 0;
		int room = LEAST_ROOM + 2 * members.size();
		for (Iterator<Map.Entry<String, Failure>> all = this.failures.entrySet().iterator(); all.hasNext();) {
			Map.Entry<String, Failure> next = all.next();
			if (listedNames.contains(next.getKey())) {
				continue;
			}
			if (next.getValue().isOver(now) || missing == room) {
				all.remove();
			}
			else {
				missing++;
			}
		}
		return missing;
	}

	private Failure failureOf(ClusterMember member) {
		Instant end = member.reapAt();
		return new Failure((end != null) ? end : member.since().plus(this.listed), member.since().plus(this.window));
	}

}
