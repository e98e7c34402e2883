package io.membership.bus.internal.cache;

import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/**
 * Decorates a listed cache: sends its evictions to the other members, and discards values
 * whose keys were evicted while they were being loaded. Every {@code put} evicts the key
 * on the other members, unless it is Spring that stores the result of a
 * {@code @Cacheable} method.
 * <p>
 * Each call of {@code getCache} creates a handle, and Spring makes that call for every
 * cache operation of an invocation. The handle of a {@code @Cacheable} method therefore
 * sees exactly one miss and then the {@code put}, possibly on another thread.
 * Thread-safe.
 */
final class CacheHandle implements Cache {

	/**
	 * Bounds the memory of a handle that the application keeps. A miss is tracked until
	 * its {@code put}, which may never come.
	 */
	private static final int MAX_TRACKED_MISSES = 10_000;

	/** The thread ID of a miss whose value may be stored by any thread. */
	private static final long ANY_THREAD = 0;

	private final Cache target;

	/** Keeps the KnownManager from being cleared. */
	private final CacheManager manager;

	private final KnownManager known;

	private final ListedCache listedCache;

	private final DefaultClusterCaches caches;

	private final long createdAtLogicalTime;

	/** The number of operations that have used this handle. */
	private final AtomicLong uses = new AtomicLong();

	/** Whether Spring has obtained this handle for a caching annotation. */
	private final boolean forAnnotation = CacheAdviceMarker.isInCacheAdvice();

	/** The times of the misses, oldest first. Guarded by itself. */
	private final SequencedMap<Miss, Long> missTimes = new LinkedHashMap<>();

	CacheHandle(Cache target, CacheManager manager, KnownManager known, ListedCache listedCache,
			DefaultClusterCaches caches) {
		this.target = target;
		this.manager = manager;
		this.known = known;
		this.listedCache = listedCache;
		this.caches = caches;
		this.createdAtLogicalTime = listedCache.logicalTime();
	}

	/** Returns a new handle, for a manager that delegates to this cache's manager. */
	CacheHandle copy(ListedCache listedCache, DefaultClusterCaches caches) {
		return new CacheHandle(this.target, this.manager, this.known, listedCache, caches);
	}

	Cache target() {
		return this.target;
	}

	/** Returns the cache, after clearing it if it may have missed an eviction. */
	private Cache currentTarget() {
		this.known.markUsed(this.listedCache, this.target);
		return this.target;
	}

	@Override
	public String getName() {
		return this.target.getName();
	}

	@Override
	public Object getNativeCache() {
		return currentTarget().getNativeCache();
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		long time = recordUseAndGetLogicalTime(key);
		ValueWrapper found = currentTarget().get(key);
		revalidateHitOrRecordMiss(key, time, found != null);
		return found;
	}

