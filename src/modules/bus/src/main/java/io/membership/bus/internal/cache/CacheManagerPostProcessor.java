package io.membership.bus.internal.cache;

import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/**
 * Proxies the application's cache managers so that they decorate the listed caches. A
 * proxy keeps the class of its manager unless that class is final.
 */
public final class CacheManagerPostProcessor
		implements DestructionAwareBeanPostProcessor, BeanFactoryAware, AopInfrastructureBean {

	private final Supplier<DefaultClusterCaches> caches;

	private final Set<String> knownScopedProxies = ConcurrentHashMap.newKeySet();

	private @Nullable BeanFactory beans;

	/**
	 * Creates the post-processor.
	 * @param caches supplies the caches; called only if there is a cache manager or a
	 * bean with caching advice. It must still work while the beans are being destroyed
	 */
	public CacheManagerPostProcessor(Supplier<DefaultClusterCaches> caches) {
		this.caches = caches;
	}

	@Override
	public void setBeanFactory(BeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (bean instanceof Advised proxy && !proxy.isFrozen()) {
			CacheAdviceMarker.addTo(proxy, this.caches);
		}
		// A scoped proxy has no caches. Each of its targets passes through here.
		if (!(bean instanceof CacheManager manager) || bean instanceof ScopedObject
				|| this.caches.get().cacheNames().isEmpty()) {
			return bean;
		}
		DefaultClusterCaches all = this.caches.get();
		KnownManager known = all.addCacheManager(manager);
		addScopedProxyOf(beanName, all);
		ProxyFactory factory = new ProxyFactory(manager);
		factory.setProxyTargetClass(!Modifier.isFinal(manager.getClass().getModifiers()));
		factory.addAdvice((MethodInterceptor) (call) -> {
			Object result = call.proceed();
			if (call.getMethod().getName().equals("resetCaches")) {
				all.clearCachesOf(known);
			}
			return (result instanceof Cache cache) ? decorate(cache, manager, known, all) : result;
		});
		return factory.getProxy(manager.getClass().getClassLoader());
	}

	/**
	 * After a refresh, there is no manager until the next use, but its store may live on.
	 * An eviction through the proxy creates the next manager.
	 */
	private void addScopedProxyOf(String target, DefaultClusterCaches all) {
		if (this.beans != null && ScopedProxyUtils.isScopedTarget(target) && this.knownScopedProxies.add(target)
				&& this.beans.getBean(ScopedProxyUtils.getOriginalBeanName(target)) instanceof CacheManager proxy) {
			all.addCacheManager(proxy);
		}
	}

	@Override
	public boolean requiresDestruction(Object bean) {
		return bean instanceof CacheManager;
	}

	/** Forgets a manager immediately, because a closed one may reject evictions. */
	@Override
	public void postProcessBeforeDestruction(Object bean, String beanName) {
		if (bean instanceof CacheManager manager) {
			this.caches.get().removeCacheManager(manager);
		}
	}

	private static Cache decorate(Cache cache, CacheManager manager, KnownManager known, DefaultClusterCaches all) {
		ListedCache listed = all.findAndMarkUsed(cache.getName());
		if (listed == null) {
			return cache;
		}
		known.markUsed(listed.name());
		return new CacheHandle((cache instanceof CacheHandle inner) ? inner.target() : cache, manager, listed, all);
	}

}
