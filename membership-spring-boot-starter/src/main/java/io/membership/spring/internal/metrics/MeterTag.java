package io.membership.spring.internal.metrics;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * A tag of a meter with all its possible values. Text from the network, such as the name
 * of a peer, never becomes a value, so that an attacker cannot multiply meters.
 *
 * @param key key of the tag
 * @param values all its values; empty if the application chooses them, or if they appear
 * on first use
 */
public record MeterTag(String key, List<String> values) {

	/**
	 * Copies the values.
	 * @param key key of the tag
	 * @param values all its values
	 */
	public MeterTag {
		values = List.copyOf(values);
	}

	/**
	 * Defines a tag by its values.
	 * @param key key of the tag
	 * @param values all values that it can have
	 * @return the tag
	 */
	public static MeterTag of(String key, String... values) {
		return new MeterTag(key, List.of(values));
	}

	/**
	 * Returns a tag whose values are the constants of an enum.
	 * @param key key of the tag
	 * @param values the enum
	 * @return the tag
	 */
	public static MeterTag of(String key, Class<? extends Enum<?>> values) {
		return new MeterTag(key, Arrays.stream(values.getEnumConstants()).map(MeterTag::valueOf).toList());
	}

	/**
	 * Returns the tag value of an enum constant.
	 * @param constant the constant
	 * @return its name in lower case
	 */
	public static String valueOf(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT);
	}

}
