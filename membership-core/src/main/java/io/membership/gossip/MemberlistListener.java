package io.membership.gossip;

/**
 * Listens to a {@link Memberlist}. Calls are made off the event loop, sequentially and in
 * order. A slow listener delays only itself: when its mailbox is full, messages are
 * dropped and changes of one member are coalesced into their net effect.
 *
 * @since 0.1.0
 */
public interface MemberlistListener {

	/**
	 * Called when a member, which may be the local one, has changed.
	 * @param event the change
	 */
	default void memberEvent(MemberlistEvent event) {
	}

	/**
	 * Called when a user message has arrived, as for {@link UserDelegate#message}.
	 * @param message the bytes; the array is shared, and must not be modified
	 */
	default void message(byte[] message) {
	}

}
