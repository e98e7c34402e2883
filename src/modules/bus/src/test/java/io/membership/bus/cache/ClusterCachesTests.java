package io.membership.bus.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.RemoteEventsLostEvent;
import org.junit.jupiter.api.Test;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.CompositeCacheManager;

import static org.assertj.core.api.Assertions.assertThat;

class ClusterCachesTests {

	private final List<Object> sent = new ArrayList<>();

	private final ClusterCaches caches = new ClusterCaches(Set.of("prices"), this.sent::add);

	private final CacheManagerPostProcessor processor = new CacheManagerPostProcessor(() -> this.caches);

	private final CacheManager manager = bean(new ConcurrentMapCacheManager("prices", "own"));

	@Test
	void managersThatAreBuiltOnOthersDoNotSendAReceivedEvictionAgain() {
		bean(new CompositeCacheManager(this.manager));
		bean(new CompositeCacheManager(this.manager));
		cache(this.manager).put("tea", 3);
		this.caches.onApplicationEvent(new ReceivedRemoteEvent<>(this, "one", CacheEviction.of("prices", "tea")));
		assertThat(cache(this.manager).get("tea")).isNull();
		this.caches.onApplicationEvent(new ReceivedRemoteEvent<>(this, "one", CacheEviction.ofAll("prices")));
		assertThat(this.sent).isEmpty();
	}

	@Test
	void anEvictionThroughSeveralManagersIsSentOnce() {
		CacheManager composite = bean(new CompositeCacheManager(this.manager));
		cache(bean(new CompositeCacheManager(composite))).evict("tea");
		cache(composite).clear();
		this.caches.evict("prices", "milk");
		assertThat(this.sent).containsExactly(CacheEviction.of("prices", "tea"), CacheEviction.ofAll("prices"),
				CacheEviction.of("prices", "milk"));
	}

	@Test
	void allEntriesAreEvictedWhenEventsWereLost() {
		cache(this.manager).put("tea", 3);
		this.manager.getCache("own").put("tea", 3);
		this.caches.onApplicationEvent(new RemoteEventsLostEvent(this, "one", 1));
		assertThat(cache(this.manager).get("tea")).isNull();
		assertThat(this.manager.getCache("own").get("tea")).isNotNull();
		assertThat(this.sent).isEmpty();
	}

	private CacheManager bean(CacheManager bean) {
		return (CacheManager) this.processor.postProcessAfterInitialization(bean, "manager");
	}

	private static Cache cache(CacheManager manager) {
		return manager.getCache("prices");
	}

}
