package io.membership.bus.internal;

import io.membership.bus.RemoteEvent;
import io.membership.cluster.Cluster;
import io.membership.spring.internal.Payloads;

/**
 * Sends remote events from a member that has no application context, such as a member of
 * a test. It discards the events that it receives, and ends with the member.
 */
public final class RemoteEventSender {

	private final EventFormat format;

	private final MessageChannel channel;

	/** Opens the channel of remote events on a running member. */
	public RemoteEventSender(Cluster cluster, Payloads payloads) {
		this.format = new EventFormat(payloads);
		this.channel = MessageChannel.open(RemoteEvents.CHANNEL, cluster, new Discard());
		this.channel.resume();
	}

	/**
	 * Sends an event to all other members.
	 * @throws IllegalArgumentException if its type is not a {@link RemoteEvent}
	 */
	public void send(Object event) {
		if (!RemoteEventTypes.isRemote(event.getClass())) {
			throw new IllegalArgumentException(event.getClass().getName() + " is not annotated with @RemoteEvent");
		}
		this.channel.send(this.format.encode(event, null));
	}

	private static final class Discard implements MessageChannel.Receiver {

		@Override
		public void received(String member, byte[] content) {
		}

		@Override
		public void lost(String member, long count) {
		}

	}

}
