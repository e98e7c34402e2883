package io.membership.bus.internal.cache;

import java.lang.reflect.Modifier;
import java.util.function.Supplier;

import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedObject;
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
		boolean scoped = this.beans != null && this.beans.containsBean(beanName) && !this.beans.isSingleton(beanName);
		KnownManager known = all.addCacheManager(manager, scoped);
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

	@Override
	public boolean requiresDestruction(Object bean) {
		return bean instanceof CacheManager;
	}

	@Override
	public void postProcessBeforeDestruction(Object bean, String beanName) {
		if (bean instanceof CacheManager manager) {
			this.caches.get().onDestroyed(manager);
		}
	}

	private static Cache decorate(Cache cache, CacheManager manager, KnownManager known, DefaultClusterCaches all) {
		ListedCache listed = all.findAndMarkUsed(cache.getName());
		if (listed == null) {
			return cache;
		}
		known.markUsed(listed, cache);
		return (cache instanceof CacheHandle inner) ? inner.copy(listed, all)
				: new CacheHandle(cache, manager, known, listed, all);
	}

}
