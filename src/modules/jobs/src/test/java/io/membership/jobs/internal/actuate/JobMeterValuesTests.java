package io.membership.jobs.internal.actuate;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

import io.membership.jobs.Quorum;
import io.membership.jobs.internal.guard.GuardPostProcessor;
import io.membership.jobs.internal.guard.GuardedJob;
import io.membership.jobs.internal.guard.GuardedJob.Outcome;
import io.membership.testing.WatchedSeries;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/** Gives each source of a meter a different value, and compares all series. */
class JobMeterValuesTests {

	private final Quorum quorum = mock();

	private final GuardedJob job = mock();

	private final MeterRegistry registry = new SimpleMeterRegistry();

	@Test
	void eachSeriesShowsItsOwnSource() {
		given(this.quorum.isPresent()).willReturn(true);
		given(this.job.name()).willReturn("billing");
		Map.of(Outcome.STARTED, 2L, Outcome.LATE, 3L, Outcome.SKIPPED, 5L, Outcome.INTERRUPTED, 7L)
			.forEach((outcome, count) -> given(this.job.runCount(outcome)).willReturn(count));
		GuardPostProcessor guard = mock();
		willAnswer((call) -> {
			call.<Consumer<GuardedJob>>getArgument(0).accept(this.job);
			return null;
		}).given(guard).addJobObserver(any());
		new JobMeters(this.quorum, guard, Tags.empty()).bindTo(this.registry);
		assertThat(series()).containsOnly(entry("quorum", 1.0), entry("job.owner:billing", 0.0),
				entry("job.runs:billing:started", 2.0), entry("job.runs:billing:late", 3.0),
				entry("job.runs:billing:skipped", 5.0), entry("job.runs:billing:interrupted", 7.0));
		given(this.quorum.isPresent()).willReturn(false);
		given(this.job.isOwnedLocally()).willReturn(true);
		assertThat(series()).contains(entry("quorum", 0.0), entry("job.owner:billing", 1.0));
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
