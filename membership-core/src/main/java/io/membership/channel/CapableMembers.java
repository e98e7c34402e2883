package io.membership.channel;

import java.util.ArrayList;
import java.util.List;

import io.membership.runtime.NameTable;
import org.jspecify.annotations.Nullable;

/**
 * The present members, other than this one, that support channels. Confined to the event
 * loop.
 */
final class CapableMembers {

	private final NameTable<ChannelMember> members = new NameTable<>(ChannelMember::name);

	/**
	 * Adds a member or replaces its earlier state.
	 * @return whether the member is new
	 */
	boolean put(ChannelMember member) {
		return this.members.put(member) == null;
	}

	/**
	 * Removes a member.
	 * @return whether it was present
	 */
	boolean remove(String name) {
		return this.members.remove(name) != null;
	}

	@Nullable ChannelMember get(String name) {
		return this.members.get(name);
	}

	boolean contains(String name) {
		return this.members.get(name) != null;
	}

	/** Returns a copy, in the order in which the members appeared. */
	List<ChannelMember> all() {
		return new ArrayList<>(this.members.values());
	}

	boolean isEmpty() {
		return this.members.size() == 0;
	}

	int size() {
		return this.members.size();
	}

}
