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
 * Brings the messages of one stream into order: holds back those that arrive while an
 * earlier one is missing. Confined to the event loop.
 */
final class ReorderBuffer {

	/**
	 * How far a message that waits may be ahead of the first missing one. One further
	 * ahead is delivered at once, and again after the missing ones.
	 */
	static final int WINDOW = 4096;

	private static final int MAX_RANGES = 64;

	/** Estimated bytes of a message that is held back, beside its content. */
	private static final int MESSAGE_BYTES = 100;

	private final MemoryBudget.Share memory;

	private final Consumer<byte[]> target;

	private final Map<Long, byte[]> held = new HashMap<>();

	/** The number of the next message to deliver. */
	private long next;

	/** One more than the highest number that is known to exist. */
	private long end;

	/**
	 * Creates the reception of a stream.
	 * @param next the number of its first message that this member should get
	 * @param memory for the messages that are held back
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
	 * Takes a message that has arrived. Each one is delivered, if not in its order then
	 * at once: it is most likely repeated, but a forged message may have moved the
	 * numbers, or taken this one.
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

	/** Returns whether a message waits until the earlier ones have arrived. */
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

	/** Notes that the messages before a number exist, as far as the window reaches. */
	void extend(long until) {
		this.end = Math.max(this.end, Math.min(until, this.next + WINDOW));
	}

	/**
	 * Notes that the sender can repeat messages only from a first number on, and has sent
	 * none from an end on.
	 * @return the number of messages that are given up
	 */
	long limit(long first, long sent) {
		// another node may have claimed that there are more
		while (this.end > Math.max(this.next, sent) && !this.held.containsKey(this.end - 1)) {
			this.end--;
		}
		return giveUp(first);
	}

	/**
	 * Gives up the missing messages before a number.
	 * @return how many they are
	 */
	long giveUp(long until) {
		return skipTo(Math.min(until, this.end));
	}

	/**
	 * Returns the missing messages, the earliest first, as many as fit into a request.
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
