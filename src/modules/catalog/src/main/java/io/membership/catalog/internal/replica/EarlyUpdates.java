package io.membership.catalog.internal.replica;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

import io.membership.runtime.MemoryBudget;
import org.jspecify.annotations.Nullable;

/**
 * Updates that wait until this member knows that their owner takes part in the catalog:
 * an update may overtake the alive message of its owner. Event-loop only.
 */
final class EarlyUpdates {

	private static final int MAX = 256;

	private static final long EXPIRY_NANOS = 60_000_000_000L;

	/**
	 * The latest update about an owner; {@code null} if it was too large, or there was no
	 * room for it.
	 */
	private record Waiting(@Nullable OwnerUpdate update, long since) {

		private long memory() {
			return (this.update != null) ? this.update.memory() : 0;
		}

	}

	/** The part of the memory that they may take, so that room is left for members. */
	private static final int PART_OF_MEMORY = 8;

	private final MemoryBudget.Share memory;

	/** How much of it they take. */
	private long used;

	private final Map<String, Waiting> waiting = new LinkedHashMap<>();

	EarlyUpdates(MemoryBudget.Share memory) {
		this.memory = memory;
	}

	/**
	 * Keeps an update, or notes that there was one.
	 * @param update the update
	 * @param small whether it may be kept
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
	 * Ends the wait for an owner.
	 * @param owner its name
	 * @param then receives the update that was kept
	 * @return whether an update was lost, which an exchange has to recover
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
