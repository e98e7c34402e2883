package io.membership.remedies;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

import io.membership.ClusterMember;
import io.membership.remedies.RemediationState.Phase;
import org.jspecify.annotations.Nullable;

/**
 * Typed access to the {@link RemediationStore}: remediation states, candidates for the
 * acting member, the latest pause or resume command, and the event history. Confined to
 * the event loop.
 */
final class RemediationLog {

	private final RemediationStore store;

	RemediationLog(RemediationStore store) {
		this.store = store;
	}

	/** Returns the remediation states by member name. */
	Map<String, StoreEntry> remediations() {
		Map<String, StoreEntry> remediations = new TreeMap<>();
		this.store.withPrefix(RemediationStore.REMEDIATION)
			.forEach((key, entry) -> remediations.put(key.substring(RemediationStore.REMEDIATION.length()), entry));
		return remediations;
	}

	/** Returns the names of the members that are being remediated. */
	Set<String> remediated() {
		return names((name, state) -> state.phase() != Phase.OVER);
	}

	/** Returns the members that were reaped during their remediation. */
	Set<String> lost() {
		return names((name, state) -> state.isOpen() && this.store.isLost(name));
	}

	private Set<String> names(BiPredicate<String, RemediationState> which) {
		Set<String> names = new HashSet<>();
		remediations().forEach((name, entry) -> {
			if (which.test(name, entry.state())) {
				names.add(name);
			}
		});
		return names;
	}

	/** Returns the remediation state of a member, if any. */
	@Nullable StoreEntry state(String member) {
		return this.store.get(RemediationStore.REMEDIATION + member);
	}

	/**
	 * Updates the remediation state of a member.
	 * @param member the member name
	 * @param state the new state
	 * @param disseminated called once the update has been disseminated, or {@code null}
	 */
	void update(String member, RemediationState state, @Nullable Runnable disseminated) {
		this.store.put(RemediationStore.REMEDIATION + member, 1, state, disseminated);
	}

	/** Returns the latest pause or resume command. */
	@Nullable RemedyEvent order() {
		StoreEntry entry = this.store.get(RemediationStore.PAUSE);
		return (entry != null) ? ((StoreValue.Entry) entry.value()).event() : null;
	}

	/** Replaces the pause or resume command. */
	void order(RemedyEvent event) {
		this.store.put(RemediationStore.PAUSE, 1, new StoreValue.Entry(event), null);
	}

	/** Returns the most recent events, oldest first. */
	List<RemedyEvent> history() {
		return this.store.withPrefix(RemediationStore.HISTORY)
			.values()
			.stream()
			.sorted(Comparator.comparingLong(StoreEntry::version))
			.map((entry) -> ((StoreValue.Entry) entry.value()).event())
			.toList();
	}

	/**
	 * Appends an event to the history, replacing the oldest one if the history is full.
	 */
	void append(RemedyEvent event) {
		Map<String, StoreEntry> all = this.store.withPrefix(RemediationStore.HISTORY);
		long last = all.values().stream().mapToLong(StoreEntry::version).max().orElse(0);
		String oldest = IntStream.range(0, RemediationStore.HISTORY_LENGTH)
			.mapToObj((number) -> RemediationStore.HISTORY + number)
			.min(Comparator.comparingLong((key) -> {
				StoreEntry entry = all.get(key);
				return (entry != null) ? entry.version() : 0;
			}))
			.orElseThrow();
		this.store.put(oldest, last + 1, new StoreValue.Entry(event), null);
	}

	/**
	 * Announces whether the local member is ready to act.
	 * @param self the member name
	 * @param since when its remediation loop started
	 * @param ready whether it passes its self-check
	 */
	void announce(String self, long since, boolean ready) {
		ClusterMember member = this.store.member(self);
		StoreEntry entry = this.store.get(RemediationStore.ACTOR + self);
		if (member != null) {
			StoreValue.Actor actor = new StoreValue.Actor(member.runId(), since, ready);
			if (entry == null || !entry.value().equals(actor)) {
				this.store.put(RemediationStore.ACTOR + self, 1, actor, null);
			}
		}
	}

	/**
	 * Returns the candidates for the acting member in order of preference: locally
	 * healthy members first, then by age.
	 */
	List<String> actors() {
		record Candidate(String name, StoreValue.Actor actor) {
		}
		List<Candidate> candidates = new ArrayList<>();
		for (ClusterMember member : this.store.members()) {
			StoreEntry entry = this.store.get(RemediationStore.ACTOR + member.name());
			if (entry != null && member.isPresent() && entry.value() instanceof StoreValue.Actor actor
					&& actor.run() == member.runId()) {
				candidates.add(new Candidate(member.name(), actor));
			}
		}
		candidates.sort(Comparator.comparing((Candidate each) -> !each.actor().ready())
			.thenComparingLong((each) -> each.actor().since())
			.thenComparing(Candidate::name));
		return candidates.stream().map(Candidate::name).toList();
	}

}
