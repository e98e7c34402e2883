package io.membership.spring.internal.actuate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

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

	/** Matches a host with an optional scheme and port, and nothing else. */
	private static final Pattern ADDRESS = Pattern.compile("([\\w+.-]+://)?([\\w.-]+|\\[[\\w:.%]+])(:\\d{1,5})?");

	private final Sanitizer sanitizer;

	public TagSanitizer(List<SanitizingFunction> functions) {
		List<SanitizingFunction> all = new ArrayList<>(functions);
		all.add(SanitizingFunction.sanitizeValue().ifLikelyCredential().ifValueStringMatches("(?s).*://[^/]*@.*"));
		// Spring Boot masks every URL and address, which would hide where members listen.
		SanitizingFunction urls = SanitizingFunction.sanitizeValue().ifLikelySensitive();
		all.add((it) -> ADDRESS.matcher(String.valueOf(it.getValue())).matches() ? it : urls.applyUnlessFiltered(it));
		this.sanitizer = new Sanitizer(all);
	}

	Map<String, String> sanitize(Map<String, String> tags) {
		Map<String, String> sanitized = new TreeMap<>();
		tags.forEach((name, value) -> sanitized.put(name, String
			.valueOf(this.sanitizer.sanitize(new SanitizableData(null, "membership.tags." + name, value), true))));
		return sanitized;
	}

}
