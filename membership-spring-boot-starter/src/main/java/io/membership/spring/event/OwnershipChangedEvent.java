package io.membership.spring.event;

import java.util.Map;
import java.util.Optional;

import io.membership.ClusterMember;
import io.membership.coordination.CoordinationEvent;
import io.membership.coordination.Owners;
import io.membership.spring.LocalNode;

/**
 * Published when the owner of a {@linkplain Owners#watch watched} key changes.
 *
 * @since 0.1.0
 */
public final class OwnershipChangedEvent extends CoordinationApplicationEvent {

	private final CoordinationEvent.OwnerChanged change;

	OwnershipChangedEvent(LocalNode source, CoordinationEvent.OwnerChanged change) {
		super(source);
		this.change = change;
	}

	/**
	 * Returns the key.
	 * @return the key
	 */
	public String getKey() {
		return this.change.key();
	}

	/**
	 * Returns the tags that an owner must have, see {@link Owners#withTags}.
	 * @return the tags; empty if any member can own the key
	 */
	public Map<String, String> getTags() {
		return this.change.tags();
	}

	/**
	 * Returns the previous owner.
	 * @return the member; empty if there was none, and in the first event after
	 * {@link Owners#watch}
	 */
	public Optional<ClusterMember> getPrevious() {
		return this.change.previous();
	}

	/**
	 * Returns the owner.
	 * @return the member, whose name and tags are untrusted text; empty if the local
	 * member has no quorum, or no member can own the key
	 */
	public Optional<ClusterMember> getOwner() {
		return this.change.owner();
	}

	@Override
	public String toString() {
		return "OwnershipChangedEvent[" + getKey() + ", " + getOwner() + "]";
	}

}
