package io.membership.cluster;

import java.time.Duration;

/**
 * Retention of members that failed or left.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface RetentionConfig {

	/**
	 * Time between checks for members that have been gone long enough to be reaped. Lower
	 * it only if the other timeouts are that short, for example in tests.
	 */
	Duration reapInterval();

	/**
	 * Time after which a failed member is reaped. Lower it to a few minutes where members
	 * come back under new names, as pods of a Deployment do.
	 */
	Duration reconnectTimeout();

	/**
	 * Time after which a member that left is reaped. Lower it to a few minutes where
	 * members come back under new names, as pods of a Deployment do; until then the
	 * member stays listed.
	 */
	Duration tombstoneTimeout();

	/**
	 * How long the member remembers announced joins and leaves of members that it does
	 * not know yet, because gossip can arrive in any order. The default suits nearly
	 * every cluster; a longer time only takes memory.
	 */
	Duration recentIntentTimeout();

	/**
	 * Whether the member asks the cluster which node is the real one when another node
	 * uses its name. The member that loses the vote withdraws until the other node is
	 * gone. Set it to false if it should only report the conflict.
	 */
	boolean nameConflictResolution();

	/** Overrides the reconnect timeout for individual members. */
	ReconnectTimeoutOverride reconnectTimeoutOverride();

	/** Returns a copy with another {@link #reapInterval()}. */
	RetentionConfig withReapInterval(Duration value);

	/** Returns a copy with another {@link #reconnectTimeout()}. */
	RetentionConfig withReconnectTimeout(Duration value);

	/** Returns a copy with another {@link #tombstoneTimeout()}. */
	RetentionConfig withTombstoneTimeout(Duration value);

	/** Returns a copy with another {@link #recentIntentTimeout()}. */
	RetentionConfig withRecentIntentTimeout(Duration value);

	/** Returns a copy with another {@link #nameConflictResolution()}. */
	RetentionConfig withNameConflictResolution(boolean value);

	/** Returns a copy with another {@link #reconnectTimeoutOverride()}. */
	RetentionConfig withReconnectTimeoutOverride(ReconnectTimeoutOverride value);

}
