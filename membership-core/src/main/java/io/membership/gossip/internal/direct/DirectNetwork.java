package io.membership.gossip.internal.direct;

import java.net.InetSocketAddress;
import java.util.Collection;

import io.membership.Internal;

/**
 * The view of the gossip layer that direct broadcast needs. Confined to the event loop.
 */
@Internal
public interface DirectNetwork {

	/**
	 * Returns the size of the largest message that fits into a packet. Any thread may
	 * call it.
	 * @return the number of bytes
	 */
	int maxMessageBytes();

	/**
	 * Sends one packet with a message to each of the given addresses.
	 * @param to the addresses
	 * @param message the bytes
	 */
	void send(Collection<InetSocketAddress> to, byte[] message);

	/**
	 * Delivers a message of another member. In rare cases it arrives twice.
	 * @param from the address of the member that has sent the message; of the packet, if
	 * that member is unknown
	 * @param message the bytes that were given to {@link DirectBroadcast#send}
	 */
	void deliver(InetSocketAddress from, byte[] message);

	/**
	 * Called when messages are permanently lost.
	 * @param count how many
	 */
	void lost(long count);

}
