package io.membership.testing;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/** A call of a Go peer's delegates. */
public sealed interface GoEvent {

	/**
	 * A member joined, left (or failed), or changed its metadata.
	 *
	 * @param kind the kind of change
	 * @param node the member
	 */
	record Membership(Kind kind, GoNode node) implements GoEvent {
	}

	/**
	 * A user message, a reliable one or not, or a user broadcast; memberlist does not say
	 * which.
	 *
	 * @param payload the bytes
	 */
	record Message(byte[] payload) implements GoEvent {
	}

	/**
	 * User state that arrived with a push/pull.
	 *
	 * @param payload the bytes
	 * @param join whether the exchange was part of a join
	 */
	record RemoteState(byte[] payload, boolean join) implements GoEvent {
	}

	/**
	 * A node claims a name from another address.
	 *
	 * @param existing the known node
	 * @param other the node that claims its name
	 */
	record Conflict(GoNode existing, GoNode other) implements GoEvent {
	}

	/**
	 * A probe was answered.
	 *
	 * @param node the node that answered
	 * @param roundTrip the round-trip time
	 * @param payload the payload of the ack
	 */
	record PingComplete(GoNode node, Duration roundTrip, byte[] payload) implements GoEvent {
	}

	/**
	 * Kinds of membership events; a failure is a {@code LEAVE} of a node in state dead.
	 */
	enum Kind {

		/** The member joined. */
		JOIN,
		/** The member left or failed. */
		LEAVE,
		/** The member changed its metadata. */
		UPDATE

	}

	/**
	 * Reads an event from a line of the peer.
	 * @param line the parsed line
	 */
	static GoEvent of(Map<String, @Nullable Object> line) {
		String kind = (String) Objects.requireNonNull(line.get("event"));
		return switch (kind) {
			case "join" -> new Membership(Kind.JOIN, GoNode.of(line.get("node")));
			case "leave" -> new Membership(Kind.LEAVE, GoNode.of(line.get("node")));
			case "update" -> new Membership(Kind.UPDATE, GoNode.of(line.get("node")));
			case "message" -> new Message(GoNode.decodeBase64(line.get("payload")));
			case "remoteState" ->
				new RemoteState(GoNode.decodeBase64(line.get("payload")), Boolean.TRUE.equals(line.get("join")));
			case "conflict" -> new Conflict(GoNode.of(line.get("node")), GoNode.of(line.get("other")));
			case "ping" -> new PingComplete(GoNode.of(line.get("node")),
					Duration.ofNanos((Long) Objects.requireNonNull(line.get("rttNanos"))),
					GoNode.decodeBase64(line.get("payload")));
			default -> throw new IllegalArgumentException("unknown event " + kind);
		};
	}

}
