package io.membership.spring.internal.spi;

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

	public MeterTag {
		values = List.copyOf(values);
	}

	public static MeterTag of(String key, String... values) {
		return new MeterTag(key, List.of(values));
	}

	/** Returns a tag whose values are the constants of an enum. */
	public static MeterTag of(String key, Class<? extends Enum<?>> values) {
		return new MeterTag(key, Arrays.stream(values.getEnumConstants()).map(MeterTag::valueOf).toList());
	}

	public static String valueOf(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT);
	}

}
