package io.membership.catalog.internal;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import io.membership.catalog.internal.CatalogMetrics.SyncKind;
import io.membership.catalog.internal.CatalogMetrics.SyncOutcome;
import io.membership.discovery.internal.actuate.ServiceMeters;
import io.membership.testing.WatchedSeries;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

/** Gives each source of a meter a different value, and compares all series. */
class ServiceMeterValuesTests {

	private final CatalogMetrics metrics = new CatalogMetrics();

	private final MeterRegistry registry = new SimpleMeterRegistry();

	@Test
	void eachSeriesShowsItsOwnSources() {
		new ServiceMeters(this.metrics, Tags.empty()).bindTo(this.registry);
		this.metrics.setBackendCount(2);
		this.metrics.bindGauges(Duration.ofSeconds(100)::toNanos, () -> 21, (status) -> switch (status) {
			case PASSING -> 22;
			case WARNING -> 23;
			case CRITICAL -> 24;
		}, () -> 25);
		recordSyncs(1, "a", SyncKind.FULL, SyncOutcome.SUCCESS, Duration.ofMillis(69_500));
		assertThat(series()).as("before each catalog has been synced")
			.containsEntry("services.full.sync.age", Double.NaN);
		recordSyncs(1, "b", SyncKind.FULL, SyncOutcome.SUCCESS, Duration.ofSeconds(80));
		recordSyncs(4, "a", SyncKind.PARTIAL, SyncOutcome.SUCCESS, Duration.ofSeconds(90));
		recordSyncs(8, "a", SyncKind.FULL, SyncOutcome.FAILURE, Duration.ofSeconds(90));
		recordSyncs(32, "b", SyncKind.PARTIAL, SyncOutcome.FAILURE, Duration.ofSeconds(90));
		assertThat(series()).containsOnly(entry("services.out.of.sync", 21.0),
				entry("services.instances:passing", 22.0), entry("services.instances:warning", 23.0),
				entry("services.instances:critical", 24.0), entry("services.omitted", 25.0),
				entry("services.full.sync.age", 30.5), entry("services.sync.failures", 8.0 + 32));
	}

	private void recordSyncs(int count, String backend, SyncKind kind, SyncOutcome outcome, Duration time) {
		for (int i = 0; i < count; i++) {
			this.metrics.recordSync(backend, kind, outcome, time.toNanos());
		}
	}

	private Map<String, Double> series() {
		Map<String, Double> values = new HashMap<>();
		for (Meter meter : this.registry.getMeters()) {
			values.put(WatchedSeries.id(meter.getId().getName(), meter.getId().getTags().stream().map(Tag::getValue)),
					meter.measure().iterator().next().getValue());
		}
		return values;
	}

}
