package io.membership.bus.internal.cache;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.internal.AfterCommit;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.config.BeanPostProcessor;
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
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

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

	@ParameterizedTest
	@ValueSource(strings = { "refresh", "request", "prototype", "thread" })
	void aManagerReceivesEvictionsFromItsFirstListedCache(String scope) {
		start(scope);
		CacheManager manager = instance();
		manager.getCache("unlisted").put("tea", 1);
		assertThat(managersThatAnEvictionReaches()).isZero();

		List.of("tea", "milk").forEach((key) -> manager.getCache("prices").putIfAbsent(key, 1));
		receiveEviction("tea");
		assertThat(manager.getCache("prices").getNativeCache()).isEqualTo(Map.of("milk", 1));
	}

	@ParameterizedTest
	@CsvSource({ "refresh, false", "request, false", "refresh, true" })
	void aDestroyedManagerIsForgottenEvenIfItsCacheIsInUse(String scope, boolean advised) {
		this.closing = false;
		if (advised) {
			this.context.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {

				@Override
				public Object postProcessAfterInitialization(Object bean, String name) {
					return name.startsWith("scopedTarget.") ? ProxyFactory.getProxy(new SingletonTargetSource(bean))
							: bean;
				}

			});
		}
		start(scope);
		Cache kept = instance().getCache("prices");
		assertThat(managersThatAnEvictionReaches()).isOne();
		endScope();
		kept.get("tea");
		assertThat(managersThatAnEvictionReaches()).isZero();
	}

	@ParameterizedTest
	@ValueSource(strings = { "refresh", "request" })
	void aCacheThatTheApplicationKeepsStillCachesUntilItMissesAnEviction(String scope) {
		start(scope);
		Cache kept = instance().getCache("prices");
		kept.putIfAbsent("tea", 1);
		endScope();
		kept.get("milk", () -> 1);
		kept.put("rice", 1);
		kept.put("salt", 1);
		kept.evict("salt");
		assertThat(kept.getNativeCache()).isEqualTo(Map.of("tea", 1, "milk", 1, "rice", 1));
		assertThat(this.sent).hasSize(3);

		receiveEviction("tea");
		kept.evict("rice");
		kept.put("salt", 2);
		assertThat(kept.getNativeCache()).isEqualTo(Map.of("salt", 2));
		assertThat(this.sent).hasSize(5);
	}

	@ParameterizedTest
	@EnumSource
	@Verifies("caches-scoped-managers")
	void aCacheThatTheApplicationKeepsIsClearedBeforeUseIfItIsBehind(Read read) {
		Cache kept = start("refresh").getCache("prices");
		kept.putIfAbsent("tea", 1);
		endScope();
		assertThat(read.action.apply(kept)).isEqualTo(1);
		receiveEviction("tea");
		assertThat(read.action.apply(kept)).isNotEqualTo(1);
	}

	@Test
	void aCacheThatTheApplicationKeepsMissesNoChangeOfTheNextManager() {
		CacheManager manager = start("refresh");
		Cache kept = manager.getCache("prices");
		endScope();
		kept.putIfAbsent("tea", 1);
		manager.getCache("prices").put("tea", 2);
		assertThat(kept.get("tea")).isNull();
		kept.put("tea", 3);
		assertThat(manager.getCache("prices").get("tea")).isNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "refresh", "request", "prototype", "thread" })
	void theCacheOfASingletonLosesOnlyTheEvictedKeyWhenAScopedManagerReturnsIt(String scope) {
		start(scope);
		this.store = singleton().getCache("prices");
		// The refresh scope has created its first manager at startup.
		endScope();
		List.of("tea", "milk", "rice").forEach((key) -> this.store.putIfAbsent(key, 1));
		receiveEviction("tea");
		Cache kept = instance().getCache("prices");
		assertThat(managersThatAnEvictionReaches()).isZero();
		endScope();
		receiveEviction("milk");
		assertThat(kept.getNativeCache()).isEqualTo(Map.of("rice", 1));
	}

	@Test
	void aManagerThatHasDelegatedToASingletonReceivesEvictionsOnceItReturnsItsOwnCache() {
		start("request");
		Cache delegate = singleton().getCache("prices");
		this.store = delegate;
		CacheManager manager = instance();
		assertThat(manager.getCache("prices")).isEqualTo(delegate);
		this.created.getFirst().get().store = null;
		manager.getCache("prices").putIfAbsent("tea", 1);
		receiveEviction("tea");
		assertThat(manager.getCache("prices").get("tea")).isNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "prototype", "request" })
	@Verifies("caches-scoped-managers")
	void anEvictionReachesABoundedNumberOfManagersAndLeavesNoneStale(String scope) {
		start(scope);
		Cache ofSingleton = singleton().getCache("prices");
		List.of("tea", "milk").forEach((key) -> ofSingleton.putIfAbsent(key, 1));
		List<Cache> kept = new ArrayList<>();
		for (int i = 0; i < 1010; i++) {
			kept.add(instance().getCache("prices"));
			kept.getLast().putIfAbsent("tea", 1);
			// The scope ends without notice, or stays open as a session does.
			this.request.remove("scopedTarget.manager");
		}
		assertThat(managersThatAnEvictionReaches()).isEqualTo(1000);
		receiveEviction("tea");
		assertThat(kept).allMatch((each) -> each.get("tea") == null);
		assertThat(ofSingleton.getNativeCache()).isEqualTo(Map.of("milk", 1));

		List.of("tea", "milk").forEach((key) -> kept.getFirst().putIfAbsent(key, 1));
		receiveEviction("tea");
		assertThat(kept.getFirst().getNativeCache()).as("in use again").isEqualTo(Map.of("milk", 1));
	}

	@Test
	void aScopedManagerThatIsClosedWithoutNoticeFailsNoEviction() {
		start("prototype");
		CacheManager manager = instance();
		Cache kept = manager.getCache("prices");
		kept.putIfAbsent("tea", 1);
		((Manager) manager).destroy();
		receiveEviction("tea");
		assertThat(managersThatAnEvictionReaches()).isZero();
		assertThat(kept.get("tea")).isNull();
	}

	@Test
	void aClosedSingletonFailsAnEvictionUnlessSpringHasDestroyedIt() {
		((Manager) start("singleton")).destroy();
		assertThatIllegalStateException().isThrownBy(() -> receiveEviction("tea"));
		this.context.close();
		assertThatNoException().isThrownBy(() -> receiveEviction("tea"));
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
		this.context.getBeanFactory().registerScope("thread", new SimpleThreadScope());
		this.context.registerBean(RefreshScope.class);
		this.context.registerBean(CacheManagerPostProcessor.class,
				() -> new CacheManagerPostProcessor(() -> this.caches));
		this.context.refresh();
		return this.context.getBean("manager", CacheManager.class);
	}

	/** Returns the manager behind the scoped proxy. */
	private CacheManager instance() {
		this.request.active = true;
		return this.context.getBean("scopedTarget.manager", CacheManager.class);
	}

	private CacheManager singleton() {
		this.context.registerBean("singleton", ConcurrentMapCacheManager.class, () -> new ConcurrentMapCacheManager());
		return this.context.getBean("singleton", CacheManager.class);
	}

	private long managersThatAnEvictionReaches() {
		List<Manager> managers = this.created.stream().map(WeakReference::get).filter(Objects::nonNull).toList();
		managers.forEach((each) -> each.called = false);
		receiveEviction("other");
		return managers.stream().filter((each) -> each.called).count();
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

	enum Read {

		GET((cache) -> valueOf(cache.get("tea"))),

		TYPED((cache) -> cache.get("tea", Integer.class)),

		LOADING((cache) -> cache.get("tea", () -> 2)),

		FUTURE((cache) -> (cache.retrieve("tea") instanceof CompletableFuture<?> found)
				? valueOf((Cache.ValueWrapper) found.join()) : null),

		LOADING_FUTURE((cache) -> cache.retrieve("tea", () -> CompletableFuture.completedFuture(2)).join()),

		PUT_IF_ABSENT((cache) -> valueOf(cache.putIfAbsent("tea", 2))),

		NATIVE((cache) -> ((Map<?, ?>) cache.getNativeCache()).get("tea"));

		private final Function<Cache, Object> action;

		Read(Function<Cache, Object> action) {
			this.action = action;
		}

		private static Object valueOf(Cache.ValueWrapper found) {
			return (found != null) ? found.get() : null;
		}

	}

	/** Fails after it has been closed, as a JCache manager does. */
	static class Manager extends ConcurrentMapCacheManager implements DisposableBean {

		private Cache store;

		private boolean closing;

		private boolean closed;

		private boolean called;

		@Override
		public Cache getCache(String name) {
			this.called = true;
			Assert.state(!this.closed, "closed");
			return (this.store != null) ? this.store : super.getCache(name);
		}

		@Override
		public Collection<String> getCacheNames() {
			this.called = true;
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
