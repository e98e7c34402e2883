package io.membership.bus.log;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

import io.membership.bus.log.MessageLogFormat.Message;
import io.membership.runtime.MemoryBudget;

/**
 * Retains the messages of the last few minutes for members that missed them, and evicts
 * the oldest when full. Not thread-safe.
 */
final class KeptMessages {

	/** How long a message is kept. */
	static final Duration TIME = Duration.ofMinutes(5);

	private static final int MAX_MESSAGES = 10_000;

	private static final long MAX_BYTES = 16L * MessageLog.MAX_MESSAGE_BYTES;

	/** Estimated overhead of a message, excluding its content. */
	private static final int MESSAGE_BYTES = 128;

	private final MemoryBudget.Share memory;

	/** Oldest first. */
	private final Deque<Kept> messages = new ArrayDeque<>();

	private long bytes;

	KeptMessages(MemoryBudget.Share memory) {
		this.memory = memory;
	}

	/** Keeps a message if there is room. */
	void add(Message message, long now) {
		Kept kept = new Kept(message, now - message.ageNanos());
		while (!this.memory.take(kept.cost())) {
			if (this.messages.isEmpty()) {
				return;
			}
			dropOldest();
		}
		this.messages.add(kept);
		this.bytes += kept.cost();
		forgetOld(now);
	}

	/** Returns the messages with their current age. */
	List<Message> all(long now) {
		forgetOld(now);
		return this.messages.stream().map((kept) -> kept.at(now)).toList();
	}

	/** Releases the memory. */
	void clear() {
		while (!this.messages.isEmpty()) {
			dropOldest();
		}
	}

	private void forgetOld(long now) {
		while (!this.messages.isEmpty() && (this.messages.size() > MAX_MESSAGES || this.bytes > MAX_BYTES
				|| now - this.messages.element().sent() > TIME.toNanos())) {
			dropOldest();
		}
	}

	private void dropOldest() {
		long cost = this.messages.remove().cost();
		this.bytes -= cost;
		this.memory.add(-cost);
	}

	/** A message and the time when it was sent. */
	private record Kept(Message message, long sent) {

		private long cost() {
			return (long) MESSAGE_BYTES + this.message.content().length;
		}

		private Message at(long now) {
			return new Message(this.message.source(), this.message.number(), Math.max(0, now - this.sent),
					this.message.content());
		}

	}

}
