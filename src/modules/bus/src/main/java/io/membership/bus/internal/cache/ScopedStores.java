package io.membership.bus.internal.cache;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * The native caches that scoped managers use for one listed name. Such a store can
 * outlive its manager, and no eviction reaches it while no tracked manager has it. Stores
 * share a fixed number of slots; a collision only costs a clear. Thread-safe.
 */
final class ScopedStores {

	private static final int SLOTS = 256;

	private final AtomicLong evictions = new AtomicLong();

	private final AtomicReferenceArray<@Nullable Clear> lastClears = new AtomicReferenceArray<>(SLOTS);

	/**
	 * Records an eviction, before it is applied to the tracked managers.
	 * @param source the cache that the change is made through, which does not miss it
	 */
	void recordEviction(@Nullable Cache source) {
		long count = this.evictions.incrementAndGet();
		Clear last = (source != null) ? this.lastClears.get(slotOf(source)) : null;
		if (source != null && last != null && last.store().refersTo(source.getNativeCache())) {
			last.evictions().compareAndSet(count - 1, count);
		}
	}

	/**
	 * Clears a cache, unless its store has missed no eviction since this last cleared it.
	 */
	void clearIfBehind(Cache cache) {
		Object store = cache.getNativeCache();
		long count = this.evictions.get();
		Clear last = this.lastClears.get(slotOf(cache));
		if (last == null || !last.store().refersTo(store) || last.evictions().get() != count) {
			cache.invalidate();
			this.lastClears.set(slotOf(cache), new Clear(new WeakReference<>(store), new AtomicLong(count)));
		}
	}

	private static int slotOf(Cache cache) {
		return Math.floorMod(System.identityHashCode(cache.getNativeCache()), SLOTS);
	}

	private record Clear(WeakReference<Object> store, AtomicLong evictions) {
	}

}
