package io.membership.test;

import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;
import org.mockito.Mockito;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Keeps the in-memory caches of an instance apart from those of the application. With a
 * shared cache, a test of evictions would pass although no eviction is ever sent.
 */
final class SeparateCaches {

	private static final String JCACHE = "javax.cache.Caching";

	private static final String[] CACHE_TYPES = { "org.springframework.cache.CacheManager",
			"org.springframework.cache.Cache", "javax.cache.CacheManager", "javax.cache.Cache",
			"org.ehcache.CacheManager", "org.ehcache.Cache", "com.github.benmanes.caffeine.cache.Cache",
			"com.github.benmanes.caffeine.cache.AsyncCache", "com.google.common.cache.Cache",
			"org.cache2k.CacheManager", "org.cache2k.Cache", "org.infinispan.manager.EmbeddedCacheManager",
			"com.hazelcast.core.HazelcastInstance" };

	private SeparateCaches() {
	}

	/**
	 * Runs the startup of an instance with new JCache providers. JCache has one set of
	 * providers for each class loader. Changing the thread's class loader instead of
	 * JCache's default would break the proxies of package-private types.
	 */
	static <T> T withNewProviders(@Nullable ClassLoader loader, Callable<T> startup) throws Exception {
		if (!ClassUtils.isPresent(JCACHE, loader)) {
			return startup.call();
		}
		Class<?> caching = ClassUtils.forName(JCACHE, loader);
		Method setDefault = caching.getMethod("setDefaultClassLoader", ClassLoader.class);
		synchronized (SeparateCaches.class) {
			// Without an explicit default, this is the class loader of the thread.
			ClassLoader previous = (ClassLoader) caching.getMethod("getDefaultClassLoader").invoke(null);
			setDefault.invoke(null, new URLClassLoader(new URL[0], previous));
			try {
				return startup.call();
			}
			finally {
				setDefault.invoke(null,
						previous.equals(Thread.currentThread().getContextClassLoader()) ? null : previous);
			}
		}
	}

	/**
	 * Creates the lazy singletons that hold a JCache object. After the startup, they
	 * would get it from the application's provider.
	 */
	static void createLazyUsers(ApplicationContext instance) {
		for (String name : instance.getBeanNamesForType(Object.class, false, false)) {
			Class<?> type = instance.getType(name, false);
			if (type != null && ClassUtils.isPresent(JCACHE, instance.getClassLoader())) {
				ReflectionUtils.doWithFields(type, (_) -> instance.getBean(name),
						(field) -> field.getType().getName().startsWith("javax.cache."));
			}
		}
	}

	/** Fails if both contexts have the same cache or cache manager. */
	static void require(IdentityHashMap<Object, String> ofApplication, ApplicationContext instance) {
		find(instance).forEach((cache, description) -> Assert.state(!ofApplication.containsKey(cache),
				() -> "The application and the instance share " + description + " (" + cache.getClass().getName()
						+ "), which separate processes would not. Create it in a bean method, and do not take it "
						+ "from a static field or by a name that is global in the JVM"));
	}

	/** Returns the caches and their managers with descriptions, and creates lazy ones. */
	static IdentityHashMap<Object, String> find(ApplicationContext context) {
		IdentityHashMap<Object, String> caches = new IdentityHashMap<>();
		Beans.ofTypes(context, CACHE_TYPES).forEach((name, bean) -> {
			Object target = unproxied(bean);
			caches.put(target, "the bean '" + name + "'");
			// A spy would record these calls, and a scoped proxy can lack its scope.
			if (target instanceof CacheManager manager && !AopUtils.isAopProxy(target)
					&& !Mockito.mockingDetails(target).isSpy()) {
				for (String cache : Objects.requireNonNullElse(manager.getCacheNames(), List.<String>of())) {
					Optional.ofNullable(manager.getCache(cache))
						.map(Cache::getNativeCache)
						.ifPresent((store) -> caches.putIfAbsent(store,
								"the cache '" + cache + "' of the bean '" + name + "'"));
				}
			}
		});
		return caches;
	}

	private static Object unproxied(Object bean) {
		Object target = AopProxyUtils.getSingletonTarget(bean);
		return (target != null) ? unproxied(target) : bean;
	}

}
