package io.membership.internal.wire;

import java.util.List;
import java.util.Map;

import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;

/**
 * One message of Serf's protocol.
 * <p>
 * Lamport times use all 64 bits of a {@code long}: compare them with
 * {@link Long#compareUnsigned}, print them with {@link Long#toUnsignedString(long)}.
 * Unsigned 32-bit numbers are held in a {@code long}, addresses as the raw 4 or 16 bytes
 * of the wire (not validated, not normalized), names as received (untrusted text). Fields
 * that an older sender omits are zero, empty or {@code null}. The byte arrays belong to
 * the record, do not modify them; decoded lists and maps are unmodifiable. {@code null}
 * bytes are nil on the wire, which differs from empty bytes.
 */
public sealed interface SerfMessage {

	SerfMessageType type();

	/**
	 * A node intends to leave, or another node declares that it has left.
	 *
	 * @param ltime time of the membership clock
	 * @param node the node that leaves
	 * @param prune whether to remove the node immediately; {@code false} from old senders
	 */
	record Leave(long ltime, String node, boolean prune) implements SerfMessage {

		@Override
		public SerfMessageType type() {
			return SerfMessageType.LEAVE;
		}

	}

	/**
	 * A node has joined.
	 *
	 * @param ltime time of the membership clock
	 * @param node the node that has joined
	 */
	record Join(long ltime, String node) implements SerfMessage {

		@Override
		public SerfMessageType type() {
			return SerfMessageType.JOIN;
		}

	}

	/**
	 * Serf's part of one side of a push/pull exchange, in addition to memberlist's state.
	 *
	 * @param ltime time of the membership clock
	 * @param statusLtimes Lamport time of the status of every member, by name; encoded in
	 * the order of this map
	 * @param leftMembers names of the members that have left
	 * @param eventLtime time of the event clock
	 * @param events the whole buffer of recent user events; {@code null} for an empty
	 * slot
	 * @param queryLtime time of the query clock
	 */
	record PushPull(long ltime, Map<String, Long> statusLtimes, List<String> leftMembers, long eventLtime,
			List<@Nullable EventSlot> events, long queryLtime) implements SerfMessage {

		@Override
		public SerfMessageType type() {
			return SerfMessageType.PUSH_PULL;
		}

	}

	/**
	 * The user events of one Lamport time.
	 *
	 * @param ltime time of the event clock
	 * @param events the events
	 */
	record EventSlot(long ltime, List<Event> events) {
	}

	/**
	 * A user event in a push/pull.
	 *
	 * @param name its name
	 * @param payload its payload
	 * @param ageMillis its minimum age, unsigned and not validated; 0 from Serf agents
	 * @param id its {@link UserEvent#id()}; 0 from Serf agents
	 */
	record Event(String name, byte @Nullable [] payload, long ageMillis, long id) {

		/** Creates an event without an ID. */
		public Event(String name, byte @Nullable [] payload, long ageMillis) {
			this(name, payload, ageMillis, 0);
		}

	}

	/**
	 * A user event.
	 *
	 * @param ltime time of the event clock
	 * @param name its name
	 * @param payload its payload
	 * @param coalesce whether a newer event of this name may replace this one; {@code
	 * false} from old senders
	 * @param traceParent the sender's span, as in W3C's header traceparent, not
	 * validated; empty for none. Serf agents skip it, and pass it on
	 * @param ageMillis its age in the push/pull that it was taken from, or 0
	 * @param id distinguishes events with the same time, name and payload; 0 if it has
	 * none
	 */
	record UserEvent(long ltime, String name, byte @Nullable [] payload, boolean coalesce, String traceParent,
			long ageMillis, long id) implements SerfMessage {

		/**
		 * Creates an event that belongs to no trace.
		 * @param ltime time of the event clock
		 * @param name its name
		 * @param payload its payload
		 * @param coalesce whether a newer event of this name may replace this one
		 */
		public UserEvent(long ltime, String name, byte @Nullable [] payload, boolean coalesce) {
			this(ltime, name, payload, coalesce, "", 0);
		}

		/** Creates an event without an ID. */
		public UserEvent(long ltime, String name, byte @Nullable [] payload, boolean coalesce, String traceParent,
				long ageMillis) {
			this(ltime, name, payload, coalesce, traceParent, ageMillis, 0);
		}

		@Override
		public SerfMessageType type() {
			return SerfMessageType.USER_EVENT;
		}

		public UserEvent withId(long newId) {
			return new UserEvent(this.ltime, this.name, this.payload, this.coalesce, this.traceParent, this.ageMillis,
					newId);
		}

	}

