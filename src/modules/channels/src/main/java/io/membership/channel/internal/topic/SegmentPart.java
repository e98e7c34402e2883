package io.membership.channel.internal.topic;

import java.util.ArrayList;
import java.util.List;

import io.membership.internal.spi.ByteReader;
import io.membership.internal.spi.ByteWriter;
import io.membership.internal.spi.WireException;
import org.jspecify.annotations.Nullable;

/**
 * A part of a large segment, which fits into a datagram. Parts replace a link that does
 * not work, because many networks drop the IP fragments of a larger datagram.
 * <p>
 * A part takes the place of the segment's payload, so forwarders need not know the
 * difference. It starts with the length of the segment, which exceeds its own, whereas a
 * whole payload starts with the length of something that it contains.
 *
 * @param segmentLength the length of the whole payload
 * @param offset where the part begins in the whole payload
 * @param bytes the content
 */
record SegmentPart(int segmentLength, int offset, Payload bytes) {

	/** No segment is larger than the largest datagram. */
	static final int MAX_SEGMENT_LENGTH = 65_507;

	private static final int MAX_HEADER_BYTES = 6;

	/**
	 * Encodes the end of a segment as parts.
	 * @param segment a payload that is larger than {@code room}
	 * @param from the number of bytes to skip
	 * @param room the maximum size of an encoded part
	 */
	static List<Payload> split(Payload segment, int from, int room) {
		List<Payload> parts = new ArrayList<>();
		int step = room - MAX_HEADER_BYTES;
		for (int offset = from; offset < segment.length(); offset += step) {
			ByteWriter out = new ByteWriter(room).varint(segment.length())
				.varint(offset)
				.raw(segment.array(), segment.offset() + offset, Math.min(step, segment.length() - offset));
			parts.add(new Payload(out.toByteArray(), 0));
		}
		return parts;
	}

	/** Parses a payload, and returns {@code null} if it is that of a whole segment. */
	static @Nullable SegmentPart parse(Payload payload) throws WireException {
		ByteReader in = new ByteReader(payload.array(), payload.offset());
		int segmentLength = in.boundedVarint(MAX_SEGMENT_LENGTH);
		if (segmentLength <= in.remaining()) {
			return null;
		}
		int offset = in.boundedVarint(segmentLength);
		if (in.remaining() > segmentLength - offset) {
			throw WireException.malformed("malformed segment: a part exceeds its end");
		}
		return new SegmentPart(segmentLength, offset,
				new Payload(payload.array(), payload.array().length - in.remaining()));
	}

}
