package io.membership.bus.internal.cache;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.RemoteEventsLostEvent;
import io.membership.bus.cache.ClusterCaches;
import io.membership.internal.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** The implementation of {@link ClusterCaches}. */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class DefaultClusterCaches
		implements ClusterCaches, ApplicationListener<ApplicationEvent>, AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(DefaultClusterCaches.class);

	private static final int MAX_WARNINGS = 100;

	private final String scope;

	private final Consumer<Object> events;

	private final List<CacheManager> managers = new CopyOnWriteArrayList<>();

	private final Map<String, ListedCache> listed;

	private final CacheKeys keys = new CacheKeys();

	private final AtomicLongArray clears = new AtomicLongArray(ClearReason.values().length);

	private final Set<String> warnings = ConcurrentHashMap.newKeySet();

	/** The name of this member, once it is running. */
	private volatile @Nullable String member;

	private volatile Predicate<String> outOfScope = (name) -> false;

	private volatile boolean hasEvicted;

	private volatile boolean used;

	public DefaultClusterCaches(String scope, Set<String> names, Consumer<Object> events) {
		this.scope = scope;
		this.events = events;
		this.listed = names.stream()
			.collect(Collectors.toUnmodifiableMap((name) -> name, (name) -> new ListedCache(name, this.managers)));
	}

	@Override
	public void evict(String cache, Object key) {
		evictEverywhere(cache, key);
	}

	@Override
	public void clear(String cache) {
		evictEverywhere(cache, null);
	}

	private void evictEverywhere(String cache, @Nullable Object key) {
		ListedCache local = this.listed.get(cache);
		if (local != null) {
			local.evict(key);
		}
		evicted(cache, key);
	}

	/** Completes {@link CacheManager#resetCaches}, which bypasses the decorators. */
	void reset(CacheManager manager) {
		for (ListedCache cache : this.listed.values()) {
			if (cache.isIn(manager)) {
				clear(cache.name());
			}
		}
	}

	/** Completes a local eviction. A null key means all entries. */
	void evicted(String cache, @Nullable Object key) {
		ListedCache local = this.listed.get(cache);
		if (local != null) {
			// until the commit, other threads can cache the old value again
			Transactions.afterCompletion((committed) -> local.evict(key));
		}
		send(cache, key);
	}

	/** Sends an eviction to the other members. A null key means all entries. */
	void send(String cache, @Nullable Object key) {
		List<String> encoded = null;
		try {
			encoded = (key != null) ? this.keys.encode(key) : null;
		}
		catch (IllegalArgumentException ex) {
			unsupported(cache, "the other members", ex);
		}
		this.hasEvicted = true;
		this.events.accept(new CacheEviction(this.scope, cache, encoded));
	}

	/**
	 * Called when the member can send and receive evictions.
	 * @param name the name of this member
	 * @param outOfScope tests whether another member is known not to share the scope
	 */
	void started(String name, Predicate<String> outOfScope) {
		this.member = name;
		this.outOfScope = outOfScope;
		if (!this.listed.isEmpty() && this.managers.isEmpty()) {
			logger.warn("Evictions from the caches {} are not propagated, because no CacheManager bean was found. "
					+ "Enable caching, and declare a custom cache manager with @Bean", names());
		}
		clearAll(ClearReason.DISCONNECTED, "this member was not running yet");
		reportEarlierEvictions(null);
	}

	/** Notifies a member, or all if it is {@code null}, of evictions that it missed. */
	void reportEarlierEvictions(@Nullable String to) {
		if (this.hasEvicted) {
			this.events.accept(new EvictionsMissed(this.scope, to));
		}
	}

	/** Evictions apply before the application's listeners run, which may also fail. */
	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof RemoteEventsLostEvent lost && !this.outOfScope.test(lost.getMember())) {
			clearAll(ClearReason.MISSED_EVICTIONS, "events from " + SafeText.of(lost.getMember()) + " were lost");
		}
		else if (event instanceof ReceivedRemoteEvent<?> received) {
			if (received.getPayload() instanceof CacheEviction eviction && this.scope.equals(eviction.scope())) {
				apply(eviction);
			}
			else if (received.getPayload() instanceof EvictionsMissed missed && this.scope.equals(missed.scope())
					&& (missed.member() == null || missed.member().equals(this.member))) {
				clearAll(ClearReason.MISSED_EVICTIONS,
						SafeText.of(received.getMember()) + " made evictions that it could not send to this member");
			}
		}
	}

	private void apply(CacheEviction eviction) {
		ListedCache local = this.listed.get(String.valueOf(eviction.cache()));
		if (local == null) {
			return;
		}
		Object key = null;
		try {
			key = (eviction.key() != null) ? this.keys.decode(eviction.key()) : null;
		}
		catch (IllegalArgumentException ex) {
			unsupported(local.name(), "this member", ex);
		}
		local.evict(key);
	}

	private void unsupported(String cache, String where, IllegalArgumentException cause) {
		this.clears.incrementAndGet(ClearReason.UNSUPPORTED_KEY.ordinal());
		String problem = SafeText.of(String.valueOf(cause.getMessage()));
		boolean first = this.warnings.size() < MAX_WARNINGS && this.warnings.add(cache + " " + problem);
		logger.atLevel(first ? Level.WARN : Level.DEBUG)
			.log("Clearing the whole cache '{}' on {} instead of evicting one key: {}", cache, where, problem);
	}

	/** Clears the listed caches of this member, which may have missed an eviction. */
	void clearAll(ClearReason reason, String cause) {
		if (this.listed.isEmpty()) {
			return;
		}
		logger.atLevel(this.used ? Level.INFO : Level.DEBUG)
			.log("Clearing the caches {}, which may have missed evictions: {}", names(), cause);
		this.used = false;
		for (ListedCache cache : this.listed.values()) {
			try {
				cache.evict(null);
			}
			catch (RuntimeException ex) {
				logger.error("Could not clear the cache '{}', which may now be stale", cache.name(), ex);
			}
		}
		this.clears.incrementAndGet(reason.ordinal());
	}

	long clears(ClearReason reason) {
		return this.clears.get(reason.ordinal());
	}

	void add(CacheManager manager) {
		this.managers.add(manager);
	}

	String scope() {
		return this.scope;
	}

	Set<String> names() {
		return this.listed.keySet();
	}

	/** Returns a cache that is about to be used, or {@code null} if it is not listed. */
	@Nullable ListedCache listed(String cache) {
		ListedCache found = this.listed.get(cache);
		if (found != null && !this.used) {
			this.used = true;
		}
		return found;
	}

	CacheKeys keys() {
		return this.keys;
	}

}
