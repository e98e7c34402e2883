package io.membership.internal.wire;

import java.util.Arrays;

import io.membership.internal.spi.WireException;
import io.membership.internal.spi.msgpack.MsgpackReader;
import io.membership.internal.spi.msgpack.MsgpackWriter;

/**
 * Encodes and decodes one message of Serf: its type byte and its body. Produces the bytes
 * that Serf's releases with go-msgpack 0.5 send, and accepts the encodings of its other
 * releases too. Decoding throws only {@link WireException}, recurses at most 16 levels
 * deep, and allocates in proportion to the bytes received, regardless of the counts they
 * declare. Stateless and thread-safe.
 * <p>
 * The caller checks where a message occurs: a push/pull is the user state of
 * memberlist's, key and conflict messages are payloads of queries and their responses,
 * and all others are payloads of memberlist's user messages.
 */
public final class SerfCodec {

	private SerfCodec() {
	}

	/**
	 * Encodes a message. Empty lists that Serf encodes as nil (filters, keys) become nil;
	 * all others stay empty.
	 * @return type byte and body
	 * @throws IllegalArgumentException if a number is out of range, or a relay has no
	 * message
	 */
	public static byte[] encode(SerfMessage message) {
		SerfMessageType type = message.type();
		MsgpackWriter out = MsgpackWriter.forType(type.code());
		switch (type) {
			case LEAVE -> SerfSchemas.writeLeave(out, (SerfMessage.Leave) message);
			case JOIN -> SerfSchemas.writeJoin(out, (SerfMessage.Join) message);
			case PUSH_PULL -> SerfSchemas.writePushPull(out, (SerfMessage.PushPull) message);
			case USER_EVENT -> SerfSchemas.writeUserEvent(out, (SerfMessage.UserEvent) message);
			case QUERY -> SerfSchemas.writeQuery(out, (SerfMessage.Query) message);
			case QUERY_RESPONSE -> SerfSchemas.writeQueryResponse(out, (SerfMessage.QueryResponse) message);
			case KEY_REQUEST -> SerfSchemas.writeKeyRequest(out, (SerfMessage.KeyRequest) message);
			case KEY_RESPONSE -> SerfSchemas.writeKeyResponse(out, (SerfMessage.KeyResponse) message);
			case RELAY -> SerfSchemas.writeRelay(out, (SerfMessage.Relay) message);
			case CONFLICT_RESPONSE -> SerfSchemas.writeMember(out, ((SerfMessage.ConflictResponse) message).member());
		}
		return out.toByteArray();
	}

	/**
	 * Decodes a message.
	 * @param bytes type byte and body
	 * @throws WireException if it is empty, of unknown type, or malformed
	 */
	public static SerfMessage decode(byte[] bytes) throws WireException {
		SerfMessageType type = readType(bytes);
		MsgpackReader in = new MsgpackReader(bytes, 1, bytes.length);
		return switch (type) {
			case LEAVE -> SerfSchemas.readLeave(in);
			case JOIN -> SerfSchemas.readJoin(in);
			case PUSH_PULL -> SerfSchemas.readPushPull(in);
			case USER_EVENT -> SerfSchemas.readUserEvent(in);
			case QUERY -> SerfSchemas.readQuery(in);
			case QUERY_RESPONSE -> SerfSchemas.readQueryResponse(in);
			case KEY_REQUEST -> SerfSchemas.readKeyRequest(in);
			case KEY_RESPONSE -> SerfSchemas.readKeyResponse(in);
			case RELAY -> SerfSchemas.readRelay(in);
			case CONFLICT_RESPONSE -> new SerfMessage.ConflictResponse(SerfSchemas.readMember(in));
		};
	}

	/**
	 * Encodes a filter of a query.
	 * @return kind and body
	 * @throws IllegalArgumentException if the kind of an unknown filter is a known one or
	 * not a byte
	 */
	public static byte[] encodeFilter(SerfMessage.Filter filter) {
		MsgpackWriter out = MsgpackWriter.forType(filter.kind());
		switch (filter) {
			case SerfMessage.NodeFilter nodes -> out.list(nodes.nodes(), MsgpackWriter::text);
			case SerfMessage.TagFilter tag -> SerfSchemas.writeTagFilter(out, tag);
			case SerfMessage.UnknownFilter unknown -> {
				if (unknown.kind() <= SerfMessage.TagFilter.KIND || unknown.kind() > 0xff) {
					throw new IllegalArgumentException(
							"Kind " + unknown.kind() + " of an unknown filter is not 2 to 255");
				}
				out.raw(unknown.body());
			}
		}
		return out.toByteArray();
	}

	/**
	 * Decodes a filter of a query. A filter of unknown kind is kept unchanged.
	 * @param bytes kind and body
	 * @throws WireException if it is malformed or empty; an empty filter makes Serf
	 * itself fail
	 */
	public static SerfMessage.Filter decodeFilter(byte[] bytes) throws WireException {
		if (bytes.length == 0) {
			throw new WireException(WireDrop.EMPTY, "empty filter");
		}
		int kind = bytes[0] & 0xff;
		MsgpackReader in = new MsgpackReader(bytes, 1, bytes.length);
		return switch (kind) {
			case SerfMessage.NodeFilter.KIND -> new SerfMessage.NodeFilter(in.list(MsgpackReader::text));
			case SerfMessage.TagFilter.KIND -> SerfSchemas.readTagFilter(in);
			default -> new SerfMessage.UnknownFilter(kind, Arrays.copyOfRange(bytes, 1, bytes.length));
		};
	}

	private static SerfMessageType readType(byte[] bytes) throws WireException {
		if (bytes.length == 0) {
			throw new WireException(WireDrop.EMPTY, "empty Serf message");
		}
		int code = bytes[0] & 0xff;
		SerfMessageType type = SerfMessageType.ofCode(code);
		if (type == null) {
			throw new WireException(WireDrop.UNKNOWN_TYPE, "unknown Serf message type " + code);
		}
		return type;
	}

}
