package io.membership.spring.metrics;

import java.util.List;

import io.micrometer.core.instrument.Meter;
import org.jspecify.annotations.Nullable;

/** A {@link MeterDefinition} for a meter that is not declared by an enum constant. */
record SimpleMeterDefinition(String meterName, Meter.Type type, @Nullable String unit, String description,
		List<MeterTag> tags) implements MeterDefinition {

}
