package io.membership.bus.internal.cache;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.ConfigException;
import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.RemoteEventsLostEvent;
import io.membership.internal.spi.SafeText;
import io.membership.spring.internal.spi.HandlerMethods;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Sends the evictions of this member as remote events, and applies those of other members
 * to the {@linkplain ListedCache listed caches}.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class DefaultClusterCaches implements ApplicationListener<ApplicationEvent>, AopInfrastructureBean {

	private static final Logger logger = LoggerFactory.getLogger(DefaultClusterCaches.class);

	private static final int MAX_WARNINGS = 100;

	/**
	 * Bounds the cost of an eviction. Weak references alone do not, because each eviction
	 * reads them, which keeps their managers alive during concurrent marking.
	 */
	private static final int MAX_SCOPED_MANAGERS = 1000;

	private final String scope;

	private final Consumer<Object> eventSender;

	private final Transactions transactions;

	private final CacheClock clock;

	/** The tracked managers, oldest first. */
	private final Set<KnownManager> managers = new CopyOnWriteArraySet<>();

	private final Map<String, ListedCache> listedCaches;

	private final CacheKeys keyCodec = new CacheKeys();

	private final AtomicLongArray clearCountsByReason = new AtomicLongArray(ClearReason.values().length);

	private final Set<String> loggedWarnings = ConcurrentHashMap.newKeySet();

	/** The name of this member, once it is running. */
	private volatile @Nullable String localMemberName;

	private volatile Predicate<String> isMemberOutOfScope = (name) -> false;

	private volatile boolean hasSentEviction;

	private volatile boolean usedSinceLastClear;

	public DefaultClusterCaches(String scope, Set<String> names, Consumer<Object> eventSender,
			Transactions transactions, CacheClock clock) {
		this.scope = scope;
		this.eventSender = eventSender;
		this.transactions = transactions;
		this.clock = clock;
		this.listedCaches = names.stream()
			.collect(Collectors.toUnmodifiableMap((name) -> name,
					(name) -> new ListedCache(name, this.managers, clock)));
	}

	/**
	 * Fails if a caching annotation uses a listed cache through a default cache manager
	 * that is not a bean. Such a manager is not proxied, so its evictions would stay
	 * local. Also fails if there is no manager bean at all, unless caching is disabled,
	 * as it often is in tests.
	 */
	public void requireManagerBeans(ListableBeanFactory beans) {
		if (!this.listedCaches.isEmpty() && beans.getBeanNamesForType(CacheAspectSupport.class).length > 0
				&& beans.getBeanNamesForType(CacheManager.class).length == 0) {
			throw new ConfigException("remote-events.caches",
					"it lists " + cacheNames() + ", but this context has no CacheManager bean.",
					"Declare your cache manager with @Bean.");
		}
		for (CacheInterceptor advice : beans.getBeansOfType(CacheInterceptor.class).values()) {
			CacheOperationSource source = Objects.requireNonNull(advice.getCacheOperationSource());
			// CacheManagerPostProcessor proxies every manager bean, so a proxy needs no
			// check. A custom resolver cannot be checked, because it may use any manager.
			if (!this.listedCaches.isEmpty() && advice.getCacheResolver() instanceof SimpleCacheResolver used
					&& used.getClass() == SimpleCacheResolver.class && !AopUtils.isAopProxy(used.getCacheManager())) {
				Stream.of(beans.getBeanNamesForType(Object.class, true, false))
					.flatMap((name) -> Stream.ofNullable(beans.getType(name, false)).map(ClassUtils::getUserClass))
					.flatMap((type) -> Stream
						.of(HandlerMethods.inspect(type, new Method[0],
								() -> ReflectionUtils.getUniqueDeclaredMethods(type)))
						.flatMap((method) -> Stream.ofNullable(source.getCacheOperations(method, type))))
					.flatMap(Collection::stream)
					.filter((each) -> each.getCacheManager().isEmpty() && each.getCacheResolver().isEmpty())
					.flatMap((each) -> each.getCacheNames().stream())
					.flatMap((name) -> Stream.ofNullable(this.listedCaches.get(name)))
					.forEach((cache) -> cache.requireManagerBean(used.getCacheManager()));
			}
		}
	}

	public void evict(String cache, Object key) {
		evictEverywhere(cache, key);
	}

	public void clear(String cache) {
		evictEverywhere(cache, null);
	}

	private void evictEverywhere(String cache, @Nullable Object key) {
		ListedCache local = this.listedCaches.get(cache);
		if (local != null) {
			local.evictLocally(key);
		}
		onLocalEviction(cache, key);
	}

	/**
	 * Clears a manager's listed caches on all members. Called after
	 * {@link CacheManager#resetCaches}, which bypasses the decorators.
	 */
	void clearCachesOf(KnownManager manager) {
		for (ListedCache cache : this.listedCaches.values()) {
			if (manager.findCache(cache.name()) != null) {
				clear(cache.name());
			}
		}
	}

	/**
	 * Propagates an eviction that has been applied locally. A null key means all entries.
	 */
	void onLocalEviction(String cache, @Nullable Object key) {
		ListedCache local = this.listedCaches.get(cache);
		if (local != null) {
			// Until the commit, other threads can cache the old value again, so repeat
			// the eviction afterward.
			this.transactions.afterCompletion((committed) -> local.evictLocally(key));
		}
		sendEviction(cache, key);
	}

	/** Sends an eviction to the other members. A null key means all entries. */
	void sendEviction(String cache, @Nullable Object key) {
		List<String> encoded = null;
		try {
			encoded = (key != null) ? this.keyCodec.encode(key) : null;
		}
		catch (IllegalArgumentException ex) {
			reportUnsupportedKey(Level.WARN, cache, "the other members", ex);
		}
		this.hasSentEviction = true;
		this.eventSender.accept(new CacheEviction(this.scope, cache, encoded));
	}

	/**
	 * Called when the member can send and receive evictions.
	 * @param name the name of this member
	 * @param outOfScope tests whether another member is known not to share the scope
	 */
	void onMemberStarted(String name, Predicate<String> outOfScope) {
		this.localMemberName = name;
		this.isMemberOutOfScope = outOfScope;
		clearLocalCaches(ClearReason.DISCONNECTED, "this member was not running yet");
		sendEvictionsMissedNotice(null);
	}

	/** Notifies a member, or all if it is {@code null}, of evictions that it missed. */
	void sendEvictionsMissedNotice(@Nullable String to) {
		if (this.hasSentEviction) {
			this.eventSender.accept(new EvictionsMissed(this.scope, to));
		}
	}

	/**
	 * Keeps this listener synchronous, so that an eviction is applied before the
	 * application's listeners read the cache or throw an exception.
	 */
	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof RemoteEventsLostEvent lost && !this.isMemberOutOfScope.test(lost.getMember())) {
			clearLocalCaches(ClearReason.MISSED_EVICTIONS,
					"events from " + SafeText.of(lost.getMember()) + " were lost");
		}
		else if (event instanceof PayloadApplicationEvent<?> local
				&& local.getPayload() instanceof EvictionsSkipped skipped
				&& !this.isMemberOutOfScope.test(skipped.member())) {
			clearLocalCaches(ClearReason.MISSED_EVICTIONS,
					"too many from " + SafeText.of(skipped.member()) + " were waiting for a listener");
		}
		else if (event instanceof ReceivedRemoteEvent<?> received) {
			if (received.getPayload() instanceof CacheEviction eviction && this.scope.equals(eviction.scope())) {
				applyRemoteEviction(eviction);
			}
			else if (received.getPayload() instanceof EvictionsMissed missed && this.scope.equals(missed.scope())
					&& (missed.member() == null || missed.member().equals(this.localMemberName))) {
				clearLocalCaches(ClearReason.MISSED_EVICTIONS,
						SafeText.of(received.getMember()) + " made evictions that it could not send to this member");
			}
		}
	}

	private void applyRemoteEviction(CacheEviction eviction) {
		ListedCache local = this.listedCaches.get(String.valueOf(eviction.cache()));
		if (local == null) {
			return;
		}
		Object key = null;
		try {
			key = (eviction.key() != null) ? this.keyCodec.decode(eviction.key()) : null;
		}
		catch (IllegalArgumentException ex) {
			// The sender has checked the key, so there is nothing to correct. This member
			// has not used its type yet, or has another version of that type.
			reportUnsupportedKey(Level.INFO, local.name(), "this member", ex);
		}
		local.evictAfterRemoteChange(key);
	}

	private void reportUnsupportedKey(Level level, String cache, String where, IllegalArgumentException cause) {
		this.clearCountsByReason.incrementAndGet(ClearReason.UNSUPPORTED_KEY.ordinal());
		String problem = SafeText.of(String.valueOf(cause.getMessage()));
		boolean first = this.loggedWarnings.size() < MAX_WARNINGS && this.loggedWarnings.add(cache + " " + problem);
		logger.atLevel(first ? level : Level.DEBUG)
			.log("Clearing the whole cache '{}' on {} instead of evicting one key: {}", cache, where, problem);
	}

	/** Clears the listed caches of this member, which may have missed an eviction. */
	void clearLocalCaches(ClearReason reason, String cause) {
		if (this.listedCaches.isEmpty()) {
			return;
		}
		logger.atLevel(this.usedSinceLastClear ? Level.INFO : Level.DEBUG)
			.log("Clearing the caches {}, which may have missed evictions: {}", cacheNames(), cause);
		this.usedSinceLastClear = false;
		for (ListedCache cache : this.listedCaches.values()) {
			try {
				cache.evictAfterRemoteChange(null);
			}
			catch (RuntimeException ex) {
				logger.error("Could not clear the cache '{}', which may now be stale", cache.name(),
						SafeText.printable(ex));
			}
		}
		this.clearCountsByReason.incrementAndGet(reason.ordinal());
	}

	long clearCount(ClearReason reason) {
		return this.clearCountsByReason.get(reason.ordinal());
	}

	KnownManager addCacheManager(CacheManager manager, boolean scoped) {
		this.managers.removeIf((each) -> each.refersTo(null));
		int excess = Math.max(0, this.managers.size() + 1 - MAX_SCOPED_MANAGERS);
		this.managers.stream().limit(excess).forEach(KnownManager::tryForget);
		KnownManager known = new KnownManager(manager, scoped, this.managers);
		if (!scoped) {
			known.track();
		}
		return known;
	}

	void onDestroyed(CacheManager manager) {
		this.managers.forEach((each) -> each.onDestroyed(manager));
	}

	String scope() {
		return this.scope;
	}

	Set<String> cacheNames() {
		return this.listedCaches.keySet();
	}

	/** Returns a cache that is about to be used, or {@code null} if it is not listed. */
	@Nullable ListedCache findAndMarkUsed(String cache) {
		ListedCache found = this.listedCaches.get(cache);
		if (found != null && !this.usedSinceLastClear) {
			this.usedSinceLastClear = true;
		}
		return found;
	}

	Transactions transactions() {
		return this.transactions;
	}

	CacheClock clock() {
		return this.clock;
	}

	CacheKeys keyCodec() {
		return this.keyCodec;
	}

}
