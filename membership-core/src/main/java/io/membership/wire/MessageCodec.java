package io.membership.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

import io.membership.Internal;

/**
 * Encodes and decodes one message: its type byte and its body. Produces the bytes that
 * memberlist's releases with go-msgpack 0.5 send, and accepts every encoding that one of
 * its releases accepts. Stateless and thread-safe.
 */
@Internal
public final class MessageCodec {

	/** Size of the pieces in which a large state goes to the compression. */
	private static final int PIECE_BYTES = 2048;

	/** More than the names, headers and numbers of a node in a push/pull. */
	private static final int MAX_NODE_OVERHEAD = 128;

	/** A node with the names of its fields takes at least this. */
	private static final int MIN_USUAL_NODE_BYTES = 48;

	/** A node without metadata takes a little less after compression. */
	private static final int USUAL_COMPRESSED_NODE_BYTES = 14;

	private MessageCodec() {
	}

	/**
	 * Encodes a message in its packet form.
	 * @param message the message
	 * @return type byte and body
	 * @throws IllegalArgumentException if the message has no packet form, or a number is
	 * out of range
	 */
	public static byte[] encode(Message message) {
		MessageType type = message.type();
		return switch (type) {
			case PING -> struct(type, MessageSchemas.Probes.PING, (Message.Ping) message);
			case INDIRECT_PING -> struct(type, MessageSchemas.Probes.INDIRECT_PING, (Message.IndirectPing) message);
			case ACK -> struct(type, MessageSchemas.Probes.ACK, (Message.Ack) message);
			case NACK -> struct(type, MessageSchemas.Probes.NACK, (Message.Nack) message);
			case SUSPECT -> struct(type, MessageSchemas.SUSPECT, (Message.Suspect) message);
			case ALIVE -> struct(type, MessageSchemas.ALIVE, (Message.Alive) message);
			case DEAD -> struct(type, MessageSchemas.DEAD, (Message.Dead) message);
			case USER -> user(((Message.User) message).payload());
			case PUSH_PULL, ERROR, COMPOUND, COMPRESS, ENCRYPT, HAS_CRC ->
				throw new IllegalArgumentException("A " + type + " message has no packet form");
		};
	}

	/**
	 * Decodes a message in its packet form.
	 * @param buf holds the message
	 * @param off offset of the type byte
	 * @param len number of bytes of type byte and body
	 * @return the message
	 * @throws WireException if the type has no packet form or is a layer, or the body is
	 * malformed
	 */
	public static Message decode(byte[] buf, int off, int len) throws WireException {
		return decode(new MsgpackReader(), buf, off, len);
	}

	/** Decodes a message in its packet form, with a reader that the caller reuses. */
	static Message decode(MsgpackReader reader, byte[] buf, int off, int len) throws WireException {
		MessageType type = type(buf, off, len);
		MsgpackReader in = reader.over(buf, off + 1, off + len);
		return switch (type) {
			case PING -> in.read(MessageSchemas.Probes.PING);
			case INDIRECT_PING -> in.read(MessageSchemas.Probes.INDIRECT_PING);
			case ACK -> in.read(MessageSchemas.Probes.ACK);
			case NACK -> in.read(MessageSchemas.Probes.NACK);
			case SUSPECT -> in.read(MessageSchemas.SUSPECT);
			case ALIVE -> in.read(MessageSchemas.ALIVE);
			case DEAD -> in.read(MessageSchemas.DEAD);
			case USER -> new Message.User(Arrays.copyOfRange(buf, off + 1, off + len));
			case PUSH_PULL, ERROR, COMPOUND, COMPRESS, ENCRYPT, HAS_CRC -> throw notLegal(type);
		};
	}

	/**
	 * Encodes a message in its stream form, without any layer.
	 * @param message the message
	 * @return type byte and body
	 * @throws IllegalArgumentException if the message has no stream form, or exceeds a
	 * limit of the receiver
	 */
	public static byte[] encodeStream(Message message) {
		MessageType type = message.type();
		return switch (type) {
			case PING -> struct(type, MessageSchemas.Probes.PING, (Message.Ping) message);
			case ACK -> struct(type, MessageSchemas.Probes.ACK, (Message.Ack) message);
			case ERROR -> struct(type, MessageSchemas.Streams.ERROR, (Message.ErrorReply) message);
			case USER -> userOnStream(((Message.User) message).payload());
			case PUSH_PULL -> pushPull((Message.PushPull) message);
			case INDIRECT_PING, NACK, SUSPECT, ALIVE, DEAD, COMPOUND, COMPRESS, ENCRYPT, HAS_CRC ->
				throw new IllegalArgumentException("A " + type + " message has no stream form");
		};
	}

	/**
	 * Decodes a message in its stream form, without any layer.
	 * @param buf holds the message
	 * @param off offset of the type byte
	 * @param len number of bytes of type byte and body
	 * @return the message
	 * @throws WireException if the type has no stream form or is a layer, a limit is
	 * exceeded, or the body is malformed
	 */
	public static Message decodeStream(byte[] buf, int off, int len) throws WireException {
		return decodeStream(buf, off, len, CharSequence::toString);
	}

