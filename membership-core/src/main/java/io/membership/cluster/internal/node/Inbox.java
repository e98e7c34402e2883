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
import io.membership.gossip.internal.table.Origin;
import io.membership.runtime.Subscribers;
import io.membership.wire.SerfCodec;
import io.membership.wire.SerfMessage;
import io.membership.wire.SerfMessageHandler;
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

	Inbox(ClusterContext context, Clocks clocks, Intents intents, UserEvents events, PendingQueries pending,
			QueryReceiver queries, Replies replies, Subscribers<ClusterEvent> subscribers, EventDispatcher dispatcher) {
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
		this.dispatcher.tell(new ClusterEvent.MessagesLost(sender, count));
	}

	@Override
	public boolean isReady() {
		return this.queries.isReady() && !this.subscribers.isBacklogged();
	}

	private void dispatch(byte[] message, Origin origin, long ageNanos) {
		try {
			SerfCodec.decode(message).accept(new Dispatch(message, origin, ageNanos));
			this.clocks.show(this.context.metrics());
		}
		catch (WireException ex) {
			undecodable(ex);
		}
	}

	private void undecodable(WireException ex) {
		this.context.metrics().increment(ClusterMetrics.Counter.UNDECODABLE);
		logger.atDebug().addKeyValue("reason", ex.getMessage()).log("A message cannot be decoded: {}", ex.getMessage());
	}

	/** Handles one message; its original bytes are kept for relaying. */
	private final class Dispatch implements SerfMessageHandler {

		private final byte[] bytes;

		private final Origin origin;

		private final long ageNanos;

		Dispatch(byte[] bytes, Origin origin, long ageNanos) {
			this.origin = origin;
			this.ageNanos = ageNanos;
			this.bytes = bytes;
		}

		@Override
		public void leave(SerfMessage.Leave leave) {
			Inbox.this.intents.receive(leave, this.bytes, this.origin);
		}

		@Override
		public void join(SerfMessage.Join join) {
			Inbox.this.intents.receive(join, this.bytes, this.origin);
		}

		@Override
		public void userEvent(SerfMessage.UserEvent event) {
			Inbox.this.events.receive(event, this.bytes, this.origin);
		}

		@Override
		public void query(SerfMessage.Query query) {
			Inbox.this.queries.receive(query, this.bytes, this.origin, this.ageNanos);
		}

		@Override
		public void queryResponse(SerfMessage.QueryResponse response) {
			Inbox.this.pending.receive(response);
		}

		@Override
		public void relay(SerfMessage.Relay relay) {
			try {
				Inbox.this.replies.relay(relay);
			}
			catch (WireException ex) {
				undecodable(ex);
			}
		}

		@Override
		public void pushPull(SerfMessage.PushPull state) {
			// Valid only as the user state of a push/pull. Serf drops it here.
		}

		@Override
		public void conflictResponse(SerfMessage.ConflictResponse response) {
			// Valid only as the payload of an answer. Serf drops it here.
		}

		@Override
		public void keyRequest(SerfMessage.KeyRequest request) {
			// Valid only as the payload of a query. Serf drops it here.
		}

		@Override
		public void keyResponse(SerfMessage.KeyResponse response) {
			// Valid only as the payload of an answer. Serf drops it here.
		}

	}

}
