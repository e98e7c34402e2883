package io.membership.jobs.event;

import java.util.List;

import io.membership.ClusterMember;
import io.membership.jobs.Owners;

/**
 * Published when keys may have different {@link Owners}: when the quorum first forms, and
 * within a second after a candidate has joined, has gone or has changed its tags, or the
 * local member has lost or regained its quorum. Ask {@link Owners} again for the keys
 * that you use, or for the oldest member.
 * <p>
 * An event follows every change that a call of {@link Owners} has seen, even if the
 * change was undone at once, so two events in a row can list the same candidates. A
 * suspicion alone causes no event, and none is published once the application is shutting
 * down.
 *
 * @since 0.1.0
 */
public final class OwnersChangedEvent extends CoordinationApplicationEvent {

	private final List<ClusterMember> candidates;

	/**
	 * Creates the event.
	 * @param candidates the members that can own keys
	 */
	public OwnersChangedEvent(List<ClusterMember> candidates) {
		super(candidates);
		this.candidates = candidates;
	}

	/**
	 * Returns the members that can own keys. Their names and tags are untrusted text.
	 * @return the members, sorted by name; empty if the local member has no quorum
	 */
	public List<ClusterMember> getCandidates() {
		return this.candidates;
	}

	@Override
	public String toString() {
		return "OwnersChangedEvent[" + this.candidates + "]";
	}

}
