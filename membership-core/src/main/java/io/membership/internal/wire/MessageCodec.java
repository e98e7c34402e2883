package io.membership.internal.wire;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.WireException;
import io.membership.internal.spi.msgpack.MsgpackReader;
import io.membership.internal.spi.msgpack.MsgpackWriter;

/**
 * Encodes and decodes one message: its type byte and its body. Produces the bytes that
 * memberlist's releases with go-msgpack 0.5 send, and accepts the encodings of its other
 * releases too. Stateless and thread-safe.
 */
public final class MessageCodec {

	private static final List<ExtensionMessage.Kind> EXTENSION_KINDS = List.of(ExtensionMessage.Kind.values());

	private MessageCodec() {
	}

	/**
	 * Encodes a message in its packet form.
	 * @return type byte and body
	 * @throws IllegalArgumentException if the message has no packet form, or a number is
	 * out of range
	 */
	public static byte[] encode(Message message) {
		MessageType type = message.type();
		MsgpackWriter out = MsgpackWriter.forType(type.code());
		switch (type) {
			case PING -> MessageSchemas.writePing(out, (Message.Ping) message);
			case INDIRECT_PING -> MessageSchemas.writeIndirectPing(out, (Message.IndirectPing) message);
			case ACK -> MessageSchemas.writeAck(out, (Message.Ack) message);
			case NACK -> MessageSchemas.writeNack(out, (Message.Nack) message);
			case SUSPECT -> MessageSchemas.writeSuspect(out, (Message.Suspect) message);
			case ALIVE -> MessageSchemas.writeAlive(out, (Message.Alive) message);
			case DEAD -> MessageSchemas.writeDead(out, (Message.Dead) message);
			case USER -> out.raw(((Message.User) message).payload());
			case EXTENSION -> writeExtension(out, (ExtensionMessage) message);
			case PUSH_PULL, ERROR, COMPOUND, COMPRESS, ENCRYPT, HAS_CRC ->
				throw new IllegalArgumentException("A " + type + " message has no packet form");
		}
		return out.toByteArray();
	}

	/**
	 * Decodes a message in its packet form.
	 * @param buf holds the message
	 * @param off offset of the type byte
	 * @param len number of bytes of type byte and body
	 * @throws WireException if the type has no packet form or is a layer, or the body is
	 * malformed
	 */
	public static Message decode(byte[] buf, int off, int len) throws WireException {
		MessageType type = readType(buf, off, len);
		MsgpackReader in = new MsgpackReader(buf, off + 1, off + len);
		return switch (type) {
			case PING -> MessageSchemas.readPing(in);
			case INDIRECT_PING -> MessageSchemas.readIndirectPing(in);
			case ACK -> MessageSchemas.readAck(in);
			case NACK -> MessageSchemas.readNack(in);
			case SUSPECT -> MessageSchemas.readSuspect(in);
			case ALIVE -> MessageSchemas.readAlive(in);
			case DEAD -> MessageSchemas.readDead(in);
			case USER -> new Message.User(in.raw(in.remaining()));
			case EXTENSION -> readExtension(in, in.remaining());
			case PUSH_PULL, ERROR, COMPOUND, COMPRESS, ENCRYPT, HAS_CRC -> throw unexpectedType(type);
		};
	}

	/**
	 * Encodes a message in its stream form, without any layer.
	 * @return type byte and body
	 * @throws IllegalArgumentException if the message has no stream form, or exceeds a
	 * limit of the receiver
	 */
	public static byte[] encodeStream(Message message) {
		return writeStream(message).toByteArray();
	}

