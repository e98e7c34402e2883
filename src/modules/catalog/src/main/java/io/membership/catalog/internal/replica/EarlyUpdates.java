package io.membership.catalog.internal.replica;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

import io.membership.runtime.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Buffers updates until their owner is known to take part in the catalog, because an
 * update can overtake the owner's alive message. Confined to the event loop.
 */
final class EarlyUpdates {

	private static final int MAX = 256;

	private static final long EXPIRY_NANOS = 60_000_000_000L;

	/**
	 * The latest update about an owner; {@code null} if it was too large or exceeded the
	 * memory budget.
	 */
	private record Waiting(@Nullable OwnerUpdate update, long since) {

		private long memory() {
			return (this.update != null) ? this.update.memory() : 0;
		}

	}

	/** Buffered updates may use at most one eighth of the memory share. */
	private static final int PART_OF_MEMORY = 8;

	private final MemoryBudget.Share memory;

	/** Bytes used by buffered updates. */
	private long used;

	private final Map<String, Waiting> waiting = new LinkedHashMap<>();

	EarlyUpdates(MemoryBudget.Share memory) {
		this.memory = memory;
	}

	/**
	 * Buffers an update, or records that one was dropped.
	 * @param update the update
	 * @param small whether it is small enough to buffer
	 * @param now the monotonic clock
	 */
	void add(OwnerUpdate update, boolean small, long now) {
		forgetExpired(now);
		Waiting known = this.waiting.get(update.owner());
		if (known == null && this.waiting.size() >= MAX) {
			return;
		}
		OwnerUpdate earlier = (known != null) ? known.update() : null;
		if (earlier == null || update.isLaterThan(earlier)) {
			release(known);
			boolean kept = small && take(update.memory());
			this.waiting.put(update.owner(), new Waiting(kept ? update : null, now));
		}
	}

	private void forgetExpired(long now) {
		this.waiting.values().removeIf((earlier) -> {
			boolean expired = now - earlier.since() > EXPIRY_NANOS;
			if (expired) {
				release(earlier);
			}
			return expired;
		});
	}

	private boolean take(long bytes) {
		if (this.used + bytes > this.memory.limit() / PART_OF_MEMORY || !this.memory.take(bytes)) {
			return false;
		}
		this.used += bytes;
		return true;
	}

	private void release(@Nullable Waiting update) {
		if (update != null) {
			this.used -= update.memory();
			this.memory.add(-update.memory());
		}
	}

	/**
	 * Removes the buffered update of an owner.
	 * @param owner the name of the owner
	 * @param then receives the buffered update
	 * @return whether an update was dropped and must be recovered by an exchange
	 */
	boolean take(String owner, Consumer<OwnerUpdate> then) {
		Waiting known = this.waiting.remove(owner);
		release(known);
		if (known == null) {
			return false;
		}
		if (known.update() != null) {
			then.accept(known.update());
		}
		return known.update() == null;
	}

}
