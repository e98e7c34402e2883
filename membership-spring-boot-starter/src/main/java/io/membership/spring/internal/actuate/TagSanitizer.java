package io.membership.spring.internal.actuate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

import io.membership.internal.spi.Secrets;

import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

/**
 * Hides the values of tags that look like secrets, and those that a
 * {@link SanitizingFunction} of the application hides under the name {@code
 * membership.tags.<tag>}. Every member of the cluster can read a tag, but a user of the
 * endpoint need not be in the cluster.
 */
public final class TagSanitizer {

	private final Sanitizer sanitizer;

	public TagSanitizer(List<SanitizingFunction> functions) {
		this.sanitizer = new Sanitizer(functions);
	}

	Map<String, String> sanitize(Map<String, String> tags) {
		return forOneReply().apply(tags);
	}

	/**
	 * Returns a sanitizer that checks each distinct tag once, because most members have
	 * the same tags. It is not thread-safe.
	 */
	UnaryOperator<Map<String, String>> forOneReply() {
		Map<Map.Entry<String, String>, String> checked = new HashMap<>();
		return (tags) -> {
			Map<String, String> sanitized = new TreeMap<>();
			tags.forEach((name, value) -> sanitized.put(name,
					checked.computeIfAbsent(Map.entry(name, value), (tag) -> sanitize(tag.getKey(), tag.getValue()))));
			return sanitized;
		};
	}

	private String sanitize(String name, String value) {
		return Secrets.mask(name, String
			.valueOf(this.sanitizer.sanitize(new SanitizableData(null, "membership.tags." + name, value), true)));
	}

}
