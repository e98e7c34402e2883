package io.membership.cluster.internal.members;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

import io.membership.internal.spi.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the latest join or leave intent of each unknown member, because an intent can
 * arrive before the member is known. The highest Lamport time wins. Confined to the event
 * loop.
 * <p>
 * The names are unauthenticated, so the buffer is bounded and evicts the oldest intent.
 */
public final class IntentBuffer {

	/** Number of members whose intents are kept. */
	static final int MAX_INTENTS = 8192;

	/** The kind of intent. */
	public enum Type {

		JOIN, LEAVE

	}

	/**
	 * An intent.
	 *
	 * @param type the intention
	 * @param lamportTime its Lamport time, unsigned
	 * @param storedAtNanos arrival time, in nanoseconds of the event loop's clock
	 */
	public record Intent(Type type, long lamportTime, long storedAtNanos) {
	}

	/** Estimated memory of an intent without the name. */
	private static final int INTENT_OVERHEAD_BYTES = 200;

	private final MemoryBudget.Share memory;

	/** Intents by member name, in the order of arrival. */
	private final SequencedMap<String, Intent> intents = new LinkedHashMap<>();

	public IntentBuffer(MemoryBudget.Share memory) {
		this.memory = memory;
	}

	/**
	 * Stores an intent unless one that is as new or newer is known.
	 * @param type the intention
	 * @param node the member's name
	 * @param time the intent's Lamport time, unsigned
	 * @param now the event loop's time in nanoseconds
	 * @return whether it was stored and should be passed on
	 */
	public boolean store(Type type, String node, long time, long now) {
		Intent known = this.intents.get(node);
		if (known != null && Long.compareUnsigned(time, known.lamportTime()) <= 0) {
			return false;
		}
		remove(node);
		while (this.intents.size() >= MAX_INTENTS || !this.memory.tryReserve(estimateBytes(node))) {
			if (this.intents.isEmpty()) {
				return false;
			}
			remove(this.intents.firstEntry().getKey());
		}
		this.intents.put(node, new Intent(type, time, now));
		return true;
	}

	/** Returns the latest intent of a member, or {@code null} if none is known. */
	public @Nullable Intent get(String node) {
		return this.intents.get(node);
	}

	void remove(String node) {
		if (this.intents.remove(node) != null) {
			this.memory.adjustUsed(-estimateBytes(node));
		}
	}

	private static int estimateBytes(String node) {
		return INTENT_OVERHEAD_BYTES + node.length();
	}

	/**
	 * Removes expired intents.
	 * @param now the event loop's time in nanoseconds
	 * @param timeoutNanos maximum age of an intent
	 * @return the number of removed intents
	 */
	int removeExpired(long now, long timeoutNanos) {
		int before = this.intents.size();
		List<String> old = this.intents.entrySet()
			.stream()
			.filter((entry) -> now - entry.getValue().storedAtNanos() > timeoutNanos)
			.map(Map.Entry::getKey)
			.toList();
		old.forEach(this::remove);
		return before - this.intents.size();
	}

	int size() {
		return this.intents.size();
	}

}
