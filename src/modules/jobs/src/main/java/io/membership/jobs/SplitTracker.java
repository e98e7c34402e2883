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
	private static final int MIN_FAILURES = 2;

	/** The failures must also amount to the cluster size divided by this. */
	private static final int MIN_SPLIT_FRACTION_DIVISOR = 10;

	/** Members that change together, collected until no more follow. */
	private static final class ChangeBatch {

		private static final long QUIET_PERIOD_NANOS = 5_000_000_000L;

		private static final long MAX_DURATION_NANOS = 60_000_000_000L;

		private final Set<String> names = new HashSet<>();

		private long firstAddedAtNanos;

		private long lastAddedAtNanos;

		void add(String name, long now) {
			this.firstAddedAtNanos = this.names.isEmpty() ? now : this.firstAddedAtNanos;
			if (this.names.add(name)) {
				this.lastAddedAtNanos = now;
			}
		}

		/**
		 * Returns whether no other member will follow.
		 * @param expected whether another one is about to
		 */
		boolean isComplete(long now, boolean expected) {
			return !this.names.isEmpty() && ((!expected && now - this.lastAddedAtNanos >= QUIET_PERIOD_NANOS)
					|| now - this.firstAddedAtNanos >= MAX_DURATION_NANOS);
		}

	}

	private Set<String> previouslyPresent = Set.of();

	private final Set<String> separatedMembers = new HashSet<>();

	private ChangeBatch failureBatch = new ChangeBatch();

	private ChangeBatch returnBatch = new ChangeBatch();

	/**
	 * Compares the members with those of the previous poll.
	 * @param members all known members
	 * @param now the time
	 * @return the split or the merge that is now complete
	 */
	List<CoordinationEvent> detectSplitOrMerge(List<ClusterMember> members, long now) {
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
		failed.stream().filter(this.previouslyPresent::contains).forEach((name) -> this.failureBatch.add(name, now));
		this.failureBatch.names.retainAll(failed);
		this.separatedMembers.stream().filter(seen::contains).forEach((name) -> this.returnBatch.add(name, now));
		this.returnBatch.names.retainAll(seen);
		this.separatedMembers.retainAll(failed);
		this.previouslyPresent = seen;
		List<CoordinationEvent> events = new ArrayList<>();
		if (this.failureBatch.isComplete(now,
				members.stream().map(MemberDetails::of).anyMatch(MemberDetails::suspect))) {
			if (this.failureBatch.names.size() >= Math.max(MIN_FAILURES,
					(seen.size() + failed.size()) / MIN_SPLIT_FRACTION_DIVISOR)) {
				this.separatedMembers.addAll(this.failureBatch.names);
				events.add(new CoordinationEvent.Split(filterByName(members, this.failureBatch.names)));
			}
			this.failureBatch = new ChangeBatch();
		}
		if (this.returnBatch.isComplete(now, false)) {
			events.add(new CoordinationEvent.Merged(filterByName(members, this.returnBatch.names)));
			this.returnBatch = new ChangeBatch();
		}
		return events;
	}

	private static List<ClusterMember> filterByName(List<ClusterMember> members, Set<String> names) {
		return members.stream().filter((member) -> names.contains(member.name())).toList();
	}

}
