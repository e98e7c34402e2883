package io.membership.channel.internal.topic;

import java.net.InetSocketAddress;

import io.membership.internal.spi.BacklogCounter;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.Transfer;

/**
 * The view of the gossip layer that topics need. Confined to the event loop.
 */
public interface TopicNetwork {

	/** Returns the size of the largest message that fits into a packet. */
	int maxMessageBytes();

	/** Sends one packet. */
	void send(InetSocketAddress to, ExtensionMessage message);

	/** Queues a message for the link to a member that announces links. */
	void sendOnLink(String member, InetSocketAddress to, Transfer<ExtensionMessage> transfer);

	/**
	 * Sends the alive message of the local member to a peer that may not know its run.
	 * @param name the name of the peer
	 */
	void sendAliveTo(String name);

	/** Returns whether the other members are unable to reach the local member. */
	boolean isLocalMemberUnreachable();

	/** Returns the counter of the messages that wait to be sent. Any thread. */
	BacklogCounter backlog();

}
