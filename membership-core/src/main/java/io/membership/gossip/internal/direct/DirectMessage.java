package io.membership.gossip.internal.direct;

import java.util.ArrayList;
import java.util.List;

import io.membership.wire.ByteReader;
import io.membership.wire.ByteWriter;
import io.membership.wire.WireDrop;
import io.membership.wire.WireException;

/**
 * A message between members that understand direct broadcast: the payload of a user
 * message of memberlist whose first byte is not a message type of Serf. <pre>
 * c6 | version 01 | kind | body
 * </pre> A stream is the sequence of messages that one member sends during one run. It is
 * identified by the name of the member and a random number, and its messages are numbered
 * from 1.
 */
sealed interface DirectMessage {

	/** First byte; Serf counts its types from zero, and channels use c5. */
	int MAGIC = 0xc6;

	/** The second byte; there is only one version so far. */
	int VERSION = 1;

	/** Longest name of a member in bytes, as elsewhere in gossip. */
	int MAX_NAME = 255 * 4;

	/** Upper bound of sequence numbers, which prevents overflow. */
	long MAX_NUMBER = 1L << 62;

	/** Maximum number of entries in any list of a message. */
	int MAX_ENTRIES = 1024;

	/**
	 * Identifies the messages that one member sends in one run.
	 *
	 * @param sender name of the member; untrusted
	 * @param run random number of the run
	 */
	record Stream(String sender, long run) {

		private void write(ByteWriter out) {
			out.text(this.sender).number(this.run);
		}

		private static Stream read(ByteReader in) throws WireException {
			return new Stream(in.text(MAX_NAME), in.number());
		}

	}

	/**
	 * A range of message numbers.
	 *
	 * @param first the first number
	 * @param count how many
	 */
	record Range(long first, int count) {
	}

	/**
	 * The recent messages of a stream, that the reporting member holds.
	 * 
	 * @param stream the stream
	 * @param first number of the first message that it can retransmit
	 * @param next the number after its last one
	 */
	record Position(Stream stream, long first, long next) {
	}

	/**
	 * Messages of the sender with consecutive numbers.
	 *
	 * @param stream the stream
	 * @param first number of the first message
	 * @param recent how many messages of the stream before the first one were sent
	 * recently, so that a member that receives its first message knows what it has missed
	 * @param parts the messages
	 */
	record Data(Stream stream, long first, int recent, List<byte[]> parts) implements DirectMessage {
	}

	/**
	 * Requests the retransmission of missing messages.
	 * 
	 * @param receiver name of the requesting member
	 * @param stream the stream
	 * @param missing the missing sequence numbers
	 */
	record Nack(String receiver, Stream stream, List<Range> missing) implements DirectMessage {
	}

	/**
	 * Answers a NACK for messages that can no longer be retransmitted.
	 * 
	 * @param stream the stream
	 * @param first the first number that the sender can retransmit
	 * @param next the number that its next message will have
	 */
	record Limits(Stream stream, long first, long next) implements DirectMessage {
	}

	/**
	 * Reports the positions of recently active streams.
	 * 
	 * @param positions the streams, those of the sender and of others
	 */
	record Digest(List<Position> positions) implements DirectMessage {
	}

	/**
	 * A part of the ring of members: a half-open range of positions, which may wrap
	 * around.
	 * 
	 * @param after the position before the first one
	 * @param until the last position; the arc is empty if both are equal
	 */
	record Arc(long after, long until) {
	}

	/**
	 * Messages that the receiver relays to other members.
	 * 
	 * @param arc the positions of these members
	 * @param data the encoded {@link Data}
	 */
	record Relayed(Arc arc, byte[] data) implements DirectMessage {
	}

	/**
	 * Messages for one member that all others have already. They have no sequence numbers
	 * and are not retransmitted.
	 * 
	 * @param parts the messages
	 */
	record Copies(List<byte[]> parts) implements DirectMessage {
	}

	/** Returns whether a user message belongs to direct broadcast. */
	static boolean isOne(byte[] message) {
		return message.length > 0 && (message[0] & 0xff) == MAGIC;
	}

	static byte[] encode(DirectMessage message) {
		ByteWriter out = new ByteWriter().u8(MAGIC).u8(VERSION);
		if (message instanceof Data data) {
			out.u8(0);
			data.stream().write(out);
			out.number(data.first()).number(data.recent());
			data.parts().forEach(out::bytes);
		}
		else if (message instanceof Nack nack) {
			out.u8(1).text(nack.receiver());
			nack.stream().write(out);
			nack.missing().forEach((range) -> out.number(range.first()).number(range.count()));
		}
		else if (message instanceof Limits limits) {
			out.u8(2);
			limits.stream().write(out);
			out.number(limits.first()).number(limits.next());
		}
		else if (message instanceof Digest digest) {
			out.u8(3);
			digest.positions().forEach((position) -> {
				position.stream().write(out);
				out.number(position.first()).number(position.next());
			});
		}
		else if (message instanceof Relayed relayed) {
			out.u8(4).number(relayed.arc().after()).number(relayed.arc().until()).raw(relayed.data());
		}
		else if (message instanceof Copies copies) {
			out.u8(5);
			copies.parts().forEach(out::bytes);
		}
		return out.toByteArray();
	}

	static DirectMessage decode(byte[] message) throws WireException {
		ByteReader in = new ByteReader(message, 1);
		int version = in.u8();
		if (version != VERSION) {
			throw new WireException(WireDrop.VERSION_INVALID, "direct broadcast message of version " + version);
		}
		int kind = in.u8();
		return switch (kind) {
			case 0 -> new Data(Stream.read(in), messageNumber(in), in.count(Integer.MAX_VALUE), parts(in));
			case 1 -> new Nack(in.text(MAX_NAME), Stream.read(in),
					list(in, () -> new Range(messageNumber(in), in.count(Integer.MAX_VALUE))));
			case 2 -> new Limits(Stream.read(in), messageNumber(in), messageNumber(in));
			case 3 -> new Digest(list(in, () -> new Position(Stream.read(in), messageNumber(in), messageNumber(in))));
			case 4 -> new Relayed(new Arc(in.number(), in.number()), in.rest());
			case 5 -> new Copies(parts(in));
			default -> throw new WireException(WireDrop.UNKNOWN_TYPE, "direct broadcast message of kind " + kind);
		};
	}

	private static List<byte[]> parts(ByteReader in) throws WireException {
		return list(in, () -> in.bytes(Integer.MAX_VALUE - 8));
	}

	private static long messageNumber(ByteReader in) throws WireException {
		long number = in.number();
		if (number < 0 || number > MAX_NUMBER) {
			throw new WireException(WireDrop.TOO_LARGE, "no message has the number " + Long.toUnsignedString(number));
		}
		return number;
	}

	private static <T> List<T> list(ByteReader in, Element<T> element) throws WireException {
		List<T> list = new ArrayList<>();
		while (!in.isAtEnd()) {
			if (list.size() == MAX_ENTRIES) {
				throw new WireException(WireDrop.TOO_LARGE, "direct broadcast message with more than " + MAX_ENTRIES);
			}
			list.add(element.read());
		}
		return list;
	}

	/** Reads one element of a list. */
	interface Element<T> {

		T read() throws WireException;

	}

}
