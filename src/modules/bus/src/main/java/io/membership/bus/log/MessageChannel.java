package io.membership.bus.log;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;

import io.membership.Internal;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.runtime.Mailbox;
import io.membership.runtime.MailboxMetrics;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages of up to 1 MiB to all other members that have the same channel open.
 * Small messages are sent directly or gossiped; large ones are sent to each member over
 * TCP. Members repair each other's gaps from the last five minutes, within their
 * {@link MemoryBudget}. A member that was unreachable for longer, or whose receiver was
 * too slow, is notified of the loss. Each message is delivered at most once, in no
 * particular order, and only to members that opened the channel before it was sent.
 * Thread-safe.
 */
@Internal
public final class MessageChannel implements AutoCloseable {

	/** Maximum number of messages pending for the receiver. */
	static final int WAITING_MESSAGES = 10_000;

	private final NodeRuntime runtime;

	private final MessageLog log;

	private final StateChannel channel;

	private final Mailbox<Delivery> mailbox;

	private MessageChannel(NodeRuntime runtime, MessageLog log, StateChannel channel, Mailbox<Delivery> mailbox) {
		this.runtime = runtime;
		this.mailbox = mailbox;
		this.log = log;
		this.channel = channel;
	}

	/**
	 * Opens a channel. The receiver is not called until {@link #resume()}.
	 * @param name name of the channel, the same on every member
	 * @param self name of this member
	 * @param runtime the event loop of this member
	 * @param memory the memory budget of this member
	 * @param metrics counts the messages queued for the receiver
	 * @param channels opens channels of this member
	 * @param receiver receives the messages of others
	 * @return the channel
	 */
	public static MessageChannel open(String name, String self, NodeRuntime runtime, MemoryBudget memory,
			MailboxMetrics metrics, BiFunction<StateChannelConfig, ReplicatedState, StateChannel> channels,
			Receiver receiver) {
		Losses losses = new Losses();
		Mailbox<Delivery> mailbox = new Mailbox<>(receiver.getClass().getName(),
				(delivery) -> losses.deliver(delivery, receiver), (work) -> runtime.blocking().execute(work),
				Mailbox.Limits.of(WAITING_MESSAGES, memory), losses, metrics, runtime::nanoTime);
		mailbox.pause();
		MessageLog log = new MessageLog(self, runtime.wallClock().toEpochMilli(), runtime::nanoTime,
				memory.share(MemoryBudget.Use.CHANNELS), new Receiver() {

					@Override
					public void received(String member, byte[] content) {
						mailbox.put(new Delivery(member, content));
					}

					@Override
					public void lost(String member, long count) {
						mailbox.put(losses.of(member, count));
					}

				});
		return new MessageChannel(runtime, log, channels.apply(StateChannelConfig.of(name).withEventLoop(), log),
				mailbox);
	}

	/**
	 * Sends a message to all other members.
	 * @param content the message; must not change
	 * @throws IllegalArgumentException if it exceeds 1 MiB
	 */
	public void send(byte[] content) {
		if (content.length > MessageLog.MAX_MESSAGE_BYTES) {
			throw new IllegalArgumentException("A message of " + content.length + " bytes is over the limit of "
					+ MessageLog.MAX_MESSAGE_BYTES + " bytes");
		}
		this.runtime.execute(() -> this.channel.broadcast(this.log.add(content)));
	}

	/**
	 * Starts calling the receiver, beginning with the messages buffered since the channel
	 * was opened.
	 */
	public void resume() {
		this.mailbox.resume();
	}

	/**
	 * Closes the channel on this member, and discards queued messages. Idempotent.
	 */
	@Override
	public void close() {
		this.channel.close();
		this.mailbox.close();
		this.runtime.execute(this.log::close);
	}

	/** Receives messages. Called off the event loop, one call at a time. */
	public interface Receiver {

		/**
		 * Called with each message of another member.
		 * @param member the name of the sender, untrusted text
		 * @param content the message, untrusted bytes
		 */
		void received(String member, byte[] content);

		/**
		 * Called when messages can no longer be delivered to this member.
		 * @param member the name of the sender, untrusted text
		 * @param count the number of lost messages
		 */
		void lost(String member, long count);

	}

	/**
	 * A message for the receiver, or a report of lost ones.
	 *
	 * @param member the name of the sender
	 * @param content a message; {@code null} if some were lost
	 */
	private record Delivery(String member, byte @Nullable [] content) {
	}

	/**
	 * Counts lost messages (never received, or dropped for lack of space) until the
	 * receiver is notified, with one call per sender.
	 */
	private static final class Losses implements Mailbox.Rule<Delivery> {

		private final ConcurrentMap<String, Long> counts = new ConcurrentHashMap<>();

		private Delivery of(String member, long count) {
			this.counts.merge(member, count, Long::sum);
			return new Delivery(member, null);
		}

		private void deliver(Delivery delivery, Receiver receiver) {
			if (delivery.content() != null) {
				receiver.received(delivery.member(), delivery.content());
				return;
			}
			Long count = this.counts.remove(delivery.member());
			if (count != null) {
				receiver.lost(delivery.member(), count);
			}
		}

		@Override
		public @Nullable Object key(Delivery delivery) {
			return (delivery.content() == null) ? delivery.member() : null;
		}

		@Override
		public long bytes(Delivery delivery) {
			return (delivery.content() != null) ? delivery.content().length : 0;
		}

		@Override
		public Delivery dropped(Delivery delivery) {
			return of(delivery.member(), 1);
		}

		@Override
		public Delivery merge(Delivery first, Delivery last) {
			return last;
		}

	}

}
