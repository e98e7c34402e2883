package io.membership.jobs;

import java.util.Locale;

/**
 * Whether a member sees enough of its cluster.
 *
 * @since 0.1.0
 */
public enum QuorumState {

	/** The member has not seen a quorum since it started. */
	FORMING,
	/** The member sees a quorum. */
	PRESENT,
	/** The member has lost its quorum, or has withdrawn or left before it had one. */
	LOST;

	/**
	 * Returns the name for display and for machine-readable output.
	 * @return the name in lower case
	 */
	public String text() {
		return name().toLowerCase(Locale.ROOT);
	}

}
