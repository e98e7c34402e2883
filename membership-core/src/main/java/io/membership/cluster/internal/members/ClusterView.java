package io.membership.cluster.internal.members;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

import io.membership.MemberStatus;
import io.membership.cluster.internal.AnnouncedTags;
import io.membership.gossip.Member;
import org.jspecify.annotations.Nullable;

/**
 * The table of members, for the event loop and for readers on other threads. It survives
 * a restart of this member. Thread-safe; only the event loop writes, except for
 * {@link #addLocalMember}.
 */
public final class ClusterView {

	private final Map<String, MemberEntry> members = Collections.synchronizedMap(new LinkedHashMap<>());

	private final AtomicLong version = new AtomicLong();

	void put(MemberEntry member) {
		this.members.put(member.name(), member);
		this.version.incrementAndGet();
	}

	/**
	 * Adds the local member as soon as it has started, unless the event loop has added it
	 * already. It keeps the status time of its previous run.
	 */
	public void addLocalMember(Member self, Map<String, String> tags) {
		this.members.compute(self.name(), (name, before) -> (before != null && before.isPresent()) ? before
				: MemberEntry.alive(self, AnnouncedTags.of(tags), (before != null) ? before.statusTime() : 0));
		this.version.incrementAndGet();
	}

	void remove(String name) {
		this.members.remove(name);
		this.version.incrementAndGet();
	}

	/** Returns a number that grows after each change. */
	long version() {
		return this.version.get();
	}

	public @Nullable MemberEntry get(String name) {
		return this.members.get(name);
	}

	/** Returns a copy, in the order in which the members became known. */
	public Collection<MemberEntry> all() {
		return List.copyOf(this.members.values());
	}

	boolean anyMatch(Predicate<MemberEntry> condition) {
		synchronized (this.members) {
			return this.members.values().stream().anyMatch(condition);
		}
	}

	int size() {
		return this.members.size();
	}

	public List<MemberEntry> sortedByName() {
		return all().stream().sorted(Comparator.comparing(MemberEntry::name)).toList();
	}

	public int count(MemberStatus state) {
		return (int) all().stream().filter((member) -> member.state() == state).count();
	}

}
