package io.membership.jobs.event;

import io.membership.jobs.QuorumStatus;

/**
 * Published when the local member no longer sees enough of its cluster, was paused for so
 * long that others may have declared it failed, or has left or withdrawn from the
 * cluster. Stop work that only one part of a split cluster may do.
 * <p>
 * Not published before the first quorum, or when the application shuts down. To stop the
 * work then, also listen for {@code ContextClosedEvent}.
 *
 * @since 0.1.0
 */
public final class QuorumLostEvent extends CoordinationApplicationEvent {

	private final QuorumStatus status;

	/**
	 * Creates the event.
	 * @param status what the member sees
	 */
	public QuorumLostEvent(QuorumStatus status) {
		super(status);
		this.status = status;
	}

	/**
	 * Returns what the member sees.
	 * @return the number of members that answer, and how many must
	 */
	public QuorumStatus getStatus() {
		return this.status;
	}

	@Override
	public String toString() {
		return "QuorumLostEvent[" + this.status + "]";
	}

}
