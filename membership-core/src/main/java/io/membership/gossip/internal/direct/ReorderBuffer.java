package io.membership.gossip.internal.direct;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.membership.gossip.internal.direct.DirectMessage.Range;
import io.membership.runtime.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Restores the order of one stream by buffering messages that arrive after a gap.
 * Confined to the event loop.
 */
final class ReorderBuffer {

	/**
	 * Maximum distance of a buffered message from the first missing one. A message beyond
	 * it is delivered immediately, and again once the gap is filled.
	 */
	static final int WINDOW = 4096;

	private static final int MAX_RANGES = 64;

	/** Estimated overhead of a buffered message, in bytes. */
	private static final int MESSAGE_BYTES = 100;

	private final MemoryBudget.Share memory;

	private final Consumer<byte[]> target;

	private final Map<Long, byte[]> held = new HashMap<>();

	/** The number of the next message to deliver. */
	private long next;

	/** One more than the highest number that is known to exist. */
	private long end;

	/**
	 * Creates an empty buffer.
	 * @param next the number of its first message that this member should get
	 * @param memory budget for buffered messages
	 * @param target receives the messages
	 */
	ReorderBuffer(long next, MemoryBudget.Share memory, Consumer<byte[]> target) {
		this.memory = memory;
		this.next = next;
		this.end = next;
		this.target = target;
	}

	/** Returns one more than the highest number that is known to exist. */
	long end() {
		return this.end;
	}

	/** Returns the number of the next message to deliver. */
	long next() {
		return this.next;
	}

	/** Whether no message is known to be missing. */
	boolean isComplete() {
		return this.next == this.end;
	}

	/**
	 * Accepts a message. One that cannot be delivered in order is delivered immediately:
	 * it is most likely a duplicate, but a forged message may have advanced the sequence
	 * or used this number.
	 */
	void arrive(long number, byte[] message) {
		extend(number + 1);
		if (number == this.next) {
			this.next++;
			this.target.accept(message);
			deliver();
		}
		else if (number < this.next || number >= this.end || !hold(number, message)) {
			this.target.accept(message);
		}
	}

	/** Buffers a message until the earlier ones arrive, and returns whether it did. */
	private boolean hold(long number, byte[] message) {
		byte[] known = this.held.get(number);
		if (known != null) {
			return Arrays.equals(known, message);
		}
		if (!this.memory.take(MESSAGE_BYTES + message.length)) {
			return false;
		}
		this.held.put(number, message);
		return true;
	}

	/**
	 * Records that all messages before a sequence number exist, up to the window size.
	 */
	void extend(long until) {
		this.end = Math.max(this.end, Math.min(until, this.next + WINDOW));
	}

	/**
	 * Records the first message that the sender can retransmit and the end of what it has
	 * sent.
	 * @return the number of messages that are abandoned
	 */
	long limit(long first, long sent) {
		// another node may have claimed that there are more
		while (this.end > Math.max(this.next, sent) && !this.held.containsKey(this.end - 1)) {
			this.end--;
		}
		return giveUp(first);
	}

	/**
	 * Abandons the missing messages before a number.
	 * @return the number of abandoned messages
	 */
	long giveUp(long until) {
		return skipTo(Math.min(until, this.end));
	}

	/**
	 * Returns the missing messages, earliest first, as many as fit into a NACK.
	 */
	List<Range> missing() {
		List<Range> ranges = new ArrayList<>();
		long number = this.next;
		while (number < this.end && ranges.size() < MAX_RANGES) {
			long first = number;
			while (number < this.end && !this.held.containsKey(number)) {
				number++;
			}
			if (number > first) {
				ranges.add(new Range(first, (int) (number - first)));
			}
			while (number < this.end && this.held.containsKey(number)) {
				number++;
			}
		}
		return ranges;
	}

	private long skipTo(long first) {
		long lost = 0;
		while (this.next < first) {
			byte[] message = release(this.next++);
			if (message != null) {
				this.target.accept(message);
			}
			else {
				lost++;
			}
		}
		deliver();
		return lost;
	}

	private void deliver() {
		byte[] message = release(this.next);
		while (message != null) {
			this.next++;
			this.target.accept(message);
			message = release(this.next);
		}
	}

	private byte @Nullable [] release(long number) {
		byte[] message = this.held.isEmpty() ? null : this.held.remove(number);
		if (message != null) {
			this.memory.add(-MESSAGE_BYTES - message.length);
		}
		return message;
	}

}
