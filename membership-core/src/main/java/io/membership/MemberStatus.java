package io.membership;

/**
 * The status of a member, as the local member sees it.
 *
 * @since 0.1.0
 */
public enum MemberStatus {

	/** Is running and reachable. */
	ALIVE("alive"),
	/** Missed a health probe. Usually recovers, so it can still take work. */
	SUSPECT("alive"),
	/** Has crashed or stayed unreachable; memberlist calls this dead. */
	FAILED("failed"),
	/** Left gracefully, or was removed by an operator. */
	LEFT("left"),
	/**
	 * Is shutting down gracefully: it finishes its work and should get no more. Does not
	 * occur with memberlist's protocol.
	 */
	LEAVING("leaving");

	private final String serfName;

	MemberStatus(String serfName) {
		this.serfName = serfName;
	}

	/**
	 * Returns whether a member with this status belongs to the cluster, even if it is
	 * shutting down.
	 * @return {@code true} unless it has failed or left
	 */
	public boolean isPresent() {
		return this != FAILED && this != LEFT;
	}

	/**
	 * Returns whether a member with this status may be given new work, and is therefore
	 * listed by {@code members()}. This does not imply that its application is ready.
	 * @return {@code true} for {@link #ALIVE} and {@link #SUSPECT}
	 */
	public boolean isEligibleForWork() {
		return this == ALIVE || this == SUSPECT;
	}

	/**
	 * Returns the name that Serf's tools use. They show a suspected member as alive.
	 * @return {@code alive}, {@code leaving}, {@code left} or {@code failed}
	 */
	public String serfName() {
		return this.serfName;
	}

}
