package io.membership.cluster;

import java.time.Duration;

import io.membership.ClusterMember;

/**
 * Overrides, for individual failed members, the time after which they are reaped, for
 * example based on a tag. Called on the event loop, so it must be fast and must not
 * block.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface ReconnectTimeoutOverride {

	/** Uses the configured timeout for all members. */
	ReconnectTimeoutOverride NONE = (member, timeout) -> timeout;

	/**
	 * Returns the timeout for a failed member.
	 * @param member the failed member
	 * @param timeout the configured timeout
	 * @return the time after which the member is reaped
	 */
	Duration timeout(ClusterMember member, Duration timeout);

}
