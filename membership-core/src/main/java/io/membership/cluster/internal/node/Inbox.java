package io.membership.cluster.internal.node;

import io.membership.cluster.internal.base.ClusterContext;
import io.membership.cluster.internal.events.UserEvents;
import io.membership.cluster.internal.members.Intents;
import io.membership.cluster.internal.query.PendingQueries;
import io.membership.cluster.internal.query.QueryReceiver;
import io.membership.cluster.internal.query.Replies;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.context.PauseDetector;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import io.membership.internal.wire.WireDrop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decodes messages of other members and dispatches each to its handler. Handlers relay
 * messages unchanged, byte for byte. Confined to the event loop.
 */
record Inbox(ClusterContext context, Intents intents, UserEvents events, PendingQueries pendingQueries,
		QueryReceiver queryReceiver, Replies replies, PauseDetector pauses) {

	private static final Logger logger = LoggerFactory.getLogger(Inbox.class);

	void receive(byte[] bytes) {
		try {
			SerfMessage message = SerfCodec.decode(bytes);
			switch (message.type()) {
				case LEAVE -> this.intents.receive((SerfMessage.Leave) message, bytes);
				case JOIN -> this.intents.receive((SerfMessage.Join) message, bytes);
				case USER_EVENT -> this.events.receive((SerfMessage.UserEvent) message, bytes);
				case QUERY ->
					this.queryReceiver.receive((SerfMessage.Query) message, bytes, this.pauses.currentPauseNanos());
				case QUERY_RESPONSE -> this.pendingQueries.receive((SerfMessage.QueryResponse) message);
				case RELAY -> this.replies.relay((SerfMessage.Relay) message);
				case PUSH_PULL, CONFLICT_RESPONSE, KEY_REQUEST, KEY_RESPONSE ->
					throw new WireException(WireDrop.NESTING, message.type() + " is valid only inside another message");
			}
		}
		catch (WireException ex) {
			this.context.dropCounter().accept(GossipDrop.SERF_MESSAGE_INVALID);
			logger.debug("A Serf message cannot be decoded: {}", ex.getMessage());
		}
	}

}
