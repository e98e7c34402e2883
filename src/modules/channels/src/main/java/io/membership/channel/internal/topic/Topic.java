package io.membership.channel.internal.topic;

import org.jspecify.annotations.Nullable;

/**
 * A named, reliable, ordered and flow-controlled broadcast to the other members that have
 * channels. Each topic has a separate stream for each sender, so a slow receiver of one
 * topic does not delay another. Confined to the event loop.
 * <p>
 * While the sender and a receiver are members, the receiver gets each message once and in
 * order, or {@link Listener#onMessagesLost} reports it. If the sender crashes, the
 * receivers relay its last messages to each other. A member that has not opened the topic
 * discards its messages.
 */
public interface Topic {

	/**
	 * The size of the largest message: 1 MiB, and room for the headers of the layers
	 * above.
	 */
	int MAX_MESSAGE_BYTES = 1024 * 1024 + 4096;

	/** The names of the topics of state channels begin with this. */
	String STATE_PREFIX = "_channel/";

	/**
	 * Queues a message for all other members. Messages queued in the same turn of the
	 * event loop share packets.
	 * @param message the bytes, at most {@link #MAX_MESSAGE_BYTES}; must not change
	 * @param sent called later, when the message has entered the send buffer, from which
	 * it is retransmitted until it is acknowledged; {@code null} for no call
	 * @return {@code false} if the queue is full. The message is then not sent, which is
	 * logged and counted unless it is a change of state
	 */
	boolean send(byte[] message, @Nullable Runnable sent);

	/**
	 * Waits until all present members have acknowledged the messages queued so far. A
	 * member acknowledges a message when it has passed it to its listener. A member that
	 * does not respond delays the call until it is declared failed.
	 * @param acknowledged called then; immediately if the topic has never sent a message
	 */
	void flush(Runnable acknowledged);

	/** Like {@link #flush}, but skips members that have made no progress for seconds. */
	void flushResponsive(Runnable acknowledged);

	/**
	 * Returns whether all present members have acknowledged all messages. Unlike
	 * {@link #flush}, this causes no traffic.
	 * @return whether nothing is pending
	 */
	boolean isAcknowledged();

	/**
	 * Sets whether acknowledged messages stay in the send buffer while it has room, for
	 * the receivers of {@link Kind#EVENTS} that the sender has yet to find.
	 */
	void setRetaining(boolean retaining);

	/** Returns a number that grows whenever all receivers have acknowledged more. */
	long acknowledgedPosition();

	/**
	 * Stops calling the listener. Queued messages are still sent. The topic can be opened
	 * again.
	 */
	void close();

	/** What a topic carries. */
	enum Kind {

		/**
		 * Messages whose loss cannot be repaired, and is therefore logged and counted.
		 * They are retained for some minutes for a member that is cut off. A member that
		 * started before the sender is a receiver from the first message on, even if the
		 * sender learns of it later. What is no longer available is reported as lost.
		 */
		EVENTS,

		/**
		 * Idempotent changes of state that anti-entropy can repair. A member that has
		 * just become known also gets the changes of the last two seconds.
		 */
		STATE

	}

	/** Receives the messages of other members, on the event loop. */
	interface Listener {

		void onMessage(Delivery message);

		/**
		 * Called when messages can no longer be delivered, before the later messages of
		 * the same sender.
		 * @param sender the name of the sender
		 * @param count the number of messages
		 */
		void onMessagesLost(String sender, long count);

		/**
		 * Returns whether a member that has channels gets the messages of this member.
		 * Asked when the topic is opened, and whenever that member changes while it is
		 * present. A closed topic keeps the answers. Any member can forward packets
		 * between two receivers that cannot reach each other.
		 * @return {@code true} by default
		 */
		default boolean isReceiver(String member) {
			return true;
		}

		/**
		 * Returns whether the listener can take another message. While it cannot, it is
		 * polled, and back pressure slows down the senders.
		 * @return {@code true} by default
		 */
		default boolean isReady() {
			return true;
		}

	}

	/**
	 * A received message.
	 *
	 * @param sender the name of the member that sent it
	 * @param payload the bytes; untrusted, and owned by the listener
	 */
	record Delivery(String sender, byte[] payload) {
	}

}
