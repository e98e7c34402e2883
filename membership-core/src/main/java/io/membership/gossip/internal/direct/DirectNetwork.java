package io.membership.gossip.internal.direct;

import java.net.InetSocketAddress;

import io.membership.gossip.MemberlistMetrics;
import io.membership.wire.Message;

/**
 * The view of the gossip layer that direct broadcast needs. Confined to the event loop.
 */
public interface DirectNetwork {

	/**
	 * Returns the size of the largest message that fits into a packet.
	 * @return the number of bytes
	 */
	int maxMessageBytes();

	/**
	 * Sends one packet.
	 * @param to the address of a member
	 * @param message the message
	 */
	void send(InetSocketAddress to, Message.Extension message);

	/**
	 * Sends the alive message of the local member to a peer that may not know its run.
	 * @param name the name of the peer
	 */
	void introduce(String name);

	/**
	 * Adds to a counter of the member.
	 * @param counter the counter
	 * @param amount the amount
	 */
	void count(MemberlistMetrics.Counter counter, long amount);

}
