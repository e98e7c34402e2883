package io.membership.spring.internal.actuate;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/** Parses the tags in a request parameter, each as {@code name=value}. */
final class TagFilter {

	private static final List<String> EXPECTED_FORMAT = List.of("name=value");

	private TagFilter() {
	}

	/**
	 * Parses the parameter.
	 * @param tags each as {@code name=value}; {@code null} for none
	 * @return the values by name
	 * @throws BadRequestException if one has no name or no equals sign, or a name occurs
	 * twice
	 */
	static Map<String, String> parse(@Nullable List<String> tags) {
		Map<String, String> wanted = new LinkedHashMap<>();
		for (String tag : (tags != null) ? tags : List.<String>of()) {
			if (!StringUtils.hasText(tag)) {
				continue;
			}
			int equals = tag.indexOf('=');
			String name = tag.substring(0, Math.max(0, equals)).strip();
			if (name.isEmpty()) {
				throw new BadRequestException("'" + tag + "' is not a tag. Write it as name=value.", EXPECTED_FORMAT);
			}
			if (wanted.put(name, tag.substring(equals + 1).strip()) != null) {
				throw new BadRequestException("The tag '" + name + "' is given twice.", EXPECTED_FORMAT);
			}
		}
		return wanted;
	}

}
