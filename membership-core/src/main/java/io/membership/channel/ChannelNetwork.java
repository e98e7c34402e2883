package io.membership.channel;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

import io.membership.Internal;

/**
 * The view of the gossip layer that channels need. Confined to the event loop, except for
 * {@link #channelMetrics()}.
 */
@Internal
public interface ChannelNetwork {

	/**
	 * Returns the topics that carry changes.
	 * @return the topics of the member
	 */
	Topics topics();

	/**
	 * Returns the metrics of the member's channels. Any thread.
	 * @return the metrics
	 */
	MemberChannelMetrics channelMetrics();

	/**
	 * Sends a message of an exchange by TCP.
	 * @param to the address of a member
	 * @param message the bytes
	 * @param sent called when the bytes have been written
	 * @param failed called instead with the reason for a failure
	 */
	void send(InetSocketAddress to, byte[] message, Runnable sent, Consumer<? super IOException> failed);

	/**
	 * Returns whether a member is known to understand the messages of an exchange. No
	 * other member may be sent one.
	 * @param member the name of the member
	 * @return whether it has announced the capability
	 */
	boolean supportsExchanges(String member);

	/**
	 * Returns the progress of the first attempt to join through the seeds.
	 * @return the progress
	 */
	FirstJoin firstJoin();

	/**
	 * Sets the handler for the messages of exchanges.
	 * @param handler called with each message, untrusted bytes
	 */
	void receiveWith(Consumer<byte[]> handler);

	/** Progress of the first attempt to join through the seeds. */
	enum FirstJoin {

		/** No seed has answered yet. */
		PENDING,

		/** The members of one seed are known, and other seeds may still answer. */
		REACHED,

		/** All seeds have answered or failed, or there are none. */
		ENDED

	}

}
