package io.membership.bus.internal.cache;

import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.support.ScopeNotActiveException;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/**
 * A cache manager, which receives evictions while it is tracked. A singleton always is. A
 * scoped manager is tracked from the use of a listed cache until it is destroyed, fails
 * an eviction, or makes room for newer ones. A cache that may have missed an eviction is
 * cleared before its next use, so it is always safe to forget a scoped manager.
 * <p>
 * The reference is weak, because Spring does not report the end of a prototype, or of a
 * bean in some other scopes. Thread-safe.
 */
final class KnownManager extends WeakReference<CacheManager> {

	private final Set<KnownManager> tracked;

	private final Set<String> usedCaches = ConcurrentHashMap.newKeySet();

	/**
	 * The scoped caches that have missed no eviction. Replaced when the manager is
	 * forgotten, so that a concurrent {@link #markUsed} marks no cache as current.
	 */
	private volatile Set<String> currentCaches = ConcurrentHashMap.newKeySet();

	private final boolean scoped;

	private volatile boolean destroyed;

	KnownManager(CacheManager manager, boolean scoped, Set<KnownManager> tracked) {
		super(manager);
		this.scoped = scoped;
		this.tracked = tracked;
	}

	/**
	 * Records that the manager has a cache, even if it does not report the name. The
	 * store of a scoped manager may have missed evictions while the manager was not
	 * tracked, or before it existed.
	 */
	void markUsed(ListedCache listed, Cache cache) {
		// This runs for every cache operation, and contains() takes no lock.
		if (!this.usedCaches.contains(listed.name())) {
			this.usedCaches.add(listed.name());
		}
		if (this.scoped && !(cache instanceof CacheHandle) && !this.currentCaches.contains(listed.name())) {
			// Evictions must reach the cache before it is cleared.
			Set<String> current = this.destroyed ? new HashSet<>() : track();
			listed.clearIfBehind(cache);
			current.add(listed.name());
		}
	}

	/** Returns the caches that stay current until this manager is next forgotten. */
	synchronized Set<String> track() {
		this.tracked.add(this);
		return this.currentCaches;
	}

	/**
	 * Stops tracking a scoped manager.
	 * @return {@code false} for a singleton that is still in use
	 */
	synchronized boolean tryForget() {
		if (this.scoped) {
			this.currentCaches = ConcurrentHashMap.newKeySet();
			this.tracked.remove(this);
		}
		return this.scoped || this.destroyed;
	}

	/** Spring destroys the bean itself, which another post-processor may have proxied. */
	@SuppressWarnings("ReferenceEquality")
	void onDestroyed(CacheManager bean) {
		if (refersTo(bean) || (get() instanceof Advised proxy && AopProxyUtils.getSingletonTarget(proxy) == bean)) {
			this.destroyed = true;
			tryForget();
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
