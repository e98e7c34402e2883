package io.membership.jobs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.membership.ClusterMember;
import io.membership.internal.MemberDetails;

/**
 * Detects that many members fail together, and that they return. Gossip cannot
 * distinguish a partition from simultaneous crashes, so neither can this class. Driven by
 * polling; has no clock.
 */
final class SplitTracker {

	/** Minimum number of failures that count as a split. */
	private static final int LEAST = 2;

	/** The failures must also amount to the cluster size divided by this. */
	private static final int LEAST_PART = 10;

	/** Members that change together, collected until no more follow. */
	private static final class Wave {

		private static final long QUIET_NANOS = 5_000_000_000L;

		private static final long LONGEST_NANOS = 60_000_000_000L;

		private final Set<String> names = new HashSet<>();

		private long first;

		private long last;

		void add(String name, long now) {
			this.first = this.names.isEmpty() ? now : this.first;
			if (this.names.add(name)) {
				this.last = now;
			}
		}

		/**
		 * Returns whether no other member will follow.
		 * @param expected whether another one is about to
		 */
		boolean isOver(long now, boolean expected) {
			return !this.names.isEmpty()
					&& ((!expected && now - this.last >= QUIET_NANOS) || now - this.first >= LONGEST_NANOS);
		}

	}

	private Set<String> present = Set.of();

	private final Set<String> separated = new HashSet<>();

	private Wave failing = new Wave();

	private Wave returning = new Wave();

	/**
	 * Compares the members with those of the previous poll.
	 * @param members all known members
	 * @param now the time
	 * @return the split or the merge that is now complete
	 */
	List<CoordinationEvent> poll(List<ClusterMember> members, long now) {
		Set<String> seen = new HashSet<>();
		Set<String> failed = new HashSet<>();
		for (ClusterMember member : members) {
			if (member.isPresent()) {
				seen.add(member.name());
			}
			else if (member.hasFailed()) {
				failed.add(member.name());
			}
		}
		failed.stream().filter(this.present::contains).forEach((name) -> this.failing.add(name, now));
		this.failing.names.retainAll(failed);
		this.separated.stream().filter(seen::contains).forEach((name) -> this.returning.add(name, now));
		this.returning.names.retainAll(seen);
		this.separated.retainAll(failed);
		this.present = seen;
		List<CoordinationEvent> events = new ArrayList<>();
		if (this.failing.isOver(now, members.stream().map(MemberDetails::of).anyMatch(MemberDetails::suspect))) {
			if (this.failing.names.size() >= Math.max(LEAST, (seen.size() + failed.size()) / LEAST_PART)) {
				this.separated.addAll(this.failing.names);
				events.add(new CoordinationEvent.Split(named(members, this.failing.names)));
			}
			this.failing = new Wave();
		}
		if (this.returning.isOver(now, false)) {
			events.add(new CoordinationEvent.Merged(named(members, this.returning.names)));
			this.returning = new Wave();
		}
		return events;
	}

	private static List<ClusterMember> named(List<ClusterMember> members, Set<String> names) {
		return members.stream().filter((member) -> names.contains(member.name())).toList();
	}

}
