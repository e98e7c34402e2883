package io.membership.cluster;

import java.time.Duration;

/**
 * Settings for leaving the cluster.
 * <p>
 * Immutable, and not intended to be implemented by applications.
 *
 * @since 0.1.0
 */
public interface LeaveConfig {

	/**
	 * Longest time that a leaving member waits until its earlier user events have been
	 * gossiped. Raise it if a member may have many unsent events when it stops.
	 */
	Duration broadcastTimeout();

	/**
	 * Longest time that a leaving member waits until its leave has been gossiped. A
	 * member that is alone does not wait. Raise it on networks that lose many packets.
	 * With zero, the member does not wait, and peers that miss its leave see a failure.
	 */
	Duration propagateDelay();

	/** Returns a copy with another {@link #broadcastTimeout()}. */
	LeaveConfig withBroadcastTimeout(Duration value);

	/** Returns a copy with another {@link #propagateDelay()}. */
	LeaveConfig withPropagateDelay(Duration value);

}
