package io.membership.spring.metrics;

import java.util.List;

import io.micrometer.core.instrument.Meter;
import org.jspecify.annotations.Nullable;

/**
 * Describes a meter. A {@link MeterRegistrar} registers meters from their definitions,
 * and the documentation and the dashboard are checked against them. The starter's meters
 * are listed in {@link ClusterMeter}; an optional module declares its meters with
 * {@link #of}.
 */
public interface MeterDefinition {

	/**
	 * Returns the name of the meter in Micrometer's dotted form.
	 * @return the name
	 */
	String meterName();

	/**
	 * Returns the type of the meter.
	 * @return gauge, counter or timer
	 */
	Meter.Type type();

	/**
	 * Returns the base unit.
	 * @return the unit, or {@code null} for a plain number
	 */
	@Nullable String unit();

	/**
	 * Returns the description of the meter.
	 * @return a sentence
	 */
	String description();

	/**
	 * Returns the tags, each with all its values.
	 * @return the tags, possibly empty
	 */
	List<MeterTag> tags();

	/**
	 * Returns whether the meter exists only with Serf's protocol.
	 * @return {@code false} if it also exists with memberlist's protocol
	 */
	default boolean isSerfOnly() {
		return false;
	}

	/**
	 * Returns the name of the time series in Prometheus, following Micrometer's naming
	 * convention.
	 * @return the name of the sample; for a timer, {@code _bucket}, {@code _count},
	 * {@code _sum} and {@code _max} are appended
	 */
	default String prometheusName() {
		String name = meterName().replace('.', '_');
		String suffix = (unit() == null || name.endsWith("_" + unit())) ? "" : "_" + unit();
		return name + suffix + ((type() == Meter.Type.COUNTER) ? "_total" : "");
	}

	/**
	 * Defines a meter that exists with both protocols.
	 * @param name the name in Micrometer's dotted form
	 * @param type gauge, counter or timer
	 * @param unit the base unit, or {@code null} for a plain number
	 * @param description a sentence
	 * @param tags the tags, each with all its values
	 * @return the definition
	 */
	static MeterDefinition of(String name, Meter.Type type, @Nullable String unit, String description,
			MeterTag... tags) {
		return new SimpleMeterDefinition(name, type, unit, description, List.of(tags));
	}

}
