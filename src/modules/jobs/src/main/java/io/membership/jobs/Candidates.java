package io.membership.jobs;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import io.membership.ClusterMember;
import io.membership.internal.spi.MemberDetails;

/**
 * The members that can own keys. {@link Owners} and its event both read them from here,
 * so every change that a caller has seen is published, even if it is undone before the
 * next poll. Thread-safe.
 */
final class Candidates {

	/** The candidates, and the objects from which they were selected. */
	private record Selection(List<ClusterMember> eligible, Set<String> excluded, List<ClusterMember> candidates) {
	}

	/** What an answer depends on. The status is left out, so a suspicion is no change. */
	private record Identity(String name, long runId, InetSocketAddress address, Map<String, String> tags) {
	}

	private final Supplier<List<ClusterMember>> eligibleMembers;

	private final Supplier<Set<String>> excludedNames;

	private volatile Selection selection = new Selection(List.of(), Set.of(), List.of());

	private boolean changed;

	/**
	 * Creates the candidates. Each supplier returns the same instance for as long as its
	 * contents do not change.
	 * @param eligibleMembers the members that may be given work, sorted by name
	 * @param excludedNames the names of those that own nothing
	 */
	Candidates(Supplier<List<ClusterMember>> eligibleMembers, Supplier<Set<String>> excludedNames) {
		this.eligibleMembers = eligibleMembers;
		this.excludedNames = excludedNames;
	}

	/** Returns the candidates, as the same instance until a supplier's result changes. */
	@SuppressWarnings("ReferenceEquality")
	List<ClusterMember> current() {
		Selection last = this.selection;
		return (last.eligible() == this.eligibleMembers.get() && last.excluded() == this.excludedNames.get())
				? last.candidates() : select();
	}

	/** Reads the suppliers under the lock, so that an older list cannot win a race. */
	private synchronized List<ClusterMember> select() {
		List<ClusterMember> eligible = this.eligibleMembers.get();
		Set<String> excluded = this.excludedNames.get();
		List<ClusterMember> candidates = eligible.stream()
			.filter((member) -> !excluded.contains(member.name()))
			.toList();
		this.changed |= !identitiesOf(candidates).equals(identitiesOf(this.selection.candidates()));
		this.selection = new Selection(eligible, excluded, candidates);
		return candidates;
	}

	/** Returns the candidates if they have changed since the previous call. */
	synchronized Optional<List<ClusterMember>> takeIfChanged() {
		List<ClusterMember> candidates = current();
		boolean wasChanged = this.changed;
		this.changed = false;
		return wasChanged ? Optional.of(candidates) : Optional.empty();
	}

	private static List<Identity> identitiesOf(List<ClusterMember> members) {
		return members.stream()
			.map((member) -> new Identity(member.name(), MemberDetails.of(member).runId(), member.address(),
					member.tags()))
			.toList();
	}

}
