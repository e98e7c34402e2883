package io.membership.gossip.internal.direct;

import java.net.InetSocketAddress;

import io.membership.Internal;

/**
 * A member that understands direct broadcast. The layer above implements it with its own
 * record of the member, so direct broadcast needs no object for each one. Confined to the
 * event loop.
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
	 * Returns whether it may have failed; no other member depends on it then.
	 * @return whether it is suspected
	 */
	boolean isSuspect();

	/**
	 * Returns when direct broadcast began to reach it.
	 * @return the monotonic time in nanoseconds
	 */
	long reachedNanos();

}
