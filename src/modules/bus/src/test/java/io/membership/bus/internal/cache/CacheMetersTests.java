package io.membership.bus.internal.cache;

import java.time.Duration;

import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.spring.internal.spi.MeterDefinition;
import io.membership.testing.WatchedSeries;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Causes the condition behind each meter in a simulated cluster. */
class CacheMetersTests {

	private final Shops shops = new Shops(3, 1);

	private final SimulatedCluster world = this.shops.world;

	private final MeterRegistry registry = new SimpleMeterRegistry();

	@AfterEach
	void close() {
		this.shops.close();
	}

	@Test
	void eachSeriesFollowsItsCondition() {
		Shops.Shop self = this.shops.start(this.world.member(1));
		Shops.Shop peer = this.shops.start(this.world.member(2));
		this.shops.settle();
		WatchedSeries series = watch(self);

		series.assertRise(() -> self.cache().evict(new StringBuilder()), "cache.clears:unsupported_key");
		series.assertRise(() -> this.shops.start(this.world.member(3)), "cache.clears:membership_change");
		series.assertRise(() -> self.member().pause(Duration.ofSeconds(4)), "cache.clears:disconnected");
		this.world.awaitAgreement(Duration.ofMinutes(1));
		series.assertRise(() -> {
			this.world.partition(self.member());
			peer.raise(0);
			this.world.advance(Duration.ofMinutes(10));
			this.world.heal();
			this.world.awaitAgreement(Duration.ofMinutes(5));
			peer.raise(1);
		}, "cache.clears:missed_evictions");

		series.assertAllMoved();
	}

	private WatchedSeries watch(Shops.Shop shop) {
		new CacheMeters(shop.caches(), Tags.empty()).bindTo(this.registry);
		WatchedSeries series = new WatchedSeries(
				(what, condition) -> this.world.await(what, condition, Duration.ofMinutes(5)));
		for (MeterDefinition meter : CacheMeters.DEFINITIONS) {
			for (Tags tags : meter.tagCombinations()) {
				series.add(meter.name(), tags.stream().map(Tag::getValue),
						() -> this.registry.get(meter.name())
							.tags(tags)
							.meter()
							.measure()
							.iterator()
							.next()
							.getValue());
			}
		}
		return series;
	}

}
