package io.membership.spring.internal.metrics;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.membership.gossip.GossipObserver;
import io.membership.spring.internal.spi.MeterDefinition;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * Records the round-trip time of probes. The timer has a few histogram buckets, so that
 * percentiles can be computed across members.
 */
public final class RoundTripTimer implements GossipObserver, MeterBinder, AopInfrastructureBean {

	static final MeterDefinition ROUND_TRIP = new MeterDefinition("membership.probe.round.trip", Meter.Type.TIMER,
			"seconds", "Round-trip time of direct probes that were answered.", Map.of());

	private static final Duration[] BUCKETS = Stream.of(1, 5, 25, 100, 250, 500)
		.map(Duration::ofMillis)
		.toArray(Duration[]::new);

	private final Tags commonTags;

	private final List<Timer> timers = new CopyOnWriteArrayList<>();

	public RoundTripTimer(Tags commonTags) {
		this.commonTags = commonTags;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		this.timers.add(Timer.builder(ROUND_TRIP.name())
			.description(ROUND_TRIP.description())
			.tags(this.commonTags)
			.serviceLevelObjectives(BUCKETS)
			// Limit the buckets in case the application enables histograms for all
			// timers.
			.maximumExpectedValue(BUCKETS[BUCKETS.length - 1])
			.register(registry));
	}

	@Override
	public void probeRoundTrip(Duration duration) {
		this.timers.forEach((timer) -> timer.record(duration));
	}

}
