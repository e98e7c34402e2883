package io.membership.spring.internal.spi;

import java.util.function.ToDoubleFunction;

import io.membership.spring.internal.metrics.ClusterNameTag;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;

/**
 * Registers meters with the name, unit and description of their {@link MeterDefinition}.
 * <p>
 * A meter refers to its source weakly, and its function must not capture it. Spring Boot
 * leaves a closed registry in Micrometer's global one, which would retain the
 * application.
 *
 * @param registry where to register them
 * @param commonTags tags of every meter
 */
public record MeterRegistrar(MeterRegistry registry, Tags commonTags) {

	/** Returns the tags that all meters of a member have. */
	public static Tags tagsOf(ClusterRuntime runtime) {
		return ClusterNameTag.of(runtime.properties());
	}

	/** Returns a tag whose value is a constant of an enum. */
	public static Tags tag(String key, Enum<?> value) {
		return Tags.of(key, MeterDefinition.tagValue(value));
	}

	public <T> void gauge(MeterDefinition meter, Tags tags, T source, ToDoubleFunction<T> value) {
		Gauge.builder(meter.name(), source, value)
			.description(meter.description())
			.baseUnit(meter.unit())
			.tags(this.commonTags.and(tags))
			.register(this.registry);
	}

	public <T> void counter(MeterDefinition meter, Tags tags, T source, ToDoubleFunction<T> value) {
		FunctionCounter.builder(meter.name(), source, value)
			.description(meter.description())
			.baseUnit(meter.unit())
			.tags(this.commonTags.and(tags))
			.register(this.registry);
	}

}
