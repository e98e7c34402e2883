package io.membership.bus.cache;

import java.lang.reflect.Modifier;
import java.util.function.Supplier;

import io.membership.Internal;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/**
 * Proxies the application's cache managers so that evictions are propagated to the other
 * members. A proxy keeps the class of its manager unless that class is final.
 */
@Internal
public final class CacheManagerPostProcessor implements BeanPostProcessor, AopInfrastructureBean {

	private final Supplier<ClusterCaches> caches;

	/**
	 * Creates the post-processor.
	 * @param caches supplies the {@link ClusterCaches}; called only if there is a cache
	 * manager
	 */
	public CacheManagerPostProcessor(Supplier<ClusterCaches> caches) {
		this.caches = caches;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (!(bean instanceof CacheManager manager)) {
			return bean;
		}
		ClusterCaches all = this.caches.get();
		all.add(manager);
		ProxyFactory factory = new ProxyFactory(manager);
		factory.setProxyTargetClass(!Modifier.isFinal(manager.getClass().getModifiers()));
		factory.addAdvice((MethodInterceptor) (call) -> {
			Object result = call.proceed();
			return (result instanceof Cache cache && all.contains(cache.getName())) ? propagating(cache, all) : result;
		});
		return factory.getProxy(manager.getClass().getClassLoader());
	}

	private static Object propagating(Cache cache, ClusterCaches all) {
		ProxyFactory factory = new ProxyFactory(cache);
		factory.addAdvice((MethodInterceptor) (call) -> intercept(call, cache.getName(), all));
		return factory.getProxy(Cache.class.getClassLoader());
	}

	private static @Nullable Object intercept(MethodInvocation call, String cache, ClusterCaches all) throws Throwable {
		return switch (call.getMethod().getName()) {
			case "evict", "evictIfPresent" -> intercept(call, cache, call.getArguments()[0], all);
			case "clear", "invalidate" -> intercept(call, cache, null, all);
			default -> call.proceed();
		};
	}

	private static @Nullable Object intercept(MethodInvocation call, String cache, @Nullable Object key,
			ClusterCaches all) throws Throwable {
		if (!all.begin(cache)) {
			return call.proceed();
		}
		Object result;
		try {
			result = call.proceed();
		}
		finally {
			all.end(cache);
		}
		all.evicted(cache, key);
		return result;
	}

}
