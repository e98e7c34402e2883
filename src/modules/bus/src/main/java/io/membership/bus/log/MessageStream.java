package io.membership.bus.log;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

import io.membership.runtime.MemoryBudget;

/** Tracks which messages of one process have been received. Not thread-safe. */
final class MessageStream {

	/** Maximum number of messages tracked beyond a gap. */
	static final int MAX_LATER = 10_000;

	/** Estimated size of one tracked sequence number. */
	static final int NUMBER_BYTES = 64;

	/** How long to wait for a missing message before reporting it lost. */
	static final Duration PATIENCE = Duration.ofMinutes(2);

	/** Messages up to this number were sent before this member knew of the stream. */
	private final long before;

	private final MemoryBudget.Share memory;

	/** All messages up to this number are known, or abandoned. */
	private long complete;

	/** The sequence numbers received after a gap. */
	private final TreeSet<Long> later = new TreeSet<>();

	/** The highest number that is known to exist. */
	private long end;

	/** When the gap was noticed. */
	private long since;

	/** Messages abandoned early because too many later ones had arrived. */
	private long skipped;

	/**
	 * Creates an empty stream.
	 * @param before the number of initial messages that do not count as lost
	 * @param memory the memory for sequence numbers after a gap
	 */
	MessageStream(long before, MemoryBudget.Share memory) {
		this.before = before;
		this.memory = memory;
	}

	long complete() {
		return this.complete;
	}

	List<Long> later() {
		return List.copyOf(this.later);
	}

	long end() {
		return this.end;
	}

	boolean contains(long number) {
		return number <= this.complete || this.later.contains(number);
	}

	/**
	 * Records a message. If there is no memory to track it beyond a gap, abandons the
	 * missing messages.
	 * @return whether it is new
	 */
	boolean take(long number, long now) {
		if (contains(number)) {
			return false;
		}
		extend(number, now);
		this.later.add(number);
		this.memory.add(NUMBER_BYTES);
		if (this.later.size() > MAX_LATER || this.memory.used() > this.memory.limit()) {
			this.skipped += Math.max(0, this.later.first() - 1 - Math.max(this.complete, this.before));
			this.complete = this.later.first() - 1;
		}
		while (this.later.remove(this.complete + 1)) {
			this.memory.add(-NUMBER_BYTES);
			this.complete++;
		}
		return true;
	}

	/** Records that the messages up to a number exist. */
	void extend(long last, long now) {
		if (this.complete == this.end) {
			this.since = now;
		}
		this.end = Math.max(this.end, last);
	}

	/**
	 * Abandons messages that have been missing for too long.
	 * @return the number of lost messages
	 */
	long giveUp(long now) {
		if (this.complete != this.end && now - this.since >= PATIENCE.toNanos()) {
			return giveUp();
		}
		long lost = this.skipped;
		this.skipped = 0;
		return lost;
	}

	/**
	 * Abandons all missing messages and releases the memory.
	 * @return the number of lost messages
	 */
	long giveUp() {
		long from = Math.max(this.complete, this.before);
		long lost = this.skipped + Math.max(0, this.end - from - this.later.tailSet(from, false).size());
		this.skipped = 0;
		this.complete = this.end;
		this.memory.add(-(long) NUMBER_BYTES * this.later.size());
		this.later.clear();
		return lost;
	}

}
