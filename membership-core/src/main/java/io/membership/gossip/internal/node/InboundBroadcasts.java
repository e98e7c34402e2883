package io.membership.gossip.internal.node;

import java.time.Duration;

import io.membership.Addresses;
import io.membership.Timings;
import io.membership.channel.Topic;
import io.membership.gossip.internal.send.QueuedBroadcast;
import io.membership.gossip.internal.table.Notice;
import io.membership.gossip.internal.table.Origin;
import io.membership.wire.Message;
import io.membership.wire.MessageCodec;
import io.membership.wire.WireDrop;
import io.membership.wire.WireException;

/**
 * Decodes the messages of the two core topics and passes them to the member table, the
 * application or the upper layer. Confined to the event loop.
 */
final class InboundBroadcasts implements Topic.Listener {

	/**
	 * Older updates are ignored, as gossip would have stopped carrying them. They could
	 * bring back a member that is already forgotten.
	 */
	private static final Duration MAX_UPDATE_AGE = Timings.INTRODUCTION.multipliedBy(2);

	/** An older verdict may come from the other side of a partition. */
	private static final Duration MAX_VERDICT_AGE = Duration.ofSeconds(1);

	private final GossipParts parts;

	/**
	 * Whether this is the topic of the membership updates, which never waits for the
	 * application.
	 */
	private final boolean updates;

	InboundBroadcasts(GossipParts parts, boolean updates) {
		this.parts = parts;
		this.updates = updates;
	}

	@Override
	public void message(Topic.Delivery delivery) {
		try {
			Message message = MessageCodec.decode(delivery.payload(), 0, delivery.payload().length);
			this.parts.context.metrics().messageReceived(message.type());
			if (message instanceof Message.User user) {
				user(delivery, user);
			}
			else if (this.updates && message instanceof Message.Alive alive) {
				ifRecent(delivery, MAX_UPDATE_AGE, () -> this.parts.gate.alive(alive, Origin.DIRECT));
			}
			else if (this.updates && message instanceof Message.Dead dead) {
				ifRecent(delivery, dead.node().equals(dead.from()) ? MAX_UPDATE_AGE : MAX_VERDICT_AGE,
						() -> this.parts.gate.dead(dead, Origin.DIRECT));
			}
			else {
				throw new WireException(WireDrop.NESTING, "a broadcast cannot carry " + message.type());
			}
		}
		catch (WireException ex) {
			this.parts.context.refusals().dropped(ex.reason(), Addresses.format(delivery.source()));
		}
	}

	private void ifRecent(Topic.Delivery delivery, Duration maxAge, Runnable apply) {
		if (delivery.ageNanos() <= maxAge.toNanos()) {
			apply.run();
		}
		else {
			this.parts.pushPull.now(1);
		}
	}

	private void user(Topic.Delivery delivery, Message.User user) {
		Topic.Listener layer = this.parts.layerBroadcasts;
		if (layer != null) {
			this.parts.delegateDispatcher.call(() -> layer
				.message(new Topic.Delivery(delivery.sender(), delivery.source(), user.payload(), delivery.ageNanos())),
					0);
			return;
		}
		this.parts.broadcasts.broadcast(new QueuedBroadcast(delivery.payload(), null, null, null), Origin.DIRECT);
		this.parts.delegateDispatcher.notify(new Notice.Message(user.payload(), delivery.sender()));
	}

	@Override
	public void lost(String sender, long count) {
		Topic.Listener layer = this.parts.layerBroadcasts;
		if (this.updates) {
			this.parts.pushPull.now(1);
		}
		else if (layer != null) {
			layer.lost(sender, count);
		}
		else {
			this.parts.delegateDispatcher.notify(new Notice.Loss(sender, count));
		}
	}

	@Override
	public boolean isReady() {
		Topic.Listener layer = this.parts.layerBroadcasts;
		return this.updates || ((layer != null) ? layer.isReady() : !this.parts.delegateDispatcher.isBacklogged());
	}

}
