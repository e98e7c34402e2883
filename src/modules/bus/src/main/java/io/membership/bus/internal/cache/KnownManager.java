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

	KnownManager(CacheManager manager) {
		super(manager);
	}

	/** Records that the manager has a cache, even if it does not report the name. */
	void markUsed(String name) {
		// This runs for every cache operation, and contains() takes no lock, unlike
		// add().
		if (!this.usedCaches.contains(name)) {
			this.usedCaches.add(name);
		}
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
