package io.membership.leadership;

/**
 * How current the answer to a read must be.
 *
 * @since 0.1.0
 */
public enum Consistency {

	/**
	 * Contains every change that was confirmed before the read began. Needs a majority.
	 */
	CONSISTENT,

	/**
	 * The state of the voter that believes to be the leader. After a split it can miss
	 * the changes of a few seconds.
	 */
	LEASED,

	/** The state of any voter, however old. Needs no leader. */
	STALE

}
