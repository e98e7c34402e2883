package io.membership.channel.internal.map.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Says which values a map may have. It knows no clocks or versions, only which writes a
 * member knew of when it wrote. Any of several concurrent writes may win.
 */
final class Model {

	private final List<Write> writes = new ArrayList<>();

	/** The writes that each running member has made or seen, or that preceded those. */
	private final Map<String, Set<Integer>> knownByMember = new HashMap<>();

	/** The writes that all members must know, including future ones. */
	private final Set<Integer> settled = new HashSet<>();

	/** The writes that an unknown member has taken over, and that a crash may lose. */
	private final Set<Integer> handedOver = new HashSet<>();

	/** Records a write, and returns its number. */
	int write(String member, String key, @Nullable Duration expiresAt) {
		Set<Integer> predecessors = writesOf(key).stream()
			.map(Write::number)
			.filter(known(member)::contains)
			.collect(Collectors.toSet());
		Write write = new Write(this.writes.size(), key, expiresAt, predecessors);
		this.writes.add(write);
		known(member).add(write.number());
		return write.number();
	}

	/** Checks a value that a member returns, and records that the member knows it. */
	void onRead(String member, String key, @Nullable Integer value, Duration now) {
		assertThat(allowed(key, known(member), now)).as("what %s may return for %s", member, key).contains(value);
		if (value != null) {
			known(member).add(value);
			known(member).addAll(this.writes.get(value).predecessors());
		}
	}

	/** Checks that an event does not go back behind the earlier events of its key. */
	void checkOrder(Collection<Integer> earlier, int value) {
		assertThat(earlier).as("the events before that of write %d", value)
			.noneMatch((other) -> other == value || this.writes.get(other).follows(this.writes.get(value)));
	}

	void onFlushed(int write, Collection<String> receivers) {
		receivers.forEach((member) -> known(member).add(write));
	}

	void onStopped(String member) {
		this.handedOver.addAll(known(member));
		this.knownByMember.remove(member);
	}

	void onCrashed(String member) {
		this.handedOver.clear();
		this.knownByMember.remove(member);
	}

	/** Records that all members have had the time to learn what any of them knows. */
	void onSettled() {
		this.settled.addAll(this.handedOver);
		this.knownByMember.values().forEach(this.settled::addAll);
		this.knownByMember.values().forEach((known) -> known.addAll(this.settled));
	}

	/** Returns the values that have been over for a while on their writers. */
	Set<Integer> ended(Duration time) {
		return this.writes.stream()
			.filter((write) -> write.hasEnded(time))
			.map(Write::number)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	/** Returns the results of the writes that no known write follows. */
	private List<@Nullable Integer> allowed(String key, Set<Integer> known, Duration now) {
		List<Write> all = writesOf(key);
		List<Write> binding = all.stream().filter((write) -> known.contains(write.number())).toList();
		List<Write> candidates = all.stream()
			.filter((write) -> binding.stream().noneMatch((other) -> other.follows(write)))
			.toList();
		List<@Nullable Integer> allowed = new ArrayList<>(candidates.stream().map(Write::number).toList());
		if (binding.isEmpty() || candidates.stream().anyMatch((write) -> write.hasEnded(now))) {
			allowed.add(null);
		}
		return allowed;
	}

	private List<Write> writesOf(String key) {
		return this.writes.stream().filter((write) -> write.key().equals(key)).toList();
	}

	private Set<Integer> known(String member) {
		return this.knownByMember.computeIfAbsent(member, (name) -> new HashSet<>(this.settled));
	}

}
