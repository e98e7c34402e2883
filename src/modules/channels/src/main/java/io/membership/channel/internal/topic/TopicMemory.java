package io.membership.channel.internal.topic;

import io.membership.channel.internal.topic.Topic.Kind;
import io.membership.internal.spi.MemoryBudget;

/**
 * Divides one memory limit among the queues and send buffers of all topics of a kind.
 * Events may use all of it, because their loss cannot be repaired. A state takes only a
 * fraction of what is free, so a flooded one leaves room for the others. Confined to the
 * event loop.
 */
final class TopicMemory {

	private static final long MAX_BYTES = 64 * 1024 * 1024;

	private static final long MIN_WINDOW_BYTES = 128 * 1024;

	private static final long MAX_WINDOW_BYTES = 8 * 1024 * 1024;

	/** What a state can queue, and also buffer, however much the others use. */
	static final long RESERVE_BYTES = 8 * 1024;

	final MemoryBudget.Share share;

	/** How far a sender may get ahead of a responsive receiver. */
	final long windowBytes;

	/** The memory that received segments of these topics use beyond the budget. */
	long overdraftBytes;

	private final Kind kind;

	private final long limitBytes;

	TopicMemory(MemoryBudget budget, Kind kind) {
		this.kind = kind;
		this.share = budget.share((kind == Kind.STATE) ? MemoryBudget.Use.TOPIC_STATES : MemoryBudget.Use.TOPIC_EVENTS);
		this.limitBytes = Math.min(MAX_BYTES, this.share.limit());
		this.windowBytes = Math.clamp(budget.limit() * 3 / 200, MIN_WINDOW_BYTES, MAX_WINDOW_BYTES);
	}

	/**
	 * Returns whether a topic may queue a message. Retained events count as free, because
	 * they yield to it. An empty queue accepts a message of any size, unless so many
	 * states have done so that they use twice the limit.
	 */
	boolean canQueue(long bytes, long queuedBytes, long bufferedBytes) {
		return switch (this.kind) {
			case EVENTS -> queuedBytes == 0 || bytes <= freeBytes() + Math.max(0, bufferedBytes - this.windowBytes);
			case STATE -> queuedBytes + bytes <= Math.max(RESERVE_BYTES, freeBytes())
					|| (queuedBytes == 0 && freeBytes() > -this.limitBytes);
		};
	}

	/** Returns the size at which a send buffer evicts segments to make room. */
	long bufferLimit(long bufferedBytes) {
		return switch (this.kind) {
			case EVENTS -> Math.max(this.windowBytes, bufferedBytes + freeBytes());
			case STATE -> Math.clamp(freeBytes() / 8, RESERVE_BYTES, this.windowBytes);
		};
	}

	private long freeBytes() {
		return this.limitBytes - this.share.used();
	}

}
