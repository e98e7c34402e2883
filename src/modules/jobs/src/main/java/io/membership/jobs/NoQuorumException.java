package io.membership.jobs;

/**
 * Thrown by {@link Quorum#require()} when a member does not see enough of its cluster.
 *
 * @since 0.1.0
 */
public final class NoQuorumException extends IllegalStateException {

	private final QuorumStatus status;

	NoQuorumException(QuorumStatus status) {
		super("This member has no quorum (" + status.state().text() + "): " + status.answering() + " of the required "
				+ status.required() + " members are reachable. Try again later, or on another member");
		this.status = status;
	}

	/**
	 * Returns the quorum status at the time of the failure.
	 * @return the status
	 */
	public QuorumStatus status() {
		return this.status;
	}

}
