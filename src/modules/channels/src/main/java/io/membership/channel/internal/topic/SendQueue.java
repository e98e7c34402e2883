package io.membership.channel.internal.topic;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

import io.membership.internal.spi.BacklogCounter;
import io.membership.internal.spi.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * Holds the messages that wait for room in the send buffer, and cuts them into segments.
 * Small messages share a segment, and only a message that is larger than a segment is
 * fragmented. Such a message begins in the space that earlier ones have left. Confined to
 * the event loop.
 * <p>
 * A segment starts with the continuation of a fragmented message, which may be empty,
 * preceded by its length. Each message that begins in the segment follows, preceded by
 * its total length.
 */
final class SendQueue {

	private static final int MAX_LENGTH_PREFIX_BYTES = 3;

	/** Estimated memory of a waiting message without its bytes. */
	private static final int ENTRY_OVERHEAD_BYTES = 64;

	private final Deque<Entry> entries = new ArrayDeque<>();

	private final TopicMemory memory;

	private final BacklogCounter backlog;

	private long queuedBytes;

	/** The number of bytes of the first message that are in earlier segments. */
	private int firstMessageOffset;

	SendQueue(TopicMemory memory, BacklogCounter backlog) {
		this.memory = memory;
		this.backlog = backlog;
	}

	/**
	 * Adds a message unless the queue is full.
	 * @param bufferedBytes the size of the topic's send buffer
	 */
	boolean offer(byte[] message, @Nullable Runnable sent, long bufferedBytes, long now) {
		if (!this.memory.canQueue(ENTRY_OVERHEAD_BYTES + message.length, this.queuedBytes, bufferedBytes)) {
			return false;
		}
		Entry entry = new Entry(message, now, new ArrayList<>(1));
		this.entries.add(entry);
		this.backlog.add(message.length);
		adjustMemoryUsage(ENTRY_OVERHEAD_BYTES + message.length);
		if (sent != null) {
			entry.callbacks().add(sent);
		}
		return true;
	}

	void addCallbackToLastMessage(Runnable callback) {
		this.entries.getLast().callbacks().add(callback);
	}

	/**
	 * Moves one segment to a buffer.
	 * @param room the maximum size of the segment
	 * @param continuationOnly whether the segment may only continue a partly moved
	 * message and must not start another, because the buffer is full
	 * @param callbacks collects the callbacks of the messages that have left the queue
	 */
	void moveSegment(SegmentBuffer buffer, int room, boolean continuationOnly, List<Runnable> callbacks) {
		Entry first = this.entries.getFirst();
		int continued = (this.firstMessageOffset > 0)
				? Math.min(first.message().length - this.firstMessageOffset, room - MAX_LENGTH_PREFIX_BYTES) : 0;
		// Measure first, so that the bytes are copied only once.
		int size = prefixBytes(continued) + continued;
		int begun = 0;
		Iterator<Entry> waiting = this.entries.iterator();
		boolean open = !continuationOnly
				&& (continued == 0 || waiting.next().message().length == this.firstMessageOffset + continued);
		while (open && waiting.hasNext()) {
			int length = waiting.next().message().length;
			int free = room - size - MAX_LENGTH_PREFIX_BYTES;
			boolean fitsNextSegment = length < room - MAX_LENGTH_PREFIX_BYTES;
			open = length <= free;
			if (open || (!fitsNextSegment && free > 0)) {
				size += prefixBytes(length) + Math.min(length, free);
				begun++;
			}
		}
		ByteWriter out = new ByteWriter(size).varint(continued);
		if (continued > 0) {
			writeFragment(out, continued, callbacks);
		}
		for (int i = 0; i < begun; i++) {
			int length = this.entries.getFirst().message().length;
			out.varint(length);
			writeFragment(out, Math.min(length, size - out.size()), callbacks);
		}
		buffer.add(new Payload(out.toByteArray(), 0), first.queuedAtNanos(), begun);
	}

	private static int prefixBytes(int length) {
		return (length < 1 << 7) ? 1 : (length < 1 << 14) ? 2 : MAX_LENGTH_PREFIX_BYTES;
	}

	private void writeFragment(ByteWriter out, int length, List<Runnable> callbacks) {
		Entry entry = this.entries.getFirst();
		out.raw(entry.message(), this.firstMessageOffset, length);
		this.firstMessageOffset += length;
		if (this.firstMessageOffset == entry.message().length) {
			this.firstMessageOffset = 0;
			this.entries.remove();
			this.backlog.remove(entry.message().length);
			adjustMemoryUsage(-ENTRY_OVERHEAD_BYTES - entry.message().length);
			callbacks.addAll(entry.callbacks());
		}
	}

	/** Returns whether the first message is partly in the buffer. */
	boolean hasPartlyMovedMessage() {
		return this.firstMessageOffset > 0;
	}

	/** Returns whether the waiting messages roughly fill a segment. */
	boolean fills(int room) {
		return this.queuedBytes >= room;
	}

	boolean isEmpty() {
		return this.entries.isEmpty();
	}

	int size() {
		return this.entries.size();
	}

	private void adjustMemoryUsage(long change) {
		this.queuedBytes += change;
		this.memory.share.adjustUsed(change);
	}

	private record Entry(byte[] message, long queuedAtNanos, List<Runnable> callbacks) {
	}

}
