package io.membership.channel;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

import io.membership.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The view of the gossip layer that channels need. Confined to the event loop, except for
 * {@link #maxMessageBytes()} and {@link #channelMetrics()}.
 */
@Internal
public interface ChannelNetwork {

	/**
	 * Returns the size of the largest message that fits into a packet. Any thread.
	 * @return the number of bytes
	 */
	int maxMessageBytes();

	/**
	 * Returns the metrics of the member's channels. Any thread.
	 * @return the metrics
	 */
	MemberChannelMetrics channelMetrics();

	/**
	 * Sends a message by TCP.
	 * @param to the address of a member
	 * @param message the bytes
	 * @param sent called when the bytes have been written
	 * @param failed called instead with the reason for a failure
	 */
	void send(InetSocketAddress to, byte[] message, Runnable sent, Consumer<? super IOException> failed);

	/**
	 * Creates a queue for broadcasts that only some members understand. They are sent to
	 * no other member, and to no node whose name is unknown. Nothing should be queued
	 * while there is no such member.
	 * @param audience whether the member of a name receives them; called for every packet
	 * @param size returns the number of members that receive them, including the local
	 * one; it limits the number of transmissions
	 * @return a new queue
	 */
	Lane newQueue(Predicate<String> audience, IntSupplier size);

	/** A queue of messages to gossip. */
	interface Lane {

		/**
		 * Sends a message directly to all members.
		 * @param message the bytes
		 * @param sent called on the event loop when it has been sent; {@code null} for no
		 * call
		 * @return whether all members support direct broadcast; if not, the message must
		 * be queued
		 */
		boolean broadcastDirect(byte[] message, @Nullable Runnable sent);

		/**
		 * Queues a message that replaces nothing.
		 * @param message the bytes
		 * @param finished called on the event loop when it has been transmitted often
		 * enough or was dropped; {@code null} for no call
		 */
		void queue(byte[] message, @Nullable Runnable finished);

		/**
		 * Queues a message that replaces a queued one with the same name.
		 * @param message the bytes
		 * @param name the name
		 * @param finished as in {@link #queue(byte[], Runnable)}; also called when it is
		 * replaced
		 */
		void queue(byte[] message, String name, @Nullable Runnable finished);

		/**
		 * Returns how many bytes went into packets so far, each transmission counted. Any
		 * thread.
		 * @return the number of bytes
		 */
		long transmittedBytes();

		/**
		 * Drops the most transmitted, shortest, oldest messages until no more than a
		 * number are left.
		 * @param max how many are kept
		 */
		void prune(int max);

	}

}
