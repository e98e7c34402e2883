package io.membership.spring.internal.spi;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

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
 * @param tags the keys of the tags, in order, each with its fixed values, if any
 */
public record MeterDefinition(String name, Meter.Type type, @Nullable String unit, String description,
		Map<String, List<String>> tags) {

	/** Defines a gauge. The unit is {@code null} for a plain number. */
	public static MeterDefinition gauge(String name, @Nullable String unit, String description) {
		return new MeterDefinition(name, Meter.Type.GAUGE, unit, description, Map.of());
	}

	/** Defines a counter. The unit is {@code null} for a plain number. */
	public static MeterDefinition counter(String name, @Nullable String unit, String description) {
		return new MeterDefinition(name, Meter.Type.COUNTER, unit, description, Map.of());
	}

	/**
	 * Returns a copy with another tag. Text from the network, such as the name of a peer,
	 * must never become a value, so that an attacker cannot multiply meters.
	 * @param values all its values; none if the application chooses them, or if they
	 * appear on first use
	 */
	public MeterDefinition withTag(String key, String... values) {
		Map<String, List<String>> all = new LinkedHashMap<>(this.tags);
		all.put(key, List.of(values));
		return new MeterDefinition(this.name, this.type, this.unit, this.description, Collections.unmodifiableMap(all));
	}

	/** Returns a copy with a tag whose values are the constants of an enum. */
	public MeterDefinition withTag(String key, Class<? extends Enum<?>> values) {
		return withTag(key,
				Arrays.stream(values.getEnumConstants()).map(MeterDefinition::tagValue).toArray(String[]::new));
	}

	static String tagValue(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Returns each combination of tag values. Tags without fixed values are left out.
	 */
	public List<Tags> tagCombinations() {
		List<Tags> series = List.of(Tags.empty());
		for (Map.Entry<String, List<String>> tag : this.tags.entrySet()) {
			if (!tag.getValue().isEmpty()) {
				series = series.stream()
					.flatMap((others) -> tag.getValue().stream().map((value) -> others.and(tag.getKey(), value)))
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
