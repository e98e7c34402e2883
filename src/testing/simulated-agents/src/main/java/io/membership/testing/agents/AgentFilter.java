package io.membership.testing.agents;

import java.nio.charset.StandardCharsets;
import java.util.List;

import io.membership.gossip.internal.ChannelSupport;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.WireException;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;
import org.jspecify.annotations.Nullable;

/**
 * Removes the protocol extensions from the messages that a simulated agent receives and
 * sends. {@code AgentFilterTests} compares the result with a real agent's traffic.
 * <p>
 * An agent relays the channels tag without interpreting it, so the tag has another name
 * while it is behind the filter.
 */
enum AgentFilter {

	INBOUND(ChannelSupport.TAG, "_MS"), OUTBOUND("_MS", ChannelSupport.TAG);

	private final String oldTagName;

	private final String newTagName;

	AgentFilter(String oldTagName, String newTagName) {
		this.oldTagName = oldTagName;
		this.newTagName = newTagName;
	}

	/**
	 * Returns what is left of a message, or {@code null} if an agent does not know it.
	 * @param agent the name of the agent behind the filter
	 */
	@Nullable Message apply(Message message, String agent) {
		if (message instanceof Message.Alive alive) {
			return new Message.Alive(alive.incarnation(), alive.node(), alive.addr(), alive.port(),
					renameTag(alive.meta()), alive.vsn());
		}
		if (message instanceof Message.Dead dead) {
			return new Message.Dead(dead.incarnation(), dead.node(), dead.from());
		}
		if (message instanceof Message.PushPull state) {
			return new Message.PushPull(state.join(), state.nodes().stream().map(this::strip).toList(),
					stripEventAges(state.userState()));
		}
		if (message instanceof Message.User user) {
			byte[] payload = stripOwnResponse(user.payload(), agent);
			return (payload != null) ? new Message.User(payload) : null;
		}
		return (message instanceof ExtensionMessage) ? null : message;
	}

	/** An agent relays the events, queries, and responses of others byte for byte. */
	private static byte @Nullable [] stripOwnResponse(byte[] payload, String agent) {
		SerfMessage message = decodeOrNull(payload);
		if (message instanceof SerfMessage.Relay relay) {
			byte[] content = stripOwnResponse(relay.message(), agent);
			return (content != null) ? SerfCodec.encode(new SerfMessage.Relay(relay.destAddr(), relay.destPort(),
					relay.destZone(), relay.destName(), content)) : null;
		}
		if (message instanceof SerfMessage.QueryResponse reply && reply.from().equals(agent)) {
			return reply.isRefusal() ? null : SerfCodec.encode(new SerfMessage.QueryResponse(reply.ltime(), reply.id(),
					reply.from(), reply.flags(), reply.payload()));
		}
		return payload;
	}

	private Message.NodeState strip(Message.NodeState node) {
		return new Message.NodeState(node.name(), node.addr(), node.port(), renameTag(node.meta()), node.incarnation(),
				node.state(), node.vsn());
	}

	private byte @Nullable [] renameTag(byte @Nullable [] metadata) {
		if (metadata == null) {
			return null;
		}
		return new String(metadata, StandardCharsets.ISO_8859_1).replace(this.oldTagName, this.newTagName)
			.getBytes(StandardCharsets.ISO_8859_1);
	}

	private static byte[] stripEventAges(byte[] userState) {
		if (!(decodeOrNull(userState) instanceof SerfMessage.PushPull state)) {
			return userState;
		}
		List<SerfMessage.@Nullable EventSlot> slots = state.events()
			.stream()
			.map((slot) -> (slot != null) ? stripEventAges(slot) : null)
			.toList();
		return SerfCodec.encode(new SerfMessage.PushPull(state.ltime(), state.statusLtimes(), state.leftMembers(),
				state.eventLtime(), slots, state.queryLtime()));
	}

	private static SerfMessage.EventSlot stripEventAges(SerfMessage.EventSlot slot) {
		return new SerfMessage.EventSlot(slot.ltime(),
				slot.events()
					.stream()
					.map((event) -> new SerfMessage.Event(event.name(), event.payload(), 0))
					.toList());
	}

	private static @Nullable SerfMessage decodeOrNull(byte[] bytes) {
		try {
			return SerfCodec.decode(bytes);
		}
		catch (WireException ex) {
			return null;
		}
	}

}
