package io.membership.jobs;

import java.util.List;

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
	 * The members that can own keys, or their tags, have changed, so {@link Owners} may
	 * give different answers.
	 *
	 * @param candidates the members, sorted by name; empty if this member has no quorum
	 */
	record CandidatesChanged(List<ClusterMember> candidates) implements CoordinationEvent {
	}

}
