package io.membership.bus.internal;

import io.membership.bus.RemoteEvent;
import io.membership.cluster.Cluster;
import io.membership.spring.internal.spi.PayloadConverter;

import org.springframework.util.Assert;

/**
 * Sends remote events from a member that has no application context, such as one that a
 * test starts. It discards the events that it receives, and ends with the member.
 */
public final class RemoteEventSender {

	private final EventFormat format;

	private final MessageChannel channel;

	/** Opens the channel of remote events on a running member. */
	public RemoteEventSender(Cluster cluster, PayloadConverter payloads) {
		this.format = new EventFormat(payloads);
		this.channel = MessageChannel.open(RemoteEvents.CHANNEL_NAME, cluster, new DiscardingReceiver());
		this.channel.resume();
	}

	/**
	 * Sends an event to all other members.
	 * @throws IllegalArgumentException if its type is not a {@link RemoteEvent}
	 */
	public void send(Object event) {
		Assert.isTrue(RemoteEventTypes.isRemote(event.getClass()), () -> event.getClass() + " is not a @RemoteEvent");
		this.channel.send(this.format.encode(event, null));
	}

	private static final class DiscardingReceiver implements MessageChannel.Receiver {

		@Override
		public void onMessage(String member, byte[] content) {
		}

		@Override
		public void onMessagesLost(String member, long count) {
		}

	}

}
