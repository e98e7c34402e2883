package io.membership.internal.spi;

import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageType;

/**
 * A message of this library's protocol extensions. Sent only to members that announce the
 * capability for its kind, because memberlist logs an error for an unknown type.
 *
 * @param kind selects the extension
 * @param head the beginning of the body
 * @param tail the rest of the body, so that a sender need not copy a large payload to put
 * a header before it
 */
public record ExtensionMessage(Kind kind, byte[] head, byte[] tail) implements Message {

	public ExtensionMessage(Kind kind, byte[] body) {
		this(kind, body, new byte[0]);
	}

	/** Returns the bytes, whose format depends on the kind. */
	public byte[] body() {
		return (this.tail.length == 0) ? this.head
				: new ByteWriter(length()).raw(this.head).raw(this.tail).toByteArray();
	}

	/** Returns the length of the body, without joining its parts. */
	public int length() {
		return this.head.length + this.tail.length;
	}

	@Override
	public MessageType type() {
		return MessageType.EXTENSION;
	}

	/**
	 * The kinds of extension messages. The ordinal is the byte on the wire, so the list
	 * is append-only.
	 */
	public enum Kind {

		/** Reliable topics: a segment of a stream. */
		SEGMENT,

		/** Reliable topics: the status of a receiver. */
		STATUS,

		/** Anti-entropy of a state channel. Streams and links only. */
		CHANNEL,

		/** Opens a connection for socket-based failure detection. Streams only. */
		WATCH,

		/** Names the recipient of the messages that follow it. Not on streams. */
		RECIPIENT

	}

}
