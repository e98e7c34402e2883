package io.membership.bus.internal;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

import io.membership.channel.Channels;
import io.membership.channel.internal.InternalChannels;
import io.membership.channel.internal.topic.Topic;
import io.membership.cluster.Cluster;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.Mailbox;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Connects application threads to a {@link Topic}, with back pressure from the receiver's
 * mailbox to the sending thread. The messages of one member arrive once and in order at
 * the members that have the channel open, or their loss is reported. Thread-safe.
 */
public final class MessageChannel {

	/** Maximum number of messages pending for the receiver. */
	static final int MAX_PENDING_MESSAGES = 10_000;

	/**
	 * How long a sender waits for room. This exceeds the time for which a stuck receiver
	 * can apply back pressure, so that such a receiver does not make a send fail.
	 */
	private static final Duration SEND_TIMEOUT = Duration.ofSeconds(10);

	private final NodeRuntime runtime;

	private final LossTracker lossTracker = new LossTracker();

	private final Mailbox<Delivery> mailbox;

	private final Outbox outbox;

	private MessageChannel(Cluster cluster, Receiver receiver) {
		this.runtime = InternalCluster.of(cluster).runtime();
		// Back pressure begins when the mailbox is half full. The other half must have
		// room for the largest message, or that message would be dropped.
		long bytes = Math.max(Mailbox.Limits.of(MAX_PENDING_MESSAGES, InternalCluster.of(cluster).memory()).bytes(),
				2L * Topic.MAX_MESSAGE_BYTES);
		this.mailbox = new Mailbox<>("of remote events", (delivery) -> this.lossTracker.deliver(delivery, receiver),
				this.runtime.blockingExecutor(), new Mailbox.Limits(MAX_PENDING_MESSAGES, bytes), this.lossTracker,
				InternalCluster.of(cluster).listenerMetrics(), InternalCluster.of(cluster).runningListeners(),
				this.runtime::nanoTime);
		this.mailbox.pause();
		this.outbox = new Outbox(cluster);
	}

	/**
	 * Opens a channel. The receiver is not called until {@link #resume()}.
	 * @param name name of the channel, the same on every member
	 * @param cluster the running member
	 * @param receiver receives the messages of others
	 */
	public static MessageChannel open(String name, Cluster cluster, Receiver receiver) {
		MessageChannel channel = new MessageChannel(cluster, receiver);
		Topic.Listener listener = channel.new Listener();
		channel.runtime.execute(() -> channel.outbox
			.open(InternalChannels.of(Channels.of(cluster)).topics().open(name, Topic.Kind.EVENTS, listener)));
		cluster.whenShutDown(channel.outbox::discardUnsentMessages);
		return channel;
	}

	/**
	 * Sends a message to all other members, and blocks while too many are waiting. Never
	 * blocks the event loop.
	 * @param content the message; must not be empty or change
	 * @throws IllegalArgumentException if it exceeds {@link Topic#MAX_MESSAGE_BYTES}
	 * @throws IllegalStateException if there is no room within ten seconds, the thread is
	 * interrupted while it waits, or the channel is closed
	 */
	public void send(byte[] content) {
		send(content, this.runtime.inEventLoop() ? Duration.ZERO : SEND_TIMEOUT);
	}

	void send(byte[] content, Duration timeout) {
		if (!this.outbox.offer(content, timeout)) {
			throw new IllegalStateException("The message was not sent: the send queue was still full after " + timeout
					+ ". The other members, or their listeners, do not keep up with this one");
		}
	}

	/**
	 * Sends a message to all other members if there is room for it now.
	 * @param content the message; must not be empty or change
	 * @return {@code false} if too many messages are waiting
	 * @throws IllegalArgumentException if it exceeds {@link Topic#MAX_MESSAGE_BYTES}
	 * @throws IllegalStateException if the channel is closed
	 */
	public boolean offer(byte[] content) {
		return this.outbox.offer(content, Duration.ZERO);
	}

	/**
	 * Sends a copy of a message as soon as there is room. Never blocks or fails.
	 * @param content the message, which the caller must {@linkplain #send send} later
	 */
	void sendEarlyCopy(byte[] content) {
		this.outbox.enqueueEarlyCopy(content);
	}

	/**
	 * Makes the other members report the loss of one message, which this member could not
	 * send. Never blocks. On the wire, this is an empty message.
	 */
	void sendLossMarker() {
		this.outbox.enqueueLossMarker();
	}

	/** See {@link Outbox#whenReceiversKnown()}. */
	CompletableFuture<?> whenReceiversKnown() {
		return this.outbox.whenReceiversKnown();
	}

