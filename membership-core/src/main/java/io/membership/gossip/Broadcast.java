package io.membership.gossip;

import io.membership.gossip.internal.StandardBroadcast;

/**
 * A message for all members of the cluster. Most are {@linkplain #unique unique} or
 * {@linkplain #named named}; implement the interface for a broadcast with custom rules
 * for superseding queued broadcasts.
 *
 * @since 0.1.0
 */
public interface Broadcast {

	/**
	 * Returns the message. Called once, when the broadcast is queued.
	 * @return the bytes; must fit into one packet with its overhead
	 */
	byte[] message();

	/**
	 * Returns whether this broadcast supersedes a queued one, which is then removed from
	 * the queue. Called when this broadcast is queued, on the queuing thread.
	 * @param waiting a queued custom implementation of this interface; broadcasts created
	 * by {@link #unique} and {@link #named} follow their own rules
	 * @return whether to drop the queued broadcast
	 */
	default boolean invalidates(Broadcast waiting) {
		return false;
	}

	/**
	 * Called once when the broadcast has been transmitted often enough, was replaced or
	 * was dropped. {@link Memberlist#broadcast} calls it off the event loop, from the
	 * queue of the delegates. If that queue is full, the call is dropped with a warning.
	 */
	default void finished() {
	}

	/**
	 * Creates a broadcast that neither replaces nor is replaced by other broadcasts.
	 * @param message the bytes
	 * @return the broadcast
	 */
	static Broadcast unique(byte[] message) {
		return new StandardBroadcast(message, null, null);
	}

	/**
	 * Creates a broadcast that neither replaces nor is replaced by other broadcasts.
	 * @param message the bytes
	 * @param finished called as {@link #finished()}
	 * @return the broadcast
	 */
	static Broadcast unique(byte[] message, Runnable finished) {
		return new StandardBroadcast(message, null, finished);
	}

	/**
	 * Creates a broadcast that replaces a queued one with the same name.
	 * @param name the name
	 * @param message the bytes
	 * @return the broadcast
	 */
	static Broadcast named(String name, byte[] message) {
		return new StandardBroadcast(message, name, null);
	}

	/**
	 * Creates a broadcast that replaces a queued one with the same name.
	 * @param name the name
	 * @param message the bytes
	 * @param finished called as {@link #finished()}
	 * @return the broadcast
	 */
	static Broadcast named(String name, byte[] message, Runnable finished) {
		return new StandardBroadcast(message, name, finished);
	}

}
