package io.membership.bus.internal.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.membership.bus.ReceivedRemoteEvent;
import io.membership.bus.RemoteEventsLostEvent;
import io.membership.bus.internal.AfterCommit;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.event.SimpleApplicationEventMulticaster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class DefaultClusterCachesTests {

	private final List<Object> sent = new ArrayList<>();

	private final DefaultClusterCaches caches = new DefaultClusterCaches("shop", Set.of("prices"), this.sent::add,
			AfterCommit::updateCacheAtTheEnd, new CacheClock());

	private final CacheManagerPostProcessor processor = new CacheManagerPostProcessor(() -> this.caches);

	private final CacheManager manager = bean(new ConcurrentMapCacheManager("prices", "own"));

	@Test
	void managersThatAreBuiltOnOthersDoNotSendAReceivedEvictionAgain() {
		bean(new CompositeCacheManager(this.manager));
		bean(new TransactionAwareCacheManagerProxy(this.manager));
		cache(this.manager).putIfAbsent("tea", 3);
		this.caches.onApplicationEvent(new ReceivedRemoteEvent<>(this, "one", eviction("tea")));
		assertThat(cache(this.manager).get("tea")).isNull();
		this.caches
			.onApplicationEvent(new ReceivedRemoteEvent<>(this, "one", new CacheEviction("shop", "prices", null)));
		assertThat(this.sent).isEmpty();
	}

	@Test
	void anEvictionThroughSeveralManagersIsSentOnce() {
		CacheManager composite = bean(new CompositeCacheManager(this.manager));
		cache(bean(new CompositeCacheManager(composite))).evict("tea");
		cache(composite).clear();
		this.caches.evict("prices", "milk");
		assertThat(this.sent).containsExactly(eviction("tea"), new CacheEviction("shop", "prices", null),
				eviction("milk"));
	}

	@Test
	void anEvictionAppliesToTheSameNameInAllLocalManagers() {
		Cache other = cache(bean(new ConcurrentMapCacheManager()));
		other.putIfAbsent("tea", 3);
		other.putIfAbsent("milk", 2);
		cache(this.manager).evict("tea");
		assertThat(other.getNativeCache()).isEqualTo(Map.of("milk", 2));
		cache(this.manager).clear();
		assertThat(other.get("milk")).isNull();
		assertThat(this.sent).hasSize(2);
	}

	@Test
	void aListedCacheIsNotCreatedInAnUnrelatedManager() {
		CacheManager unrelated = bean(new ConcurrentMapCacheManager());
		this.caches.onMemberStarted("one", (name) -> false);
		this.caches.evict("prices", "tea");
		assertThat(unrelated.getCacheNames()).isEmpty();
	}

	@Test
	void aManagerThatDoesNotReportItsCacheNamesReceivesEvictions() {
		Cache cache = cache(bean(new ConcurrentMapCacheManager() {

			@Override
			public List<String> getCacheNames() {
				return List.of();
			}

		}));
		cache.put("tea", 3);
		this.caches.onApplicationEvent(new ReceivedRemoteEvent<>(this, "one", eviction("tea")));
		assertThat(cache.get("tea")).isNull();
	}

	@Test
	void resettingAManagerClearsItsListedCachesOnAllMembers() {
		bean(new ConcurrentMapCacheManager("own")).resetCaches();
		assertThat(this.sent).isEmpty();
		this.manager.resetCaches();
		assertThat(this.sent).containsExactly(new CacheEviction("shop", "prices", null));
	}

	@Test
	void aFailingListenerOfTheApplicationDoesNotKeepACacheStale() {
		SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
		multicaster.addApplicationListener((event) -> {
			throw new IllegalStateException("Expected by the test");
		});
		multicaster.addApplicationListener(this.caches);
		cache(this.manager).putIfAbsent("tea", 3);
		assertThatIllegalStateException()
			.isThrownBy(() -> multicaster.multicastEvent(new RemoteEventsLostEvent(this, "one", 1)));
		assertThat(cache(this.manager).get("tea")).isNull();
	}

	@Test
	void anEvictionDoesNotWaitForTheExecutorOfAnAsynchronousMulticaster() {
		SimpleApplicationEventMulticaster multicaster = new SimpleApplicationEventMulticaster();
		multicaster.setTaskExecutor((task) -> {
		});
		multicaster.addApplicationListener(this.caches);
		cache(this.manager).putIfAbsent("tea", 3);
		multicaster.multicastEvent(new ReceivedRemoteEvent<>(this, "one", eviction("tea")));
		assertThat(cache(this.manager).get("tea")).isNull();
	}

	@Test
	@Verifies({ "delivery-remote-event", "caches-missed-evictions" })
	void allEntriesAreEvictedWhenEventsWereLost() {
		cache(this.manager).putIfAbsent("tea", 3);
		this.manager.getCache("own").put("tea", 3);
		this.caches.onApplicationEvent(new RemoteEventsLostEvent(this, "one", 1));
		assertThat(cache(this.manager).get("tea")).isNull();
		assertThat(this.manager.getCache("own").get("tea")).isNotNull();
		assertThat(this.sent).isEmpty();
	}

	@Test
	void aKeyThatCannotBeDecodedClearsTheCache() {
		cache(this.manager).putIfAbsent("tea", 3);
		this.caches.onApplicationEvent(
				new ReceivedRemoteEvent<>(this, "one", new CacheEviction("shop", "prices", List.of("Unknown", "0"))));
		assertThat(cache(this.manager).get("tea")).isNull();
		assertThat(this.caches.clearCount(ClearReason.UNSUPPORTED_KEY)).isEqualTo(1);
	}

	@Test
	void aCacheThatTheApplicationKeepsDropsOnlyTheLoadThatWasOvertaken() {
		Cache cache = cache(this.manager);
		assertThat(cache.get("tea")).isNull();
		this.caches.evict("prices", "tea");
		cache.put("tea", 3);
		assertThat(cache.get("tea")).isNull();
		cache.put("tea", 4);
		assertThat(cache.get("tea", Integer.class)).isEqualTo(4);
	}

	@Test
	@Verifies("caches-updates")
	void aPutByTheApplicationIsAnUpdateEvenAfterAMiss() {
		Cache cache = cache(this.manager);
		assertThat(cache.get("tea")).isNull();
		cache.put("tea", 3);
		cache.putIfAbsent("milk", 2);
		cache.get("rice", () -> 1);
		assertThat(this.sent).containsExactly(eviction("tea"));
		assertThat(cache.get("tea", Integer.class)).isEqualTo(3);
	}

	@Test
	void aPutLongAfterAMissRemovesTheValueOfAnotherThread() {
		Cache cache = cache(this.manager);
		assertThat(cache.get("tea")).isNull();
		CompletableFuture.runAsync(() -> cache.put("tea", 100)).join();
		cache.put("tea", 200);
		assertThat(cache.get("tea")).isNull();
		assertThat(this.sent).containsExactly(eviction("tea"), eviction("tea"));
	}

	@Test
	void aCacheThatWasObtainedBeforeTheMemberStartedStoresItsFirstValue() {
		Cache cache = cache(this.manager);
		this.caches.onMemberStarted("one", (name) -> false);
		cache.put("tea", 3);
		assertThat(cache.get("tea", Integer.class)).isEqualTo(3);
	}

	@Test
	void aCacheThatTheApplicationKeepsStoresAValueAfterAnEviction() {
		Cache cache = cache(this.manager);
		cache.clear();
		cache.put("tea", 3);
		assertThat(cache.get("tea", Integer.class)).isEqualTo(3);
	}

	private static CacheEviction eviction(String key) {
		return new CacheEviction("shop", "prices", List.of("String", key));
	}

	private CacheManager bean(CacheManager bean) {
		return (CacheManager) this.processor.postProcessAfterInitialization(bean, "manager");
	}

	private static Cache cache(CacheManager manager) {
		return manager.getCache("prices");
	}

}
