package io.membership.catalog;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.catalog.CatalogCluster.Node;
import io.membership.discovery.internal.actuate.ServiceMeters;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemoryBudget;
import io.membership.spring.internal.spi.MeterDefinition;
import io.membership.testing.WatchedSeries;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Causes the condition behind each meter in a simulated cluster. */
class ServiceMetersTests {

	private final ExternalCatalog external = new ExternalCatalog();

	private final CatalogCluster cluster = new CatalogCluster(1,
			CatalogConfig.DEFAULT.withBackends(List.of(this.external)));

	private final MeterRegistry registry = new SimpleMeterRegistry();

	@Test
	void eachSeriesFollowsItsCondition() {
		this.cluster.form(2);
		this.cluster.world.advance(Duration.ofSeconds(10));
		Node self = this.cluster.node(0);
		Node peer = this.cluster.node(1);
		WatchedSeries series = watch(self);

		series.assertRise(() -> peer.register("stock", 80), "services.instances:passing");
		series.assertRise(() -> peer.services.local().setHealth("stock", HealthStatus.WARNING),
				"services.instances:warning");
		series.assertRise(() -> peer.services.local().setHealth("stock", HealthStatus.CRITICAL),
				"services.instances:critical");

		series.assertRise(() -> {
			this.external.reachable = false;
			self.register("orders", 80);
			this.cluster.world.advance(Duration.ofMinutes(10));
		}, "services.sync.failures", "services.out.of.sync", "services.full.sync.age");
		assertThat(series.value("services.full.sync.age")).isGreaterThanOrEqualTo(600);
		series.assertFall(() -> this.external.reachable = true, "services.out.of.sync", "services.full.sync.age");

		MemoryBudget.Share memory = InternalCluster.of(self.cluster).memory().share(MemoryBudget.Use.SERVICES);
		memory.adjustUsed(memory.limit() - memory.used());
		series.assertRise(() -> peer.register("billing", 80), "services.omitted");

		series.assertAllMoved();
	}

	private WatchedSeries watch(Node node) {
		new ServiceMeters(node.services.metrics(), Tags.empty()).bindTo(this.registry);
		WatchedSeries series = new WatchedSeries(
				(what, condition) -> this.cluster.world.await(what, condition, Duration.ofMinutes(5)));
		for (MeterDefinition meter : ServiceMeters.DEFINITIONS) {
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

	private static final class ExternalCatalog implements CatalogBackend {

		private boolean reachable = true;

		@Override
		public String name() {
			return "external";
		}

		@Override
		public CompletableFuture<Collection<ServiceEntry>> list() {
			return call().thenApply((done) -> List.of());
		}

		@Override
		public CompletableFuture<Void> register(ServiceEntry entry) {
			return call();
		}

		@Override
		public CompletableFuture<Void> deregister(String id) {
			return call();
		}

		private CompletableFuture<Void> call() {
			return this.reachable ? CompletableFuture.completedFuture(null)
					: CompletableFuture.failedFuture(new IOException("Connection refused"));
		}

	}

}
