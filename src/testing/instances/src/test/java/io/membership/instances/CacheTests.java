package io.membership.instances;

import java.net.URI;

import javax.cache.Caching;

import io.membership.test.MembershipTest;
import io.membership.test.TestCluster;
import io.membership.test.TestMember;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** JCache keeps its managers in a static registry, but each instance needs its own. */
@Tag("ci")
class CacheTests {

	@DirtiesContext
	@Import(Caches.class)
	@ImportAutoConfiguration(CacheAutoConfiguration.class)
	abstract static class SeparateCaches {

		@Test
		void anInstanceNeitherSeesNorClosesTheCacheOfTheApplication(@Autowired CacheManager caches,
				@Autowired TestCluster cluster) {
			caches.getCache("prices").put("tea", 499L);
			TestMember instance = cluster.member("instance-1");
			Cache cache = instance.getBean(CacheManager.class).getCache("prices");
			assertThat(cache.get("tea")).isNull();
			cache.put("coffee", 799L);
			instance.crash();
			instance.restart();
			assertThat(instance.getBean(CacheManager.class).getCache("prices").get("coffee")).isNull();
			assertThat(caches.getCache("prices").get("tea", Long.class)).isEqualTo(499L);
		}

	}

	@Nested
	@MembershipTest(instances = 1, properties = "spring.cache.jcache.config=classpath:ehcache.xml")
	class WithAConfigurationFile extends SeparateCaches {

	}

	@Nested
	@MembershipTest(instances = 1,
			properties = { "spring.cache.cache-names=prices", "spring.main.lazy-initialization=true" })
	class WithCacheNamesAndLazyBeans extends SeparateCaches {

	}

	@Nested
	@DirtiesContext
	@MembershipTest(instances = 1, properties = "membership.remote-events.caches=prices")
	@Import({ Caches.class, CustomManager.class })
	class WithACustomManagerAndEvictions {

		@Test
		void anEvictionReachesTheInstance(@Autowired CacheManager caches, @Autowired TestCluster cluster) {
			Cache cache = cluster.member("instance-1").getBean(CacheManager.class).getCache("prices");
			assertThat(cache.getNativeCache()).isNotSameAs(caches.getCache("prices").getNativeCache());
			cache.putIfAbsent("milk", 99L);
			caches.getCache("prices").evict("milk");
			eventually(() -> assertThat(cache.get("milk")).isNull());
		}

	}

	@Nested
	@DirtiesContext
	@MembershipTest(instances = 1,
			properties = { "spring.jpa.properties.hibernate.cache.region.factory_class=jcache",
					"spring.jpa.properties.hibernate.javax.cache.missing_cache_strategy=create" })
	@ImportAutoConfiguration({ HibernateJpaAutoConfiguration.class, DataJpaRepositoriesAutoConfiguration.class })
	class WithHibernatesSecondLevelCache {

		@Test
		void eachInstanceHasASeparateOne(@Autowired Items items, @Autowired EntityManagerFactory factory,
				@Autowired TestCluster cluster) {
			items.save(new Item("tea"));
			TestMember instance = cluster.member("instance-1");
			assertThat(instance.getBean(EntityManagerFactory.class).getCache().contains(Item.class, "tea")).isFalse();
			instance.stop();
			assertThat(factory.getCache().contains(Item.class, "tea")).isTrue();
		}

	}

	@Nested
	@DirtiesContext
	@MembershipTest(instances = 1, properties = "spring.main.lazy-initialization=true")
	@Import(Prices.class)
	class WithALazyBeanThatUsesJCacheItself {

		@Test
		void eachInstanceHasASeparateManager(@Autowired Prices prices, @Autowired TestCluster cluster) {
			assertThat(cluster.member("instance-1").getBean(Prices.class).manager).isNotSameAs(prices.manager);
		}

	}

	static class Prices {

		private final javax.cache.CacheManager manager = Caching.getCachingProvider().getCacheManager();

	}

	@EnableCaching
	static class Caches {

	}

	static class CustomManager {

		@Bean
		JCacheCacheManager cacheManager() {
			javax.cache.CacheManager manager = Caching.getCachingProvider()
				.getCacheManager(URI.create(getClass().getResource("/ehcache.xml").toString()), null);
			return new JCacheCacheManager(manager);
		}

	}

}
