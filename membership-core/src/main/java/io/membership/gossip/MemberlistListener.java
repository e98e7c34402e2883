package io.membership.gossip;

/**
 * Listens to a {@link Memberlist}. Calls are made off the event loop, sequentially and in
 * order. A slow listener slows down the senders of direct broadcasts. If it makes no
 * progress for five seconds, it delays only itself: when its mailbox is full, messages
 * are dropped and changes of one member are coalesced into their net effect.
 *
 * @since 0.1.0
 */
public interface MemberlistListener {

	/**
	 * Called when a member, which may be the local one, has changed.
	 * @param event the change
	 */
	default void memberEvent(MemberEvent event) {
	}

	/**
	 * Called when a user message has arrived, as for {@link UserDelegate#message}.
	 * @param message the bytes, owned by the callee
	 */
	default void message(byte[] message) {
	}

	/**
	 * Called when a {@linkplain Memberlist#broadcastDirect direct broadcast} has arrived.
	 * It must not be relayed. By default, it is passed to {@link #message}.
	 * @param sender the name of the sender
	 * @param message the bytes, owned by the callee
	 */
	default void directMessage(String sender, byte[] message) {
		message(message);
	}

	/**
	 * Called when direct broadcasts can no longer be delivered, because this member was
	 * unreachable or too slow for too long, or their sender crashed.
	 * @param sender the name of the sender
	 * @param count the number of messages
	 */
	default void messagesLost(String sender, long count) {
	}

}
