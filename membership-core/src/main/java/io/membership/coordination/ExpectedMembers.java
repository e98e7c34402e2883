package io.membership.coordination;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.membership.ClusterMember;
import org.jspecify.annotations.Nullable;

/**
 * The members of which a quorum needs a majority. This is a dynamic quorum, as in Galera
 * and Akka's keep-majority strategy, so it does not depend on names returning.
 * <ul>
 * <li>A member that has left, or whose process is known to have exited, does not count.
 * <li>While there is a quorum, failed members count only up to the largest number of
 * members that answered at the same time in the last polls. A replacement therefore takes
 * the place of a failed member, and the cluster shrinks to its survivors.
 * <li>Without a quorum, failed members of the last quorum keep counting, because they may
 * be running on the other side of a partition.
 * <li>Of two equal halves, the one with the oldest member wins.
 * </ul>
 * Driven by polling; has no clock.
 */
final class ExpectedMembers {

	/** Tolerates small corrections of the wall clock. */
	private static final Duration TOLERANCE = Duration.ofMinutes(1);

	/**
	 * The result of one poll.
	 *
	 * @param answering number of members that are alive and not suspected
	 * @param required number of members that must answer, after the tie-breaker
	 * @param expected number of members that count
	 */
	record Count(int answering, int required, int expected) {

		boolean isEnough() {
			return this.answering >= this.required;
		}

	}

	/** How long a member is listed after its failure, and how long it counts at least. */
	private record Failure(Instant listedUntil, Instant countsUntil) {
	}

	private static final class Entry {

		/** The member at the latest poll that listed it. */
		private @Nullable ClusterMember member;

		private @Nullable Failure failure;

		/** Whether it has been part of a quorum that this member has seen. */
		private boolean established;

		private boolean answers() {
			return this.failure == null && this.member != null && !this.member.suspect();
		}

	}

	private final QuorumConfig config;

	private final Duration listed;

	private final int stablePolls;

	private final Map<String, Entry> entries = new HashMap<>();

	/** The number of answering members at the latest polls with a quorum. */
	private final Deque<Integer> sizes = new ArrayDeque<>();

	/**
	 * Creates the set.
	 * @param remembered members of the previous run
	 * @param begin the start of this run
	 * @param listed how long failed members are listed
	 * @param stablePolls number of polls with a quorum after which the cluster has shrunk
	 */
	ExpectedMembers(QuorumConfig config, Set<String> remembered, Instant begin, Duration listed, int stablePolls) {
		this.config = config;
		this.listed = listed;
		this.stablePolls = stablePolls;
		for (String name : remembered) {
			Entry entry = new Entry();
			entry.failure = new Failure(begin, begin.plus(Collections.max(List.of(listed, config.window()))));
			entry.established = true;
			this.entries.put(name, entry);
		}
	}

	/**
	 * Updates the set.
	 * @param members all listed members
	 * @param now the time
	 * @param peerHasQuorum whether a member that answers reports a quorum. Its history
	 * may differ, and this member then adopts its result
	 * @return the numbers that decide on the quorum
	 */
	Count look(List<ClusterMember> members, Instant now, boolean peerHasQuorum) {
		Map<String, ClusterMember> byName = new HashMap<>();
		for (ClusterMember member : members) {
			byName.put(member.name(), member);
			if (member.isPresent()) {
				this.entries.computeIfAbsent(member.name(), (name) -> new Entry());
			}
		}
		this.entries.entrySet().removeIf((entry) -> !update(entry.getValue(), byName.get(entry.getKey()), now));
		Count count = count();
		if (count.isEnough() || peerHasQuorum) {
			shrink(count.answering());
		}
		else if (!this.sizes.isEmpty()) {
			int largest = Collections.max(this.sizes);
			this.sizes.clear();
			this.sizes.add(largest);
		}
		if (!count.isEnough() && 2 * count.answering() == count.expected()) {
			// the half that has lost a tie waits for the window only
			this.entries.values().removeIf((entry) -> entry.failure != null && now.isAfter(entry.failure.countsUntil));
		}
		return count();
	}

	/** Returns whether the member still counts. */
	private boolean update(Entry entry, @Nullable ClusterMember member, Instant now) {
		if (member == null) {
			// one that disappears before it is due to be reaped was removed by an
			// operator
			Failure failure = entry.failure;
			return failure != null && !now.isBefore(failure.listedUntil.minus(TOLERANCE))
					&& now.isBefore(failure.countsUntil);
		}
		entry.member = member;
		if (member.isPresent()) {
			entry.failure = null;
			return true;
		}
		Instant reapAt = member.reapAt();
		entry.failure = new Failure((reapAt != null) ? reapAt : member.since().plus(this.listed),
				member.since().plus(this.config.window()));
		return entry.established && member.hasFailed() && !member.failureConfirmed();
	}

	private void shrink(int answering) {
		this.entries.values().forEach((entry) -> entry.established = true);
		this.sizes.addLast(answering);
		if (this.sizes.size() > this.stablePolls) {
			this.sizes.removeFirst();
		}
		this.entries.entrySet()
			.stream()
			.filter((entry) -> entry.getValue().failure != null)
			.map(Map.Entry::getKey)
			.sorted()
			.limit(Math.max(0, this.entries.size() - Collections.max(this.sizes)))
			.toList()
			.forEach(this.entries::remove);
	}

	private Count count() {
		int answering = (int) this.entries.values().stream().filter(Entry::answers).count();
		int expected = this.entries.size();
		boolean tie = this.config.isMajority() && 2 * answering == expected;
		return new Count(answering, (tie && winsTie()) ? answering : this.config.required(expected), expected);
	}

	/** Only halves of the same quorum agree on its oldest member. */
	private boolean winsTie() {
		if (!this.entries.values().stream().allMatch((entry) -> entry.established && entry.member != null)) {
			return false;
		}
		return this.entries.values()
			.stream()
			.min(Comparator.comparing((entry) -> Objects.requireNonNull(entry.member), Owners.BY_AGE))
			.filter(Entry::answers)
			.isPresent();
	}

}
