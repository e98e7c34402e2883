package io.membership.gossip;

/**
 * A message for all members of the cluster. Most are {@linkplain #unique unique} or
 * {@linkplain #named named}; implement the interface for a broadcast that decides itself
 * which waiting ones it makes obsolete.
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
	 * Returns whether this broadcast makes a waiting one obsolete, which then leaves the
	 * queue. Called when this broadcast is queued, on the thread that queues it.
	 * @param waiting another implementation of this interface; those created by
	 * {@link #unique} and {@link #named} are replaced only by their own rules
	 * @return whether to drop the waiting one
	 */
	default boolean invalidates(Broadcast waiting) {
		return false;
	}

	/**
	 * Called once when the broadcast has been transmitted often enough, was replaced or
	 * was dropped. {@link Memberlist#broadcast} and {@link Memberlist#broadcastDirect}
	 * let the member call it off the event loop.
	 */
	default void finished() {
	}

	/**
	 * Creates a broadcast that replaces nothing and is replaced by nothing.
	 * @param message the bytes
	 * @return the broadcast
	 */
	static Broadcast unique(byte[] message) {
		return new StandardBroadcast(message, null, null);
	}

	/**
	 * Creates a broadcast that replaces nothing and is replaced by nothing.
	 * @param message the bytes
	 * @param finished called as {@link #finished()}
	 * @return the broadcast
	 */
	static Broadcast unique(byte[] message, Runnable finished) {
		return new StandardBroadcast(message, null, finished);
	}

	/**
	 * Creates a broadcast that replaces a waiting one of the same name.
	 * @param name the name
	 * @param message the bytes
	 * @return the broadcast
	 */
	static Broadcast named(String name, byte[] message) {
		return new StandardBroadcast(message, name, null);
	}

	/**
	 * Creates a broadcast that replaces a waiting one of the same name.
	 * @param name the name
	 * @param message the bytes
	 * @param finished called as {@link #finished()}
	 * @return the broadcast
	 */
	static Broadcast named(String name, byte[] message, Runnable finished) {
		return new StandardBroadcast(message, name, finished);
	}

}