	@Override
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		long time = recordUseAndGetLogicalTime(key);
		T found = currentTarget().get(key, type);
		revalidateHitOrRecordMiss(key, time, found != null);
		return found;
	}

	@Override
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		long time = recordUseAndGetLogicalTime(key);
		T value = currentTarget().get(key, () -> {
			revalidateAfterTransaction(key, time);
			return loader.call();
		});
		discardIfChanged(key, time);
		return value;
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		long time = recordUseAndGetLogicalTime(key);
		CompletableFuture<?> found = currentTarget().retrieve(key);
		if (found == null || !found.isDone() || found.isCompletedExceptionally() || found.join() == null) {
			recordMiss(new Miss(key, ANY_THREAD), time);
		}
		return found;
	}

	@Override
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		long time = recordUseAndGetLogicalTime(key);
		return currentTarget().retrieve(key, () -> {
			revalidateAfterTransaction(key, time);
			return loader.get();
		}).whenComplete((value, failure) -> discardIfChanged(key, time));
	}

	private long recordUseAndGetLogicalTime(Object key) {
		this.uses.incrementAndGet();
		this.caches.keyCodec().registerTypesOf(key);
		return this.listedCache.logicalTime();
	}

	private void revalidateHitOrRecordMiss(Object key, long time, boolean hit) {
		if (hit) {
			// A loading cache reports a hit for a value that it has just loaded, and the
			// key may have been evicted during that load.
			discardIfChanged(key, time);
		}
		else {
			recordMiss(new Miss(key, Thread.currentThread().threadId()), time);
		}
	}

	private void recordMiss(Miss miss, long time) {
		synchronized (this.missTimes) {
			// An asynchronous put cannot be matched with its miss. Keep the earliest
			// time, because the put may come from the oldest load.
			this.missTimes.merge(miss, time, (miss.threadId() == ANY_THREAD) ? Math::min : Math::max);
			if (this.missTimes.size() > MAX_TRACKED_MISSES) {
				this.missTimes.pollFirstEntry();
			}
		}
	}

	private @Nullable Long takeMissTime(Object key) {
		synchronized (this.missTimes) {
			Long time = this.missTimes.remove(new Miss(key, Thread.currentThread().threadId()));
			return (time != null) ? time : this.missTimes.remove(new Miss(key, ANY_THREAD));
		}
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		long now = recordUseAndGetLogicalTime(key);
		Long missed = takeMissTime(key);
		if (this.listedCache.isPropagationSuppressed()) {
			currentTarget().put(key, value);
		}
		else if (missed == null || !this.forAnnotation || this.uses.get() > 2) {
			// This is an update, because a @Cacheable load uses its handle for only one
			// miss and one put. @CachePut obtains its handle before it calls the method,
			// so the computation of its value began when the handle was created.
			long since = (this.forAnnotation && this.uses.get() == 1) ? this.createdAtLogicalTime : now;
			replaceAndEvictRemotely(key, value, (missed != null) ? missed : since);
		}
		else if (!this.listedCache.hasChangedSince(key, missed)) {
			putLocally(key, value);
			discardIfChanged(key, missed);
			revalidateAfterTransaction(key, missed);
		}
	}

	/**
	 * Replaces a value, and makes the other members evict their outdated ones.
	 * @param since when the computation of the value began
	 */
	private void replaceAndEvictRemotely(Object key, @Nullable Object value, long since) {
		try {
			long time = this.listedCache.recordPutAndGetValidAsOfTime(key, since);
			this.listedCache.evictWithoutRecording(key, this.target);
			putLocally(key, value);
			discardIfChanged(key, time);
			this.caches.clock().onNewValue(this.listedCache, key);
			// If the entry is removed before the commit, another thread can load and
			// cache the old value. Store the new value again after the commit, or evict
			// it after a rollback or another change.
			this.caches.transactions().afterCompletion((committed) -> {
				long completed = this.listedCache.recordPutAndGetValidAsOfTime(key, time);
				if (committed && !this.listedCache.hasChangedSince(key, completed)) {
					this.listedCache.evictWithoutRecording(key, this.target);
					putLocally(key, value);
					discardIfChanged(key, completed);
				}
				else {
					this.listedCache.evictWithoutRecording(key);
				}
			});
		}
		finally {
			this.caches.sendEviction(this.listedCache.name(), key);
		}
	}

	private void putLocally(Object key, @Nullable Object value) {
		this.listedCache.runWithoutPropagation(() -> currentTarget().put(key, value));
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		long now = recordUseAndGetLogicalTime(key);
		long since = Objects.requireNonNullElse(takeMissTime(key), now);
		ValueWrapper existing = currentTarget().putIfAbsent(key, value);
		if (existing == null) {
			discardIfChanged(key, since);
			revalidateAfterTransaction(key, since);
		}
		return existing;
	}

	/**
	 * Evicts a loaded value at the end of the transaction if the key has changed, or
	 * after a rollback, because the load may have read uncommitted data. The clock checks
	 * for changes that preceded the miss.
	 */
	private void revalidateAfterTransaction(Object key, long time) {
		this.caches.clock().onNewValue(this.listedCache, key);
		this.caches.transactions().afterCompletion((committed) -> {
			if (!committed || this.listedCache.hasChangedSince(key, time)) {
				this.listedCache.evictWithoutRecording(key);
			}
		});
	}

	private void discardIfChanged(Object key, long time) {
		if (this.listedCache.hasChangedSince(key, time)) {
			this.listedCache.evictWithoutRecording(key);
		}
	}

	@Override
	public void evict(Object key) {
		evictAndPropagate(key, () -> this.target.evict(key));
	}

	@Override
	public boolean evictIfPresent(Object key) {
		AtomicBoolean present = new AtomicBoolean();
		evictAndPropagate(key, () -> present.set(this.target.evictIfPresent(key)));
		return present.get();
	}

	@Override
	public void clear() {
		evictAndPropagate(null, this.target::clear);
	}

	@Override
	public boolean invalidate() {
		AtomicBoolean present = new AtomicBoolean();
		evictAndPropagate(null, () -> present.set(this.target.invalidate()));
		return present.get();
	}

	private void evictAndPropagate(@Nullable Object key, Runnable eviction) {
		if (this.listedCache.isPropagationSuppressed()) {
			eviction.run();
			return;
		}
		this.uses.incrementAndGet();
		this.listedCache.recordChange(key);
		try {
			this.listedCache.runWithoutPropagation(eviction);
			this.listedCache.evictWithoutRecording(key, this.target);
		}
		finally {
			this.caches.onLocalEviction(this.listedCache.name(), key);
		}
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof CacheHandle handle && this.target.equals(handle.target);
	}

	@Override
	public int hashCode() {
		return this.target.hashCode();
	}

	private record Miss(Object key, long threadId) {

	}

}