	/**
	 * A query to the cluster.
	 *
	 * @param ltime time of the query clock
	 * @param id distinguishes queries of the same time, unsigned 32 bits
	 * @param addr where to send answers
	 * @param port where to send answers
	 * @param sourceNode name of the sender; empty from old senders
	 * @param filters select the nodes that answer, each to be decoded by
	 * {@link SerfCodec#decodeFilter(byte[])}; a node passes the query on but does not
	 * answer if one of them does not match, or cannot be decoded
	 * @param flags any of the {@code FLAG_} constants, unsigned 32 bits
	 * @param relayFactor number of other nodes over which answers are also sent, 0 to 255
	 * @param timeoutNanos how long answers are accepted; untrusted, may be negative
	 * @param name name of the query
	 * @param payload payload of the query
	 * @param traceParent the sender's span, as for a {@linkplain UserEvent user event}
	 * @param run for a direct query of this library, the sender's run ID, within which
	 * query IDs are sequential; otherwise 0
	 * @param toRun the run ID of the only process that may start the query; 0 for any, or
	 * {@link #NO_RUN}
	 */
	record Query(long ltime, long id, byte @Nullable [] addr, int port, String sourceNode, List<byte[]> filters,
			long flags, int relayFactor, long timeoutNanos, String name, byte @Nullable [] payload, String traceParent,
			long run, long toRun) implements SerfMessage {

		/**
		 * A {@link #toRun()} that matches no process. The receiver does not start such a
		 * query, but can repeat its reply to an earlier transmission.
		 */
		public static final long NO_RUN = Long.MAX_VALUE;

		/** Flag: receivers acknowledge immediately. */
		public static final long FLAG_ACK = 1;

		/** Flag: receivers do not gossip the query further. */
		public static final long FLAG_NO_BROADCAST = 2;

		/**
		 * Flag of this library: the sender understands
		 * {@link QueryResponse#FLAG_REFUSED}. Serf agents ignore it.
		 */
		public static final long FLAG_REFUSALS = 1 << 16;

		/**
		 * Flag of this library: the sender accepts large answers on a stream. Serf agents
		 * ignore it.
		 */
		public static final long FLAG_STREAMS = 1 << 17;

		/**
		 * Flag of this library: the query was sent once, on a stream, and its replies
		 * must travel the same way. Serf agents ignore it.
		 */
		public static final long FLAG_ON_STREAM = 1 << 18;

		/**
		 * Creates a query that belongs to no trace.
		 * @param ltime time of the query clock
		 * @param id distinguishes queries of the same time
		 * @param addr where to send answers
		 * @param port where to send answers
		 * @param sourceNode name of the sender
		 * @param filters select the nodes that answer
		 * @param flags the flags
		 * @param relayFactor number of other nodes over which answers are also sent
		 * @param timeoutNanos how long answers are accepted
		 * @param name name of the query
		 * @param payload payload of the query
		 */
		public Query(long ltime, long id, byte @Nullable [] addr, int port, String sourceNode, List<byte[]> filters,
				long flags, int relayFactor, long timeoutNanos, String name, byte @Nullable [] payload) {
			this(ltime, id, addr, port, sourceNode, filters, flags, relayFactor, timeoutNanos, name, payload, "", 0, 0);
		}

		@Override
		public SerfMessageType type() {
			return SerfMessageType.QUERY;
		}

		public Query withTimeout(long nanos) {
			return new Query(this.ltime, this.id, this.addr, this.port, this.sourceNode, this.filters, this.flags,
					this.relayFactor, nanos, this.name, this.payload, this.traceParent, this.run, this.toRun);
		}

		/** Returns a copy that belongs to no trace. */
		public Query withoutTrace() {
			return untracedCopyForRun(this.toRun);
		}

		/**
		 * Returns a retransmission that cannot start the query.
		 * @return a copy for {@link #NO_RUN}
		 */
		public Query asReplyOnlyRetransmission() {
			return untracedCopyForRun(NO_RUN);
		}

		private Query untracedCopyForRun(long receiverRun) {
			return new Query(this.ltime, this.id, this.addr, this.port, this.sourceNode, this.filters, this.flags,
					this.relayFactor, this.timeoutNanos, this.name, this.payload, "", this.run, receiverRun);
		}

		/**
		 * Returns only what is needed to reply, so that a waiting reply retains no
		 * payload.
		 * @return a copy without filters, payload and trace
		 */
		public Query withoutContent() {
			return new Query(this.ltime, this.id, this.addr, this.port, this.sourceNode, List.of(), this.flags,
					this.relayFactor, this.timeoutNanos, this.name, null, "", this.run, this.toRun);
		}

		/**
		 * Creates a reply to this query.
		 * @param from name of the node that replies
		 * @param replyFlags the flags of the reply
		 * @param content its payload
		 */
		public QueryResponse reply(String from, long replyFlags, byte @Nullable [] content) {
			return new QueryResponse(this.ltime, this.id, from, replyFlags, content, this.run);
		}

		public boolean requestsAck() {
			return (this.flags & FLAG_ACK) != 0;
		}

		/**
		 * Returns whether the flags forbid gossiping the query further.
		 * @return whether {@link #FLAG_NO_BROADCAST} is set
		 */
		public boolean noBroadcast() {
			return (this.flags & FLAG_NO_BROADCAST) != 0;
		}

		/**
		 * Returns whether the sender understands refusals.
		 * @return whether {@link #FLAG_REFUSALS} is set
		 */
		public boolean acceptsRefusals() {
			return (this.flags & FLAG_REFUSALS) != 0;
		}

		/**
		 * Returns whether the sender accepts answers that are too large for a packet.
		 * @return whether {@link #FLAG_STREAMS} is set
		 */
		public boolean acceptsStreamedAnswers() {
			return (this.flags & FLAG_STREAMS) != 0;
		}

		/**
		 * Returns whether the query was sent on a stream.
		 * @return whether it has {@link #FLAG_ON_STREAM}
		 */
		public boolean isOnStream() {
			return (this.flags & FLAG_ON_STREAM) != 0;
		}

		public boolean isSequencedDirectQuery() {
			return noBroadcast() && this.run != 0;
		}

		public boolean isForSpecificRun() {
			return this.toRun != 0;
		}

	}

