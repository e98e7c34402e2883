package io.membership.channel.internal.topic;

import io.membership.channel.internal.topic.TopicPacket.Data;
import io.membership.channel.internal.topic.TopicPacket.Position;
import io.membership.channel.internal.topic.TopicPacket.Range;
import io.membership.channel.internal.topic.TopicPacket.Route;
import io.membership.channel.internal.topic.TopicPacket.Segment;
import io.membership.channel.internal.topic.TopicPacket.StreamId;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.wire.Message;

/** Forges packets of a reliable topic, as a host that knows names and runs can. */
public final class ForgedDirectMessages {

	private ForgedDirectMessages() {
	}

	/** Returns the id of a run on the wire. */
	public static long id(String name, long run) {
		return Peer.idOf(name, run);
	}

	/**
	 * Returns a segment with one message, which claims to be the first available one of a
	 * stream.
	 */
	public static Message message(long from, long to, String topic, long nonce, long number, byte[] message) {
		long segment = number & ((1L << 40) - 1);
		Range range = new Range(0, new Position(segment, segment), 0, new Position(segment + 1, segment + 1));
		return new Data(new Route(from, to, 0), new StreamId(from, topic, nonce), false, 1, range,
				new Segment(segment, 0, new Payload(new ByteWriter().varint(0).bytes(message).toByteArray(), 0)))
			.encode();
	}

}
