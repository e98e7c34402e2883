package io.membership.spring.metrics;

import java.time.Duration;
import java.util.function.ToDoubleFunction;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;

/**
 * Registers meters with the name, unit and description of their {@link MeterDefinition}.
 *
 * @param registry where to register them
 * @param commonTags tags of every meter
 */
public record MeterRegistrar(MeterRegistry registry, Tags commonTags) {

	/**
	 * Registers a gauge.
	 * @param <T> the type of the source
	 * @param meter the definition
	 * @param tags the tag values
	 * @param source the object to measure
	 * @param value reads the current value
	 */
	public <T> void gauge(MeterDefinition meter, Tags tags, T source, ToDoubleFunction<T> value) {
		Gauge.builder(meter.meterName(), source, value)
			.description(meter.description())
			.baseUnit(meter.unit())
			.tags(this.commonTags.and(tags))
			.register(this.registry);
	}

	/**
	 * Registers a counter.
	 * @param <T> the type of the source
	 * @param meter the definition
	 * @param tags the tag values
	 * @param source the object to measure
	 * @param value reads the current value
	 */
	public <T> void counter(MeterDefinition meter, Tags tags, T source, ToDoubleFunction<T> value) {
		FunctionCounter.builder(meter.meterName(), source, value)
			.description(meter.description())
			.baseUnit(meter.unit())
			.tags(this.commonTags.and(tags))
			.register(this.registry);
	}

	/**
	 * Registers a timer. Each bucket is a separate time series, so only timers that need
	 * quantiles have any.
	 */
	public Timer timer(MeterDefinition meter, Tags tags, Duration... buckets) {
		return Timer.builder(meter.meterName())
			.description(meter.description())
			.tags(this.commonTags.and(tags))
			.serviceLevelObjectives((buckets.length > 0) ? buckets : null)
			.register(this.registry);
	}

}
