package io.membership.gossip.internal.direct;

import java.net.InetSocketAddress;

import io.membership.Internal;

/**
 * A member that supports direct broadcast, implemented by the member table's record.
 * Confined to the event loop.
 */
@Internal
public interface Receiver {

	/**
	 * Returns the name, which does not change.
	 * @return the name
	 */
	String name();

	/**
	 * Returns the address. After a change, the receiver must be added again.
	 * @return the address
	 */
	InetSocketAddress address();

	/**
	 * Returns whether it is suspected, in which case it is not used as a relay.
	 * @return whether it is suspected
	 */
	boolean isSuspect();

	/**
	 * Returns when it became a receiver.
	 * @return the monotonic time in nanoseconds
	 */
	long reachedNanos();

}
