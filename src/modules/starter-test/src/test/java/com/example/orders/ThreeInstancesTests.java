package com.example.orders;

import java.util.List;

import io.membership.test.MembershipTest;
import io.membership.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@MembershipTest(instances = 2,
		properties = { "spring.application.name=shop", "membership.remote-events.caches=prices" })
@Tag("ci")
class ThreeInstancesTests {

	@Autowired
	private TestCluster cluster;

	@Test
	void oneInstanceWritesTheReport(@Autowired Reports reports) {
		List<Reports> all = List.of(reports, this.cluster.member("instance-1").getBean(Reports.class),
				this.cluster.member("instance-2").getBean(Reports.class));
		all.forEach(Reports::write);
		assertThat(all).extracting(Reports::written).containsExactlyInAnyOrder(1, 0, 0);
	}

	@Test
	void anUpdateEvictsOnAnotherInstance(@Autowired PriceService prices) {
		Cache cache = this.cluster.member("instance-1").getBean(CacheManager.class).getCache("prices");
		cache.putIfAbsent("tea", 499L);
		prices.update("tea", 549);
		await().until(() -> cache.get("tea") == null);
	}

}
