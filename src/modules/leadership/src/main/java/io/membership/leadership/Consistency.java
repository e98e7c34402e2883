package io.membership.leadership;

/**
 * The consistency level of a read.
 *
 * @since 0.1.0
 */
public enum Consistency {

	/**
	 * Reflects every change that was committed before the read started. Requires a
	 * majority.
	 */
	CONSISTENT,

	/**
	 * The state of the voter that believes it is the leader. After a partition, it can be
	 * a few seconds out of date.
	 */
	LEASED,

	/**
	 * The state of any voter, which may be arbitrarily stale. Requires no leading voter.
	 */
	STALE

}