	/**
	 * Starts calling the receiver, beginning with the messages buffered since the channel
	 * was opened.
	 */
	public void resume() {
		this.mailbox.resume();
	}

	/**
	 * Stops receiving and accepts no more messages; those already accepted are still
	 * sent. Idempotent.
	 * @return completes off the event loop when all members have acknowledged them, or
	 * this member has shut down
	 */
	public CompletableFuture<?> close() {
		CompletableFuture<?> sent = this.outbox.close();
		this.mailbox.close();
		return sent;
	}

	/** Returns whether the channel is closed, or its member has shut down. */
	boolean isClosed() {
		return this.outbox.isClosed();
	}

	private final class Listener implements Topic.Listener {

		@Override
		public void onMessage(Topic.Delivery message) {
			if (message.payload().length == 0) {
				onMessagesLost(message.sender(), 1);
			}
			else if (!isReceiverStuck() || !EventFormat.isCacheEviction(message.payload())) {
				MessageChannel.this.mailbox.put(new Delivery(message.sender(), message.payload()));
			}
			else if (MessageChannel.this.lossTracker.recordSkippedEviction(message.sender())) {
				MessageChannel.this.mailbox.put(new Delivery(message.sender(), null));
			}
		}

		/** Back pressure keeps the mailbox of any other receiver at most half full. */
		private boolean isReceiverStuck() {
			return MessageChannel.this.mailbox.depth() > MAX_PENDING_MESSAGES / 2;
		}

		@Override
		public void onMessagesLost(String sender, long count) {
			MessageChannel.this.mailbox.put(MessageChannel.this.lossTracker.recordLoss(sender, count));
		}

		@Override
		public boolean isReady() {
			return !MessageChannel.this.mailbox.isBacklogged();
		}

	}

	/** Receives messages. Called off the event loop, one call at a time. */
	public interface Receiver {

		/**
		 * Called with each message of another member.
		 * @param member the name of the sender, untrusted text
		 * @param content the message, untrusted bytes
		 */
		void onMessage(String member, byte[] content);

		/**
		 * Called when messages can no longer be delivered to this member.
		 * @param member the name of the sender, untrusted text
		 * @param count the number of lost messages
		 */
		void onMessagesLost(String member, long count);

		/**
		 * Called instead of delivering the cache evictions that arrived while this
		 * receiver was stuck, unless a loss is reported for the same sender. They are
		 * skipped because a large transaction would otherwise displace events.
		 * @param member the name of the sender, untrusted text
		 */
		default void onEvictionsSkipped(String member) {
		}

	}

	/**
	 * A message for the receiver, or a report of lost or skipped ones.
	 *
	 * @param member the name of the sender
	 * @param content a message; {@code null} for a report
	 */
	private record Delivery(String member, byte @Nullable [] content) {
	}

	/**
	 * Counts lost messages (never received, or dropped for lack of space) until the
	 * receiver is notified, with one call per sender.
	 */
	private static final class LossTracker implements Mailbox.OverflowPolicy<Delivery> {

		/** A count of zero means that only evictions were skipped. */
		private final ConcurrentMap<String, Long> lostCountsBySender = new ConcurrentHashMap<>();

		private Delivery recordLoss(String member, long count) {
			this.lostCountsBySender.merge(member, count, Long::sum);
			return new Delivery(member, null);
		}

		/** Returns {@code false} if a report for this sender is already pending. */
		private boolean recordSkippedEviction(String member) {
			return this.lostCountsBySender.putIfAbsent(member, 0L) == null;
		}

		private void deliver(Delivery delivery, Receiver receiver) {
			if (delivery.content() != null) {
				receiver.onMessage(delivery.member(), delivery.content());
				return;
			}
			Long count = this.lostCountsBySender.remove(delivery.member());
			if (count != null && count == 0) {
				receiver.onEvictionsSkipped(delivery.member());
			}
			else if (count != null) {
				receiver.onMessagesLost(delivery.member(), count);
			}
		}

		@Override
		public @Nullable Object key(Delivery delivery) {
			return (delivery.content() == null) ? delivery.member() : null;
		}

		@Override
		public long sizeInBytes(Delivery delivery) {
			return (delivery.content() != null) ? delivery.content().length : 0;
		}

		@Override
		public Delivery dropNotification(Delivery delivery) {
			return recordLoss(delivery.member(), 1);
		}

		@Override
		public Delivery merge(Delivery first, Delivery last) {
			return last;
		}

	}

}
