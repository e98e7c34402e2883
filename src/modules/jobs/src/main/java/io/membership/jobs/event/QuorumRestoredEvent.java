package io.membership.jobs.event;

import io.membership.jobs.QuorumStatus;

/**
 * Published when the local member sees enough of its cluster to act for it: for the first
 * time after its start, and again after each {@link QuorumLostEvent}.
 *
 * @since 0.1.0
 */
public final class QuorumRestoredEvent extends CoordinationApplicationEvent {

	private final QuorumStatus status;

	/**
	 * Creates the event.
	 * @param status what the member sees
	 */
	public QuorumRestoredEvent(QuorumStatus status) {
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
		return "QuorumRestoredEvent[" + this.status + "]";
	}

}
