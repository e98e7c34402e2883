package io.membership.bus.internal.cache;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * Decorates a listed cache: sends its evictions to the other members, and discards values
 * whose keys were evicted while they were being loaded. Each call of {@code getCache}
 * creates a handle. Spring makes that call for every cache operation of an invocation, so
 * a handle can match a {@code put} to the preceding miss, even on another thread. A
 * {@code put} without such a miss is an update, as from {@code @CachePut}. Thread-safe.
 */
final class CacheHandle implements Cache {

	/** Bounds a handle that the application keeps: not every miss leads to a put. */
	private static final int MAX_MISSES = 10_000;

	/** The thread ID of a miss whose value may be stored by any thread. */
	private static final long ANY_THREAD = 0;

	private final Cache target;

	private final ListedCache listed;

	private final DefaultClusterCaches caches;

	private final long created;

	/** Whether an operation has used this handle. */
	private volatile boolean used;

	/** The times of the misses, oldest first. Guarded by itself. */
	private final Map<Miss, Long> misses = new LinkedHashMap<>();

	CacheHandle(Cache target, ListedCache listed, DefaultClusterCaches caches) {
		this.target = target;
		this.listed = listed;
		this.caches = caches;
		this.created = listed.now();
	}

	Cache target() {
		return this.target;
	}

	@Override
	public String getName() {
		return this.target.getName();
	}

	@Override
	public Object getNativeCache() {
		return this.target.getNativeCache();
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		long time = begin(key);
		ValueWrapper found = this.target.get(key);
		lookedUp(key, time, found != null);
		return found;
	}

	@Override
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		long time = begin(key);
		T found = this.target.get(key, type);
		lookedUp(key, time, found != null);
		return found;
	}

	@Override
	public <T> @Nullable T get(Object key, Callable<T> loader) {
		long time = begin(key);
		AtomicBoolean loaded = new AtomicBoolean();
		T value = this.target.get(key, () -> {
			loaded.set(true);
			return loader.call();
		});
		if (loaded.get()) {
			stored(key, time);
		}
		else {
			discardIfChanged(key, time);
		}
		return value;
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		long time = begin(key);
		CompletableFuture<?> found = this.target.retrieve(key);
		if (found == null || !found.isDone() || found.isCompletedExceptionally() || found.join() == null) {
			missed(new Miss(key, ANY_THREAD), time);
		}
		return found;
	}

	@Override
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
		long time = begin(key);
		return this.target.retrieve(key, loader).whenComplete((value, failure) -> discardIfChanged(key, time));
	}

	private long begin(Object key) {
		this.used = true;
		this.caches.keys().learn(key);
		return this.listed.now();
	}

	private void lookedUp(Object key, long time, boolean hit) {
		if (hit) {
			// the lookup may have called the cache's own loader
			discardIfChanged(key, time);
		}
		else {
			missed(new Miss(key, Thread.currentThread().getId()), time);
		}
	}

	private void missed(Miss miss, long time) {
		synchronized (this.misses) {
			// asynchronous loads cannot be distinguished, so the earliest one counts
			this.misses.merge(miss, time, (miss.thread() == ANY_THREAD) ? Math::min : Math::max);
			if (this.misses.size() > MAX_MISSES) {
				this.misses.remove(this.misses.keySet().iterator().next());
			}
		}
	}

	private @Nullable Long takeMiss(Object key) {
		synchronized (this.misses) {
			Long time = this.misses.remove(new Miss(key, Thread.currentThread().getId()));
			return (time != null) ? time : this.misses.remove(new Miss(key, ANY_THREAD));
		}
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		// @CachePut gets a new handle before it computes the value
		boolean fresh = !this.used;
		long now = begin(key);
		Long missed = takeMiss(key);
		if (this.listed.isChanging()) {
			this.target.put(key, value);
		}
		else if (missed == null) {
			update(key, value, fresh ? this.created : now);
		}
		else if (!this.listed.hasChangedSince(key, missed)) {
			write(key, value);
			stored(key, missed);
		}
	}

	/**
	 * Replaces a value, and makes the other members evict their outdated ones.
	 * @param since when the computation of the value began
	 */
	private void update(Object key, @Nullable Object value, long since) {
		try {
			long time = this.listed.replace(key, since);
			this.listed.discard(key, this.target);
			write(key, value);
			discardIfChanged(key, time);
			// if the entry is removed before the commit, a load can cache the old value
			Transactions.afterCompletion((committed) -> {
				long completed = this.listed.replace(key, time);
				if (committed && !this.listed.hasChangedSince(key, completed)) {
					this.listed.discard(key, this.target);
					write(key, value);
					discardIfChanged(key, completed);
				}
				else {
					this.listed.discard(key);
				}
			});
		}
		finally {
			this.caches.send(this.listed.name(), key);
		}
	}

	private void write(Object key, @Nullable Object value) {
		this.listed.locally(() -> {
			this.target.put(key, value);
			return true;
		});
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		long now = begin(key);
		Long missed = takeMiss(key);
		ValueWrapper existing = this.target.putIfAbsent(key, value);
		if (existing == null) {
			stored(key, (missed != null) ? missed : now);
		}
		return existing;
	}

	/** A value from a transaction that rolls back may never have been committed. */
	private void stored(Object key, long time) {
		discardIfChanged(key, time);
		Transactions.afterCompletion((committed) -> {
			if (!committed || this.listed.hasChangedSince(key, time)) {
				this.listed.discard(key);
			}
		});
	}

	private void discardIfChanged(Object key, long time) {
		if (this.listed.hasChangedSince(key, time)) {
			this.listed.discard(key);
		}
	}

	@Override
	public void evict(Object key) {
		evicting(key, () -> {
			this.target.evict(key);
			return true;
		});
	}

	@Override
	public boolean evictIfPresent(Object key) {
		return evicting(key, () -> this.target.evictIfPresent(key));
	}

	@Override
	public void clear() {
		evicting(null, () -> {
			this.target.clear();
			return true;
		});
	}

	@Override
	public boolean invalidate() {
		return evicting(null, this.target::invalidate);
	}

	private boolean evicting(@Nullable Object key, Supplier<Boolean> eviction) {
		if (this.listed.isChanging()) {
			return eviction.get();
		}
		this.used = true;
		this.listed.change(key);
		try {
			boolean present = this.listed.locally(eviction);
			this.listed.discard(key, this.target);
			return present;
		}
		finally {
			this.caches.evicted(this.listed.name(), key);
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

	private record Miss(Object key, long thread) {

	}

}