	/** Decodes a message in its stream form, and looks up the names of a state. */
	static Message decodeStream(byte[] buf, int off, int len, Function<CharSequence, String> names)
			throws WireException {
		MessageType type = type(buf, off, len);
		MsgpackReader in = body(buf, off, len);
		return switch (type) {
			case PING -> in.read(MessageSchemas.Probes.PING);
			case ACK -> in.read(MessageSchemas.Probes.ACK);
			case ERROR -> in.read(MessageSchemas.Streams.ERROR);
			case USER -> {
				int length = in.read(UserHeader.SCHEMA).checkedLength();
				yield new Message.User(in.tail(length));
			}
			case PUSH_PULL -> pushPull(in, names);
			case INDIRECT_PING, NACK, SUSPECT, ALIVE, DEAD, COMPOUND, COMPRESS, ENCRYPT, HAS_CRC ->
				throw notLegal(type);
		};
	}

	private static <T> byte[] struct(MessageType type, Schema<T> schema, T message) {
		return schema.encode(type.code(), message);
	}

	private static byte[] user(byte[] payload) {
		byte[] encoded = new byte[1 + payload.length];
		encoded[0] = (byte) MessageType.USER.code();
		System.arraycopy(payload, 0, encoded, 1, payload.length);
		return encoded;
	}

	private static byte[] userOnStream(byte[] payload) {
		return MsgpackWriter.forPacket(MessageType.USER.code())
			.value(UserHeader.SCHEMA, UserHeader.of(payload))
			.raw(payload)
			.toByteArray();
	}

	private static byte[] pushPull(Message.PushPull message) {
		byte[] header = PushPullHeader.SCHEMA.encode(MessageType.PUSH_PULL.code(), PushPullHeader.of(message));
		int size = header.length + message.userState().length;
		for (Message.NodeState node : message.nodes()) {
			size += MessageSchemas.Streams.NODE_STATE.size(node);
		}
		byte[] encoded = Arrays.copyOf(header, size);
		int at = header.length;
		for (Message.NodeState node : message.nodes()) {
			at = MessageSchemas.Streams.NODE_STATE.write(encoded, at, node);
		}
		MsgpackOutput.raw(encoded, at, message.userState());
		return encoded;
	}

	/**
	 * Passes the stream form of a state to an encoder, without ever holding all of it.
	 */
	static void encodeInPieces(Message.PushPull message, LzwEncoder encoder) {
		encoder.expect(USUAL_COMPRESSED_NODE_BYTES * message.nodes().size() + message.userState().length / 2);
		MsgpackWriter out = MsgpackWriter.withCapacity(MessageType.PUSH_PULL.code(), 2 * PIECE_BYTES)
			.value(PushPullHeader.SCHEMA, PushPullHeader.of(message));
		for (Message.NodeState node : message.nodes()) {
			out.value(MessageSchemas.Streams.NODE_STATE, node, maxSize(node));
			if (out.length() >= PIECE_BYTES) {
				out.drainTo(encoder);
			}
		}
		out.drainTo(encoder);
		encoder.add(message.userState(), 0, message.userState().length);
	}

	/** Returns a bound for the size of a node. A character takes up to three bytes. */
	static int maxSize(Message.NodeState node) {
		return MAX_NODE_OVERHEAD + 3 * node.name().length() + WireBytes.orEmpty(node.addr()).length
				+ WireBytes.orEmpty(node.meta()).length + WireBytes.orEmpty(node.vsn()).length;
	}

	private static Message.PushPull pushPull(MsgpackReader in, Function<CharSequence, String> names)
			throws WireException {
		PushPullHeader header = in.read(PushPullHeader.SCHEMA);
		int count = header.checkedNodes();
		int stateLength = header.checkedStateLength();
		TextView view = new TextView();
		in.names = (reader) -> names.apply(reader.text(view));
		// the count is unverified until the nodes have been read
		List<Message.NodeState> nodes = new ArrayList<>(Math.min(count, in.remaining() / MIN_USUAL_NODE_BYTES));
		for (int i = 0; i < count; i++) {
			nodes.add(in.read(MessageSchemas.Streams.NODE_STATE));
		}
		return new Message.PushPull(header.join(), Collections.unmodifiableList(nodes), in.tail(stateLength));
	}

	private static MsgpackReader body(byte[] buf, int off, int len) {
		return new MsgpackReader(buf, off + 1, off + len);
	}

	private static MessageType type(byte[] buf, int off, int len) throws WireException {
		if (len <= 0) {
			throw new WireException(WireDrop.EMPTY, "empty message");
		}
		int code = buf[off] & 0xff;
		MessageType type = MessageType.ofCode(code);
		if (type == null) {
			throw new WireException(WireDrop.UNKNOWN_TYPE, "unknown message type " + code);
		}
		return type;
	}

	private static WireException notLegal(MessageType type) {
		return new WireException(WireDrop.UNKNOWN_TYPE, "message type " + type + " is not legal here");
	}

}
