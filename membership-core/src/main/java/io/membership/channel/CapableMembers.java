package io.membership.channel;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.ClusterMember;
import org.jspecify.annotations.Nullable;

/**
 * The live members, other than this one, that support channels. Confined to the event
 * loop.
 */
final class CapableMembers {

	private final Map<String, ClusterMember> members = new LinkedHashMap<>();

	/**
	 * Adds a member or replaces its earlier state.
	 * @return whether the member is new
	 */
	boolean put(ClusterMember member) {
		return this.members.put(member.name(), member) == null;
	}

	void remove(String name) {
		this.members.remove(name);
	}

	void clear() {
		this.members.clear();
	}

	@Nullable ClusterMember get(String name) {
		return this.members.get(name);
	}

	boolean contains(String name) {
		return this.members.containsKey(name);
	}

	/** Returns a copy, in the order in which the members appeared. */
	List<ClusterMember> all() {
		return new ArrayList<>(this.members.values());
	}

	boolean isEmpty() {
		return this.members.isEmpty();
	}

	int size() {
		return this.members.size();
	}

}
