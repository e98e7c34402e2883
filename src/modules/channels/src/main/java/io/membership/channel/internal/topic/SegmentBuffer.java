package io.membership.channel.internal.topic;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import io.membership.channel.internal.topic.TopicPacket.Position;
import io.membership.internal.spi.MemoryBudget;

/**
 * Holds consecutive segments of a stream for retransmission. Confined to the event loop.
 */
final class SegmentBuffer {

	/** Estimated memory of an entry without its payload. */
	static final int ENTRY_OVERHEAD_BYTES = 128;

	private final Map<Long, Entry> entries = new HashMap<>(2);

	private final MemoryBudget.Share memory;

	private Position end = Position.START;

	private long bytes;

	private long endOffset;

	SegmentBuffer(MemoryBudget.Share memory) {
		this.memory = memory;
	}

	/**
	 * Appends a segment.
	 * @param created when its oldest message was queued
	 * @param messages the number of messages that begin in it
	 */
	void add(Payload payload, long created, int messages) {
		this.entries.put(this.end.segment(), new Entry(this.end, this.endOffset, payload, created));
		this.endOffset += ENTRY_OVERHEAD_BYTES + payload.array().length;
		this.end = new Position(this.end.segment() + 1, this.end.messagesBefore() + messages);
		adjustMemoryUsage(ENTRY_OVERHEAD_BYTES + payload.array().length);
	}

	Entry get(long segment) {
		return Objects.requireNonNull(this.entries.get(segment));
	}

	Position first() {
		return positionOf(this.end.segment() - this.entries.size());
	}

	Position end() {
		return this.end;
	}

	/** Returns the position of the first segment that was created at or after a time. */
	Position firstCreatedSince(long nanos) {
		long segment = first().segment();
		while (segment < this.end.segment() && get(segment).createdAtNanos() - nanos < 0) {
			segment++;
		}
		return positionOf(segment);
	}

	Position positionOf(long segment) {
		return (segment < this.end.segment()) ? get(segment).position() : this.end;
	}

	/** Returns the size of all earlier segments, including the removed ones. */
	long offsetOf(long segment) {
		long available = Math.max(segment, this.end.segment() - this.entries.size());
		return (available < this.end.segment()) ? get(available).offset() : this.endOffset;
	}

	void removeBefore(long segment) {
		for (long first = first().segment(); first < Math.min(segment, this.end.segment()); first++) {
			adjustMemoryUsage(-ENTRY_OVERHEAD_BYTES - get(first).payload().array().length);
			this.entries.remove(first);
		}
	}

	/** Removes all segments and continues at a position. */
	void reset(Position position) {
		removeBefore(Long.MAX_VALUE);
		this.end = position;
	}

	boolean isEmpty() {
		return this.entries.isEmpty();
	}

	long bytes() {
		return this.bytes;
	}

	private void adjustMemoryUsage(long change) {
		this.bytes += change;
		this.memory.adjustUsed(change);
	}

	record Entry(Position position, long offset, Payload payload, long createdAtNanos) {
	}

}
