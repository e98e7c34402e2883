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
	 * The members that can own keys, or their tags, have changed, so {@link Owners} may
	 * give different answers.
	 *
	 * @param candidates the members, sorted by name; empty if this member has no quorum
	 */
	record CandidatesChanged(List<ClusterMember> candidates) implements CoordinationEvent {
	}

}
