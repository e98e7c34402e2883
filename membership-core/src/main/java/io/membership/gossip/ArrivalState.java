package io.membership.gossip;

/**
 * Whether a member has found its cluster since it started.
 *
 * @since 0.1.0
 */
public enum ArrivalState {

	/** A seed may still lead to an established member. */
	SEARCHING,

	/** The member has reached a running member, and waits for its state. */
	FETCHING,

	/** An established member has admitted this one, and its state has been merged. */
	FOUND,

	/** The member has found no established member, and has started a cluster. */
	FIRST,

	/**
	 * An instance of the same application, or every seed that responds, has another
	 * cluster name, key, TLS setting, or protocol, and the
	 * {@linkplain SeedsConfig#grace() grace period} has passed.
	 */
	REFUSED,

	/**
	 * No source of seeds has answered within a minute, or the state of a running member
	 * did not arrive or was not merged in that time, or no member has admitted this one,
	 * which advertises loopback although its seeds need a network.
	 */
	FAILED;

	/**
	 * Returns whether the member may take its own state for that of the cluster.
	 * @return {@code true} for {@link #FOUND} and {@link #FIRST}, which are final
	 */
	public boolean isEstablished() {
		return this == FOUND || this == FIRST;
	}

}
