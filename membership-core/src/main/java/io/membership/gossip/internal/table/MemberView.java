package io.membership.gossip.internal.table;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;

import io.membership.MemberStatus;
import io.membership.gossip.Member;
import org.jspecify.annotations.Nullable;

/**
 * The membership as readers on other threads see it. The event loop puts immutable
 * members in and keeps counts; a reader rebuilds the lists, at most once per change.
 */
public final class MemberView {

	private record Lists(long version, List<Member> present, List<Member> all) {
	}

	private final Map<String, Member> members = Collections.synchronizedMap(new LinkedHashMap<>());

	private final AtomicIntegerArray countsByStatus = new AtomicIntegerArray(MemberStatus.values().length);

	private final AtomicLong version = new AtomicLong();

	private volatile Lists cachedLists = new Lists(0, List.of(), List.of());

	/** Adds or replaces a member. Called by the event loop only. */
	public void put(Member member) {
		Member before = this.members.put(member.name(), member);
		if (before != null) {
			this.countsByStatus.decrementAndGet(before.status().ordinal());
		}
		this.countsByStatus.incrementAndGet(member.status().ordinal());
		this.version.incrementAndGet();
	}

	/** Removes a member. Called by the event loop only. */
	void remove(String name) {
		Member before = this.members.remove(name);
		if (before != null) {
			this.countsByStatus.decrementAndGet(before.status().ordinal());
		}
		this.version.incrementAndGet();
	}

	public @Nullable Member get(String name) {
		return this.members.get(name);
	}

	public List<Member> present() {
		return currentLists().present();
	}

	public List<Member> all() {
		return currentLists().all();
	}

	public int count(MemberStatus status) {
		return this.countsByStatus.get(status.ordinal());
	}

	private Lists currentLists() {
		Lists current = this.cachedLists;
		// read first: a change while the lists are built makes the next reader rebuild
		long wanted = this.version.get();
		if (current.version() == wanted) {
			return current;
		}
		List<Member> all = List.copyOf(this.members.values());
		Lists built = new Lists(wanted, all.stream().filter((member) -> member.status().isPresent()).toList(), all);
		this.cachedLists = built;
		return built;
	}

}
