package io.membership.bus.internal.cache;

import java.util.List;
import java.util.function.Supplier;

import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.cache.metrics.CacheMetricsRegistrar;
import org.springframework.cache.Cache;

/**
 * Binds Spring Boot's meters for the cache behind a decorator. Spring Boot selects them
 * by the class of a cache, which the decorator hides.
 *
 * @param providers supplies all providers of the application
 */
public record ListedCacheMeterBinderProvider(Supplier<List<CacheMeterBinderProvider<?>>> providers)
		implements
			CacheMeterBinderProvider<Cache>,
			AopInfrastructureBean {

	@Override
	public @Nullable MeterBinder getMeterBinder(Cache cache, Iterable<Tag> tags) {
		if (!(cache instanceof CacheHandle handle)) {
			return null;
		}
		return (registry) -> new CacheMetricsRegistrar(registry, this.providers.get())
			.bindCacheToRegistry(handle.target(), Tags.of(tags).stream().toArray(Tag[]::new));
	}

}
