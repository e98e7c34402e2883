package io.membership.bus.internal.cache;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.internal.AfterCommit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.util.Assert;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Cache managers that are not singletons. */
class ScopedCacheManagerTests {

	private final List<Object> sent = new ArrayList<>();

	private final DefaultClusterCaches caches = new DefaultClusterCaches("shop", Set.of("prices"), this.sent::add,
			AfterCommit::updateCacheAtTheEnd, new CacheClock());

	private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

	private final RequestScope request = new RequestScope();

	private final List<WeakReference<Manager>> created = new ArrayList<>();

	/** The cache of every manager, if they share one. */
	private Cache store;

	private boolean closing = true;

	@AfterEach
	void close() {
		this.context.close();
	}

	@Test
	void anEvictionReachesTheManagerThatARefreshHasCreatedAndIsSentOnce() {
		CacheManager manager = start("refresh");
		for (int i = 1; i <= 3; i++) {
			manager.getCache("prices").putIfAbsent("tea", i);
			manager.getCache("prices").putIfAbsent("milk", i);
			receiveEviction("tea");
			manager.getCache("prices").evict("rice");
			assertThat(manager.getCache("prices").getNativeCache()).isEqualTo(Map.of("milk", i));
			assertThat(this.sent).hasSize(i);
			this.context.getBean(RefreshScope.class).refreshAll();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "refresh", "request" })
	void aStoreThatOutlivesItsManagerKeepsItsValuesUntilItMissesAnEviction(String scope) {
		this.store = new ConcurrentMapCache("prices");
		CacheManager manager = start(scope);
		use(manager);
		this.request.active = true;
		assertThat(manager.getCache("prices").get("tea", Integer.class)).isOne();
		endScope();

		receiveEviction("tea");
		this.request.active = true;
		assertThat(manager.getCache("prices").get("tea")).isNull();
		assertThat(this.sent).isEmpty();
	}

	@Test
	void eachTenantsStoreKeepsItsValuesUntilItMissesAnEviction() {
		List<Cache> stores = List.of(new ConcurrentMapCache("prices"), new ConcurrentMapCache("prices"));
		CacheManager manager = start("request");
		for (Cache tenant : stores) {
			this.store = tenant;
			use(manager);
		}
		this.store = stores.getFirst();
		this.request.active = true;
		assertThat(manager.getCache("prices").get("tea", Integer.class)).isOne();
		manager.getCache("prices").evict("tea");
		endScope();

		this.store = stores.getLast();
		this.request.active = true;
		assertThat(manager.getCache("prices").get("tea")).isNull();
	}

	@Test
	void aCacheThatTheApplicationKeepsGetsEvictionsAfterARefresh() {
		this.closing = false;
		Cache kept = start("refresh").getCache("prices");
		List.of("tea", "milk").forEach((key) -> kept.putIfAbsent(key, 1));
		endScope();
		receiveEviction("tea");
		assertThat(kept.getNativeCache()).isEqualTo(Map.of("milk", 1));
	}

	@Test
	void anEvictionCreatesNoManager() {
		use(start("refresh"));
		receiveEviction("tea");
		assertThat(this.created).hasSize(1);
	}

	@Test
	void anEvictionOutsideARequestReachesTheManagersOfRunningRequests() {
		CacheManager manager = start("request");
		this.context.getAutowireCapableBeanFactory().initializeBean(new CompositeCacheManager(manager), "composite");
		use(manager);
		this.request.active = true;
		Cache cache = manager.getCache("prices");
		List.of("tea", "milk", "rice").forEach((key) -> cache.putIfAbsent(key, 1));
		this.request.active = false;
		receiveEviction("tea");
		this.caches.evict("prices", "milk");
		assertThat(cache.getNativeCache()).isEqualTo(Map.of("rice", 1));
	}

	@Tag("ci")
	@ParameterizedTest
	@ValueSource(strings = { "refresh", "request", "prototype" })
	void aManagerStaysInMemoryOnlyWhileItsCacheIsInUse(String scope) {
		CacheManager manager = start(scope);
		for (int i = 0; i < 20; i++) {
			use(manager);
		}
		this.request.active = true;
		Cache kept = manager.getCache("prices");
		kept.putIfAbsent("tea", 1);
		assertThat(this.created).hasSize(21);
		eventually(() -> {
			System.gc();
			assertThat(this.created.subList(0, 20)).allMatch((each) -> each.refersTo(null));
		});
		receiveEviction("tea");
		assertThat(kept.get("tea")).isNull();
	}

	private CacheManager start(String scope) {
		RootBeanDefinition definition = new RootBeanDefinition(Manager.class, scope, () -> {
			Manager manager = new Manager();
			manager.store = this.store;
			manager.closing = this.closing;
			this.created.add(new WeakReference<>(manager));
			return manager;
		});
		this.context.registerBeanDefinition("manager",
				ScopedProxyUtils.createScopedProxy(new BeanDefinitionHolder(definition, "manager"), this.context, true)
					.getBeanDefinition());
		this.context.getBeanFactory().registerScope("request", this.request);
		this.context.registerBean(RefreshScope.class);
		this.context.registerBean(CacheManagerPostProcessor.class,
				() -> new CacheManagerPostProcessor(() -> this.caches));
		this.context.refresh();
		return this.context.getBean("manager", CacheManager.class);
	}

	/** Uses a manager, and ends its scope. */
	private void use(CacheManager manager) {
		this.request.active = true;
		manager.getCache("prices").putIfAbsent("tea", 1);
		endScope();
	}

	private void endScope() {
		this.request.end();
		this.context.getBean(RefreshScope.class).refreshAll();
	}

	private void receiveEviction(String key) {
		this.caches.onApplicationEvent(
				new ReceivedRemoteEvent<>(this, "one", new CacheEviction("shop", "prices", List.of("String", key))));
	}

	/** Fails after it has been closed, as a JCache manager does. */
	static class Manager extends ConcurrentMapCacheManager implements DisposableBean {

		private Cache store;

		private boolean closing;

		private boolean closed;

		@Override
		public Cache getCache(String name) {
			Assert.state(!this.closed, "closed");
			return (this.store != null) ? this.store : super.getCache(name);
		}

		@Override
		public Collection<String> getCacheNames() {
			Assert.state(!this.closed, "closed");
			return super.getCacheNames();
		}

		@Override
		public void destroy() {
			this.closed = this.closing;
		}

	}

	private static final class RequestScope extends SimpleThreadScope {

		private final Map<String, Runnable> callbacks = new HashMap<>();

		private boolean active;

		@Override
		public Object get(String name, ObjectFactory<?> factory) {
			Assert.state(this.active, "No request");
			return super.get(name, factory);
		}

		@Override
		public void registerDestructionCallback(String name, Runnable callback) {
			this.callbacks.put(name, callback);
		}

		void end() {
			this.callbacks.values().forEach(Runnable::run);
			this.callbacks.keySet().forEach(this::remove);
			this.callbacks.clear();
			this.active = false;
		}

	}

}
