package io.membership.gossip;

/**
 * Time that a suspected member has to refute before it counts as failed.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface SuspicionConfig {

	/**
	 * Multiplier for the minimum suspicion timeout, which is multiplier * max(1,
	 * log10(n)) * {@link ProbeConfig#interval()} for n members. Raise it to give members
	 * more time to refute after a pause or packet loss; real failures then take longer to
	 * detect.
	 */
	int multiplier();

	/**
	 * Ratio of the maximum suspicion timeout, which applies until another member confirms
	 * the suspicion, to the minimum. Raise it to protect against a single member with a
	 * bad network; a failure that few members can see then takes longer to detect.
	 */
	int maxTimeoutMultiplier();

	/**
	 * Whether the member postpones suspecting peers after a local pause, caused for
	 * example by garbage collection or CPU limits. Also enables the additional probes
	 * during a suspicion. Set it to false only to compare with memberlist.
	 */
	boolean stallGuard();

	/**
	 * Percentage of the cluster that the member can suspect (at least three members)
	 * before it assumes a local fault. With any share below 100, it also assumes one
	 * after three suspicions with no answered probe in between. It then suspects no more
	 * peers until they respond again or the maximum suspicion timeout expires. Raise it
	 * if many members fail together; 100 disables the limit, as does setting
	 * {@link #stallGuard()} to false.
	 */
	int accusationShare();

	/** Returns a copy with another {@link #multiplier()}. */
	SuspicionConfig withMultiplier(int value);

	/** Returns a copy with another {@link #maxTimeoutMultiplier()}. */
	SuspicionConfig withMaxTimeoutMultiplier(int value);

	/** Returns a copy with another {@link #stallGuard()}. */
	SuspicionConfig withStallGuard(boolean value);

	/** Returns a copy with another {@link #accusationShare()}. */
	SuspicionConfig withAccusationShare(int value);

}
