package io.membership.spring.internal.spi;

import java.util.List;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import org.jspecify.annotations.Nullable;

/**
 * Describes a meter. A {@link MeterRegistrar} registers meters from their definitions,
 * the reference documentation is generated from them, and the dashboards and alerts are
 * checked against them.
 *
 * @param name the name in Micrometer's dotted form
 * @param type gauge, counter or timer
 * @param unit the base unit, or {@code null} for a plain number
 * @param description what the meter measures
 * @param tags the tags, each with its fixed values, if any
 */
public record MeterDefinition(String name, Meter.Type type, @Nullable String unit, String description,
		List<MeterTag> tags) {

	/** Defines a gauge. The unit is {@code null} for a plain number. */
	public static MeterDefinition gauge(String name, @Nullable String unit, String description, MeterTag... tags) {
		return new MeterDefinition(name, Meter.Type.GAUGE, unit, description, List.of(tags));
	}

	/** Defines a counter. The unit is {@code null} for a plain number. */
	public static MeterDefinition counter(String name, @Nullable String unit, String description, MeterTag... tags) {
		return new MeterDefinition(name, Meter.Type.COUNTER, unit, description, List.of(tags));
	}

	/**
	 * Returns each combination of tag values. Tags without fixed values are left out.
	 */
	public List<Tags> tagCombinations() {
		List<Tags> series = List.of(Tags.empty());
		for (MeterTag tag : this.tags) {
			if (!tag.values().isEmpty()) {
				series = series.stream()
					.flatMap((others) -> tag.values().stream().map((value) -> others.and(tag.key(), value)))
					.toList();
			}
		}
		return series;
	}

	/**
	 * Returns the name in Prometheus, to which a timer appends {@code _bucket},
	 * {@code _count}, {@code _sum} and {@code _max}.
	 */
	public String prometheusName() {
		String base = this.name.replace('.', '_');
		String suffix = (this.unit == null || base.endsWith("_" + this.unit)) ? "" : "_" + this.unit;
		return base + suffix + ((this.type == Meter.Type.COUNTER) ? "_total" : "");
	}

}