	/** Like {@link #encodeStream}, but has not copied a large payload yet. */
	static MsgpackWriter writeStream(Message message) {
		MessageType type = message.type();
		MsgpackWriter out = MsgpackWriter.forType(type.code());
		switch (type) {
			case PING -> MessageSchemas.writePing(out, (Message.Ping) message);
			case ACK -> MessageSchemas.writeAck(out, (Message.Ack) message);
			case ERROR -> MessageSchemas.writeErrorReply(out, (Message.ErrorReply) message);
			case USER ->
				writeLength(out, ((Message.User) message).payload().length).raw(((Message.User) message).payload());
			case EXTENSION ->
				writeExtension(writeLength(out, 1 + ((ExtensionMessage) message).length()), (ExtensionMessage) message);
			case PUSH_PULL -> writePushPull(out, (Message.PushPull) message);
			case INDIRECT_PING, NACK, SUSPECT, ALIVE, DEAD, COMPOUND, COMPRESS, ENCRYPT, HAS_CRC ->
				throw new IllegalArgumentException("A " + type + " message has no stream form");
		}
		return out;
	}

	/**
	 * Decodes a message in its stream form, without any layer.
	 * @param buf holds the message
	 * @param off offset of the type byte
	 * @param len number of bytes of type byte and body
	 * @throws WireException if the type has no stream form or is a layer, a limit is
	 * exceeded, or the body is malformed
	 */
	public static Message decodeStream(byte[] buf, int off, int len) throws WireException {
		MessageType type = readType(buf, off, len);
		MsgpackReader in = new MsgpackReader(buf, off + 1, off + len);
		return switch (type) {
			case PING -> MessageSchemas.readPing(in);
			case ACK -> MessageSchemas.readAck(in);
			case ERROR -> MessageSchemas.readErrorReply(in);
			case USER -> new Message.User(in.raw(readPayloadLength(in)));
			case EXTENSION -> readExtension(in, readPayloadLength(in));
			case PUSH_PULL -> readPushPull(in);
			case INDIRECT_PING, NACK, SUSPECT, ALIVE, DEAD, COMPOUND, COMPRESS, ENCRYPT, HAS_CRC ->
				throw unexpectedType(type);
		};
	}

	/** Reads the header of a user message on a stream and returns the payload length. */
	static int readPayloadLength(MsgpackReader in) throws WireException {
		return MessageLimits.checkInbound("user message length", in.struct().i64("UserMsgLen"),
				MessageLimits.MAX_USER_BYTES);
	}

	private static MsgpackWriter writeLength(MsgpackWriter out, int length) {
		out.struct()
			.i64("UserMsgLen", MessageLimits.checkOutbound("User message", length, MessageLimits.MAX_USER_BYTES));
		return out;
	}

	private static void writeExtension(MsgpackWriter out, ExtensionMessage extension) {
		out.raw(new byte[] { (byte) extension.kind().ordinal() }).raw(extension.head()).raw(extension.tail());
	}

	private static ExtensionMessage readExtension(MsgpackReader in, int length) throws WireException {
		if (length == 0) {
			throw new WireException(WireDrop.MALFORMED, "extension message without a kind");
		}
		int kind = in.raw(1)[0] & 0xff;
		if (kind >= EXTENSION_KINDS.size()) {
			throw new WireException(WireDrop.UNKNOWN_TYPE, "unknown kind of extension message " + kind);
		}
		return new ExtensionMessage(EXTENSION_KINDS.get(kind), in.raw(length - 1));
	}

	private static Message.PushPull readPushPull(MsgpackReader in) throws WireException {
		PushPullHeader header = PushPullHeader.read(in);
		// Do not presize the list: the count is unverified until the nodes are read.
		List<Message.NodeState> nodes = new ArrayList<>();
		for (int i = 0; i < header.nodes(); i++) {
			nodes.add(MessageSchemas.readNodeState(in));
		}
		return new Message.PushPull(header.join(), Collections.unmodifiableList(nodes),
				in.raw(header.userStateLength()), header.searching(), header.application());
	}

	private static void writePushPull(MsgpackWriter out, Message.PushPull message) {
		PushPullHeader.write(out, message);
		for (Message.NodeState node : message.nodes()) {
			MessageSchemas.writeNodeState(out, node);
		}
		out.raw(message.userState());
	}

	private static MessageType readType(byte[] buf, int off, int len) throws WireException {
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

	private static WireException unexpectedType(MessageType type) {
		return new WireException(WireDrop.UNKNOWN_TYPE, "message type " + type + " is not legal here");
	}

}
