package io.membership.coordination;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.membership.ClusterMember;

/**
 * A change that {@link Coordination} has detected. Delivered off the event loop, in
 * order.
 *
 * @since 0.1.0
 */
public sealed interface CoordinationEvent {

	/**
	 * This member has gained, regained or lost its quorum.
	 * 
	 * @param status the quorum as the member knows it
	 */
	record QuorumChanged(QuorumStatus status) implements CoordinationEvent {
	}

	/**
	 * Many members have failed together: the network is split, or they have crashed.
	 *
	 * @param members the members that failed, sorted by name
	 */
	record Split(List<ClusterMember> members) implements CoordinationEvent {
	}

	/**
	 * Members that had failed together are back.
	 *
	 * @param members the members that came back, sorted by name
	 */
	record Merged(List<ClusterMember> members) implements CoordinationEvent {
	}

	/**
	 * The oldest member has changed.
	 * 
	 * @param previous the previous oldest member; empty at the start
	 * @param oldest the oldest member
	 */
	record OldestChanged(Optional<ClusterMember> previous, ClusterMember oldest) implements CoordinationEvent {
	}

	/**
	 * The owner of a watched key has changed.
	 * 
	 * @param key the key
	 * @param tags the tags that an owner must have
	 * @param previous the previous owner; empty if there was none, and in the first event
	 * after {@link Owners#watch}
	 * @param owner the owner; empty if this member has no quorum, or none can own the key
	 */
	record OwnerChanged(String key, Map<String, String> tags, Optional<ClusterMember> previous,
			Optional<ClusterMember> owner) implements CoordinationEvent {
	}

}
