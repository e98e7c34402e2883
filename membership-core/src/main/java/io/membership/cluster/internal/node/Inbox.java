package io.membership.cluster.internal.node;

import io.membership.channel.Topic;
import io.membership.cluster.ClusterEvent;
import io.membership.cluster.ClusterMetrics;
import io.membership.cluster.internal.base.Clocks;
import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.base.EventDispatcher;
import io.membership.cluster.internal.events.UserEvents;
import io.membership.cluster.internal.members.Intents;
import io.membership.cluster.internal.query.PendingQueries;
import io.membership.cluster.internal.query.QueryReceiver;
import io.membership.cluster.internal.query.Replies;
import io.membership.gossip.MemberlistMetrics;
import io.membership.gossip.internal.table.Origin;
import io.membership.gossip.internal.table.PauseDetector;
import io.membership.runtime.Subscribers;
import io.membership.wire.SerfCodec;
import io.membership.wire.SerfMessage;
import io.membership.wire.WireDrop;
import io.membership.wire.WireException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decodes messages of other members and dispatches each to its handler. Handlers relay
 * messages unchanged, byte for byte. Confined to the event loop.
 */
final class Inbox implements Topic.Listener {

	private static final Logger logger = LoggerFactory.getLogger(Inbox.class);

	private final ClusterContext context;

	private final Clocks clocks;

	private final Intents intents;

	private final UserEvents events;

	private final PendingQueries pending;

	private final QueryReceiver queries;

	private final Replies replies;

	private final Subscribers<ClusterEvent> subscribers;

	private final EventDispatcher dispatcher;

	private final MemberlistMetrics gossip;

	Inbox(ClusterContext context, Clocks clocks, Intents intents, UserEvents events, PendingQueries pending,
			QueryReceiver queries, Replies replies, Subscribers<ClusterEvent> subscribers, EventDispatcher dispatcher,
			MemberlistMetrics gossip) {
		this.gossip = gossip;
		this.subscribers = subscribers;
		this.dispatcher = dispatcher;
		this.context = context;
		this.clocks = clocks;
		this.intents = intents;
		this.events = events;
		this.pending = pending;
		this.queries = queries;
		this.replies = replies;
	}

	/** Handles a message of Serf. */
	void receive(byte[] message) {

		dispatch(message, Origin.GOSSIP, 0);
	}

	@Override
	public void message(Topic.Delivery message) {
		dispatch(message.payload(), Origin.DIRECT, message.ageNanos());
	}

	@Override
	public void lost(String sender, long count) {
		this.dispatcher.dispatch(new ClusterEvent.MessagesLost(sender, count));
	}

	@Override
	public boolean isReady() {
		return this.queries.isReady() && !this.subscribers.isBacklogged();
	}

	private void dispatch(byte[] bytes, Origin origin, long ageNanos) {
		try {
			SerfMessage message = SerfCodec.decode(bytes);
			switch (message.type()) {
				case LEAVE -> this.intents.receive((SerfMessage.Leave) message, bytes, origin);
				case JOIN -> this.intents.receive((SerfMessage.Join) message, bytes, origin);
				case USER_EVENT -> this.events.receive((SerfMessage.UserEvent) message, bytes, origin);
				case QUERY -> this.queries.receive((SerfMessage.Query) message, bytes, origin, ageNanos + pause());
				case QUERY_RESPONSE -> this.pending.receive((SerfMessage.QueryResponse) message);
				case RELAY -> this.replies.relay((SerfMessage.Relay) message);
				case PUSH_PULL, CONFLICT_RESPONSE, KEY_REQUEST, KEY_RESPONSE ->
					throw new WireException(WireDrop.NESTING, message.type() + " is valid only inside another message");
			}
			this.clocks.show(this.context.metrics());
		}
		catch (WireException ex) {
			this.context.metrics().increment(ClusterMetrics.Counter.UNDECODABLE);
			logger.atDebug()
				.addKeyValue("reason", ex.getMessage())
				.log("A message cannot be decoded: {}", ex.getMessage());
		}
	}

	/**
	 * Returns how long a packet may have waited in the socket, if the event loop is just
	 * resuming from a pause.
	 */
	private long pause() {
		return Math.max(0, this.context.now() - this.gossip.heartbeatNanoTime() - 2 * PauseDetector.HEARTBEAT_NANOS);
	}

}
