package io.membership.bus.internal.cache;

import java.lang.ref.WeakReference;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.support.ScopeNotActiveException;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/**
 * A cache manager that evictions apply to. The reference is weak, because Spring does not
 * report the end of a prototype, or of a bean in some other scopes. Thread-safe.
 */
final class KnownManager extends WeakReference<CacheManager> {

	private final Set<String> usedCaches = ConcurrentHashMap.newKeySet();

	/** The used caches that have missed no eviction. */
	private final Set<String> currentCaches = ConcurrentHashMap.newKeySet();

	private final boolean scoped;

	private volatile boolean destroyed;

	KnownManager(CacheManager manager, boolean scoped) {
		super(manager);
		this.scoped = scoped;
	}

	/**
	 * Records that the manager has a cache, even if it does not report the name. The
	 * store of a scoped manager may be older than the manager, and have missed evictions.
	 */
	void markUsed(ListedCache listed, Cache cache) {
		// This runs for every cache operation, and contains() takes no lock.
		if (!this.currentCaches.contains(listed.name())) {
			// Evictions must reach the cache before it is cleared.
			this.usedCaches.add(listed.name());
			if (this.scoped && !(cache instanceof CacheHandle)) {
				listed.clearIfBehind(cache);
			}
			this.currentCaches.add(listed.name());
		}
	}

	void markDestroyed() {
		this.destroyed = true;
	}

	boolean isDestroyed() {
		return this.destroyed;
	}

	/** Unlike {@code getCache} in most managers, does not create a missing cache. */
	@Nullable Cache findCache(String name) {
		CacheManager manager = get();
		try {
			return (manager != null && (this.usedCaches.contains(name) || manager.getCacheNames().contains(name)))
					? manager.getCache(name) : null;
		}
		catch (ScopeNotActiveException ex) {
			// It delegates to a scoped manager, whose instances are known themselves.
			return null;
		}
	}

}
