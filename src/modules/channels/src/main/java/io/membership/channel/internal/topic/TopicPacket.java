package io.membership.channel.internal.topic;

import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.WireException;
import org.jspecify.annotations.Nullable;

/**
 * A packet of a topic. {@code protocol.md} lists the bytes.
 * <p>
 * A stream holds the messages that one run of a member sends on one topic. It is cut into
 * segments, each of which travels in one datagram, in one frame of a link, or in
 * {@linkplain SegmentPart parts}. Segments and messages are numbered from 0.
 */
sealed interface TopicPacket {

	/** How long an acknowledgment may wait for more segments. */
	long ACK_DELAY_NANOS = 5_000_000;

	/** Maximum length of a topic's name in bytes. */
	int MAX_TOPIC_NAME_BYTES = 80;

	/** Maximum size of a data packet without its topic name and payload, in bytes. */
	int MAX_HEADER_BYTES = 128;

	/** Maximum payload of a segment that is cut for links. */
	int MAX_SEGMENT_BYTES = 60_000;

	/** Upper bound of all counts and times, which prevents overflow. */
	long MAX_NUMBER = 1L << 53;

	Route route();

	StreamId stream();

	ExtensionMessage encode();

	static TopicPacket decode(ExtensionMessage message) throws WireException {
		byte[] body = message.body();
		ByteReader in = new ByteReader(body, 0);
		Route route = new Route(in.varint(), in.varint(), in.varint());
		StreamId stream = new StreamId(in.varint(), in.text(MAX_TOPIC_NAME_BYTES), in.varint());
		boolean reply = (in.u8() & 1) != 0;
		if (message.kind() == ExtensionMessage.Kind.STATUS) {
			return new Status(route, stream, reply, readBoundedNumber(in), readBoundedNumber(in), in.varint(),
					readBoundedNumber(in), in.isAtEnd() ? 0 : in.boundedVarint(SegmentPart.MAX_SEGMENT_LENGTH));
		}
		long stamp = readBoundedNumber(in);
		Range range = new Range(readBoundedNumber(in), readPosition(in), readBoundedNumber(in), readPosition(in));
		Segment segment = in.isAtEnd() ? null : new Segment(readBoundedNumber(in), readBoundedNumber(in),
				new Payload(body, body.length - in.remaining()));
		return new Data(route, stream, reply, stamp, range, segment);
	}

	private static ByteWriter writeHeader(Route route, StreamId stream, boolean reply) {
		return new ByteWriter().varint(route.from())
			.varint(route.to())
			.varint(route.via())
			.varint(stream.sender())
			.text(stream.topic())
			.varint(stream.nonce())
			.u8(reply ? 1 : 0);
	}

	private static Position readPosition(ByteReader in) throws WireException {
		return new Position(readBoundedNumber(in), readBoundedNumber(in));
	}

	private static long readBoundedNumber(ByteReader in) throws WireException {
		long number = in.varint();
		if (number < 0 || number > MAX_NUMBER) {
			throw WireException.tooLarge("number " + Long.toUnsignedString(number) + " is out of range");
		}
		return number;
	}

	/**
	 * The source, destination and forwarder of a packet, as {@linkplain Peer#id ids} of
	 * runs. Source addresses identify no member, because NAT changes them.
	 *
	 * @param from the member that created the packet
	 * @param to the member that handles it
	 * @param via the member that forwards it; 0 for none
	 */
	record Route(long from, long to, long via) {
	}

	/**
	 * Identifies a stream.
	 *
	 * @param sender the id of the run that created the messages
	 * @param topic the name of the topic
	 * @param nonce a random number, so that a host that does not receive the stream
	 * cannot interfere with it
	 */
	record StreamId(long sender, String topic, long nonce) {
	}

	/**
	 * The boundary before a segment.
	 *
	 * @param segment the number of the segment
	 * @param messagesBefore the number of messages that begin before it
	 */
	record Position(long segment, long messagesBefore) {

		static final Position START = new Position(0, 0);

	}

	/**
	 * The part of a stream that concerns one receiver.
	 *
	 * @param startMessage the number of the first message that is meant for the receiver
	 * @param firstAvailable the first segment that is meant for it and still available
	 * @param firstUnacknowledgedSegment all present members have acknowledged the
	 * segments before this one
	 * @param end the position after the last segment
	 */
	record Range(long startMessage, Position firstAvailable, long firstUnacknowledgedSegment, Position end) {
	}

	/**
	 * A segment on the wire.
	 *
	 * @param number its number in the stream
	 * @param ageMillis the time since its oldest message was queued
	 * @param payload messages and fragments, as {@link SendQueue} writes them, or a
	 * {@link SegmentPart}
	 */
	record Segment(long number, long ageMillis, Payload payload) {
	}

	/**
	 * A segment, or a heartbeat.
	 *
	 * @param route its source, destination and forwarder
	 * @param stream the stream
	 * @param ackRequested whether the receiver should send its status immediately
	 * @param timestampMicros the sender's clock in microseconds, which the status echoes
	 * @param range the state of the stream
	 * @param segment {@code null} in a heartbeat
	 */
	record Data(Route route, StreamId stream, boolean ackRequested, long timestampMicros, Range range,
			@Nullable Segment segment) implements TopicPacket {

		@Override
		public ExtensionMessage encode() {
			ByteWriter out = writeHeader(this.route, this.stream, this.ackRequested).varint(this.timestampMicros)
				.varint(this.range.startMessage())
				.varint(this.range.firstAvailable().segment())
				.varint(this.range.firstAvailable().messagesBefore())
				.varint(this.range.firstUnacknowledgedSegment())
				.varint(this.range.end().segment())
				.varint(this.range.end().messagesBefore());
			if (this.segment == null) {
				return new ExtensionMessage(ExtensionMessage.Kind.SEGMENT, out.toByteArray());
			}
			out.varint(this.segment.number()).varint(this.segment.ageMillis());
			return new ExtensionMessage(ExtensionMessage.Kind.SEGMENT, out.toByteArray(),
					this.segment.payload().toByteArray());
		}

	}

	/**
	 * The acknowledgment of a receiver.
	 *
	 * @param route its source, destination and forwarder
	 * @param stream the stream
	 * @param heartbeatRequested whether the receiver asks for a heartbeat
	 * @param echoedTimestamp the timestamp of the latest packet that arrived
	 * @param nextSegment all segments before this one have been delivered or reported as
	 * lost
	 * @param selectiveAckBits bit {@code i} is set if segment {@code nextSegment + i} has
	 * arrived
	 * @param deliveredMessages the number of messages delivered or skipped, which shows
	 * the progress of a slow listener within a segment
	 * @param partialBytes how much of segment {@code nextSegment} has arrived in parts,
	 * up to the first gap
	 */
	record Status(Route route, StreamId stream, boolean heartbeatRequested, long echoedTimestamp, long nextSegment,
			long selectiveAckBits, long deliveredMessages, int partialBytes) implements TopicPacket {

		@Override
		public ExtensionMessage encode() {
			ByteWriter out = writeHeader(this.route, this.stream, this.heartbeatRequested).varint(this.echoedTimestamp)
				.varint(this.nextSegment)
				.varint(this.selectiveAckBits)
				.varint(this.deliveredMessages);
			if (this.partialBytes > 0) {
				out.varint(this.partialBytes);
			}
			return new ExtensionMessage(ExtensionMessage.Kind.STATUS, out.toByteArray());
		}

	}

}
