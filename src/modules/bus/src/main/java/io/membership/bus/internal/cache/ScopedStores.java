package io.membership.bus.internal.cache;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * The native caches that scoped managers use for one listed name. Such a store can
 * outlive its manager, and no eviction reaches it until the next manager uses it. Stores
 * share a fixed number of slots; a collision only costs a clear. Thread-safe.
 */
final class ScopedStores {

	private static final int SLOTS = 256;

	private final AtomicLong evictions = new AtomicLong();

	private final AtomicReferenceArray<@Nullable Clear> lastClears = new AtomicReferenceArray<>(SLOTS);

	/** Records an eviction, before it is applied to the known managers. */
	void recordEviction() {
		this.evictions.incrementAndGet();
	}

	/**
	 * Clears a cache, unless nothing has been evicted since this last cleared its store.
	 */
	void clearIfBehind(Cache cache) {
		Object store = cache.getNativeCache();
		int slot = Math.floorMod(System.identityHashCode(store), SLOTS);
		long count = this.evictions.get();
		Clear last = this.lastClears.get(slot);
		if (last == null || !last.store().refersTo(store) || last.evictions() != count) {
			cache.invalidate();
			this.lastClears.set(slot, new Clear(new WeakReference<>(store), count));
		}
	}

	private record Clear(WeakReference<Object> store, long evictions) {
	}

}