	/**
	 * An answer to a query, or an acknowledgement of its arrival.
	 *
	 * @param ltime Lamport time of the query
	 * @param id number of the query
	 * @param from name of the node that answers
	 * @param flags {@link #FLAG_ACK}, or {@link #FLAG_REFUSED} and possibly
	 * {@link #FLAG_NOT_RUN}; unsigned 32 bits
	 * @param payload the answer
	 * @param toRun the {@link Query#run()} of the query; 0 from a Serf agent
	 * @param thrown in a refusal, the class name of what the handler threw; otherwise
	 * empty
	 */
	record QueryResponse(long ltime, long id, String from, long flags, byte @Nullable [] payload, long toRun,
			String thrown) implements SerfMessage {

		/** Flag: this is an acknowledgement, not an answer. */
		public static final long FLAG_ACK = 1;

		/**
		 * Flag of this library: the payload is the reason why the node cannot answer, or
		 * empty if it has nothing to say. Sent only if the query has
		 * {@link Query#FLAG_REFUSALS}, as a Serf agent would take it for an answer.
		 */
		public static final long FLAG_REFUSED = 1 << 16;

		/** Flag of this library, on a refusal: the handler certainly did not run. */
		public static final long FLAG_NOT_RUN = 1 << 17;

		public QueryResponse(long ltime, long id, String from, long flags, byte @Nullable [] payload, long toRun) {
			this(ltime, id, from, flags, payload, toRun, "");
		}

		/** Creates a reply as Serf sends it. */
		public QueryResponse(long ltime, long id, String from, long flags, byte @Nullable [] payload) {
			this(ltime, id, from, flags, payload, 0);
		}

		@Override
		public SerfMessageType type() {
			return SerfMessageType.QUERY_RESPONSE;
		}

		public boolean isAck() {
			return (this.flags & FLAG_ACK) != 0;
		}

		/**
		 * Returns whether the node refuses to answer.
		 * @return whether {@link #FLAG_REFUSED} is set
		 */
		public boolean isRefusal() {
			return (this.flags & FLAG_REFUSED) != 0;
		}

		public boolean isForOtherRunThan(long localRun) {
			return this.toRun != 0 && this.toRun != localRun;
		}

	}

