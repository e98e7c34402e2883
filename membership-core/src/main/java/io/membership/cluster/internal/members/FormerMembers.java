package io.membership.cluster.internal.members;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

import io.membership.internal.spi.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for the memory of failed and left members, which are retained for a day by
 * default. When the budget is exhausted, the oldest is evicted. Confined to the event
 * loop.
 */
final class FormerMembers {

	/** Memory for a member in this layer, without its name and tags. */
	private static final int MEMBER_OVERHEAD_BYTES = 800;

	/** Estimated bytes of memory for each byte of a member's name and encoded tags. */
	private static final int NAME_AND_TAG_SIZE_FACTOR = 3;

	private final MemoryBudget.Share memory;

	/** The estimated memory of each failed or left member, in order of departure. */
	private final SequencedMap<String, Integer> bytesByMember = new LinkedHashMap<>();

	FormerMembers(MemoryBudget.Share memory) {
		this.memory = memory;
	}

	/** Records that a member is gone. */
	void add(MemberEntry entry) {
		remove(entry.name());
		int cost = MEMBER_OVERHEAD_BYTES
				+ NAME_AND_TAG_SIZE_FACTOR * (entry.name().length() + entry.member().metadata().length);
		this.memory.adjustUsed(cost);
		this.bytesByMember.put(entry.name(), cost);
	}

	/** Records that a member has returned or was reaped. */
	void remove(String name) {
		Integer cost = this.bytesByMember.remove(name);
		if (cost != null) {
			this.memory.adjustUsed(-cost);
		}
	}

	/** Returns the member to evict, or {@code null} if all fit into the budget. */
	@Nullable String nextToEvict() {
		boolean full = this.memory.used() > this.memory.limit();
		return (full && !this.bytesByMember.isEmpty()) ? this.bytesByMember.firstEntry().getKey() : null;
	}

}
