package io.membership.spring.internal.spi;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.convert.DurationStyle;
import org.springframework.util.StringUtils;

/**
 * Parses a duration in a request. Spring would take a bare number for milliseconds, but
 * people usually mean seconds.
 */
public final class DurationField {

	private DurationField() {
	}

	/**
	 * Returns the duration, or {@code null} if the field is absent or blank.
	 * @throws IllegalArgumentException if it is not a duration
	 * @throws BadRequestException if it has no unit
	 */
	public static @Nullable Duration parse(String field, @Nullable String value) {
		if (!StringUtils.hasText(value)) {
			return null;
		}
		String text = value.strip();
		if (text.matches("[+-]?\\d+")) {
			throw new BadRequestException("The " + field + " '" + text + "' has no unit. Add one, such as '" + text
					+ "s' or '" + text + "ms'.", List.of());
		}
		return DurationStyle.detectAndParse(text);
	}

}