	/**
	 * A node's record of the holder of a disputed name. Payload of the answer to a {@code
	 * _serf_conflict} query.
	 *
	 * @param member the holder, or {@code null} if the node does not know the name
	 */
	record ConflictResponse(@Nullable MemberRecord member) implements SerfMessage {

		@Override
		public SerfMessageType type() {
			return SerfMessageType.CONFLICT_RESPONSE;
		}

	}

	/**
	 * The description of a member in a message.
	 *
	 * @param name its name
	 * @param addr its address
	 * @param port its port
	 * @param tags its tags; encoded in the order of this map
	 * @param status 0 none, 1 alive, 2 leaving, 3 left, 4 failed; other values are
	 * possible from newer senders
	 * @param protocolMin lowest memberlist protocol it speaks
	 * @param protocolMax highest memberlist protocol it speaks
	 * @param protocolCur memberlist protocol that it is set to
	 * @param delegateMin lowest Serf protocol it speaks
	 * @param delegateMax highest Serf protocol it speaks
	 * @param delegateCur Serf protocol that it is set to
	 */
	record MemberRecord(String name, byte @Nullable [] addr, int port, Map<String, String> tags, int status,
			int protocolMin, int protocolMax, int protocolCur, int delegateMin, int delegateMax, int delegateCur) {
	}

	/**
	 * A key request. Payload of a query, whose name is the operation.
	 *
	 * @param key the key, secret; {@code null} or empty to list keys
	 */
	record KeyRequest(byte @Nullable [] key) implements SerfMessage {

		@Override
		public SerfMessageType type() {
			return SerfMessageType.KEY_REQUEST;
		}

		/** Omits the key. */
		@Override
		public String toString() {
			return "KeyRequest[]";
		}

	}

	/**
	 * Outcome of a key request. Payload of the answer to its query.
	 *
	 * @param result whether it succeeded
	 * @param message the reason of a failure, or a note about the answer; untrusted text
	 * @param keys the keys in the ring in base64, secret; only in answers to a list
	 * request
	 * @param primaryKey the key that encrypts, in base64, secret; only in answers to a
	 * list request, and empty from old senders
	 */
	record KeyResponse(boolean result, String message, List<String> keys, String primaryKey) implements SerfMessage {

		@Override
		public SerfMessageType type() {
			return SerfMessageType.KEY_RESPONSE;
		}

		/** Omits the keys. */
		@Override
		public String toString() {
			return "KeyResponse[result=" + this.result + ", message=" + SafeText.of(this.message) + ", keys="
					+ this.keys.size() + "]";
		}

	}

	/**
	 * A message to relay to a third node. The relaying node should check that the third
	 * node is a member and the message is a reply: Serf itself relays any message to any
	 * address.
	 *
	 * @param destAddr where to send it
	 * @param destPort where to send it
	 * @param destZone scope of a link-local address; otherwise empty
	 * @param destName name of the third node; empty from old senders
	 * @param message a message of Serf, type byte and body, not decoded
	 */
	record Relay(byte @Nullable [] destAddr, int destPort, String destZone, String destName,
			byte[] message) implements SerfMessage {

		@Override
		public SerfMessageType type() {
			return SerfMessageType.RELAY;
		}

	}

	/**
	 * Selects the nodes that answer a query. An element of its
	 * {@linkplain Query#filters() filters}, all of which must match.
	 */
	sealed interface Filter {

		/**
		 * Returns the first byte of the filter.
		 * @return its kind, 0 to 255
		 */
		int kind();

	}

	/**
	 * Selects nodes by name.
	 *
	 * @param nodes their names
	 */
	record NodeFilter(List<String> nodes) implements Filter {

		/** First byte of such a filter. */
		public static final int KIND = 0;

		@Override
		public int kind() {
			return KIND;
		}

	}

	/**
	 * Selects nodes by the value of a tag.
	 *
	 * @param tag name of the tag; a node without it has the value ""
	 * @param expr an RE2 expression that matches anywhere in the value; untrusted and not
	 * checked
	 */
	record TagFilter(String tag, String expr) implements Filter {

		/** First byte of such a filter. */
		public static final int KIND = 1;

		@Override
		public int kind() {
			return KIND;
		}

	}

	/**
	 * A filter from a newer sender. Matches no node.
	 *
	 * @param kind its kind, 2 to 255
	 * @param body the bytes after the kind
	 */
	record UnknownFilter(int kind, byte[] body) implements Filter {
	}

}
