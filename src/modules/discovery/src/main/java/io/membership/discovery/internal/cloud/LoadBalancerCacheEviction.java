package io.membership.discovery.internal.cloud;

import java.util.Objects;

import io.membership.discovery.ServiceEvent;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cache.Cache;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;

/**
 * Evicts the load balancer's cache when the catalog has changed, for applications that
 * have enabled the cache.
 */
public final class LoadBalancerCacheEviction implements ApplicationListener<ApplicationEvent>, AopInfrastructureBean {

	private final ObjectProvider<LoadBalancerCacheManager> cacheManagers;

	public LoadBalancerCacheEviction(ObjectProvider<LoadBalancerCacheManager> cacheManagers) {
		this.cacheManagers = cacheManagers;
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		// heartbeats alone would be too late for an instance that shuts down
		if (!(event instanceof ServiceEvent || event instanceof HeartbeatEvent)) {
			return;
		}
		this.cacheManagers.stream(ObjectProvider.UNFILTERED, true)
			.map((manager) -> manager.getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME))
			.filter(Objects::nonNull)
			.forEach(Cache::clear);
	}

}
