package io.membership.cluster.internal.members;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import io.membership.internal.SafeText;

/**
 * Formats tags for logging. Masks passwords in URLs and the values of keys that Spring
 * Boot's endpoints treat as sensitive. Pure functions.
 */
final class LoggedTags {

	private static final String MASK = "******";

	private static final Pattern SENSITIVE_KEY_PATTERN = Pattern
		.compile(".*(password|passwd|secret|token|credential|vcap_services).*|.*key");

	private static final Pattern URL_CREDENTIALS_PATTERN = Pattern.compile("(?<=://)[^/@]*:[^/@]*(?=@)");

	private LoggedTags() {
	}

	static String format(Map<String, String> tags) {
		Map<String, String> shown = new TreeMap<>();
		tags.forEach((name, value) -> shown.put(SafeText.of(name),
				SENSITIVE_KEY_PATTERN.matcher(name.toLowerCase(Locale.ROOT)).matches() ? MASK
						: SafeText.of(URL_CREDENTIALS_PATTERN.matcher(value).replaceAll(MASK))));
		return shown.toString();
	}

}
