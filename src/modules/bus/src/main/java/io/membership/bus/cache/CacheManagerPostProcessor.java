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
 * Lets the caches of the application's cache managers tell the other members of
 * evictions. The managers keep their type.
 */
@Internal
public final class CacheManagerPostProcessor implements BeanPostProcessor, AopInfrastructureBean {

	private final Supplier<ClusterCaches> caches;

	/**
	 * Creates the post-processor.
	 * @param caches supplies the caches of the cluster; called when there is a manager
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
			return (result instanceof Cache cache && all.contains(cache.getName())) ? telling(cache, all) : result;
		});
		return factory.getProxy(manager.getClass().getClassLoader());
	}

	private static Object telling(Cache cache, ClusterCaches all) {
		ProxyFactory factory = new ProxyFactory(cache);
		factory.addAdvice((MethodInterceptor) (call) -> tell(call, cache.getName(), all));
		return factory.getProxy(Cache.class.getClassLoader());
	}

	private static @Nullable Object tell(MethodInvocation call, String cache, ClusterCaches all) throws Throwable {
		return switch (call.getMethod().getName()) {
			case "evict", "evictIfPresent" -> tell(call, cache, call.getArguments()[0], all);
			case "clear", "invalidate" -> tell(call, cache, null, all);
			default -> call.proceed();
		};
	}

	private static @Nullable Object tell(MethodInvocation call, String cache, @Nullable Object key, ClusterCaches all)
			throws Throwable {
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
