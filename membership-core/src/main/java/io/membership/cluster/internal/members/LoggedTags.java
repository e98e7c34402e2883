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

	private static final String HIDDEN = "******";

	private static final Pattern SECRET = Pattern
		.compile(".*(password|passwd|secret|token|credential|vcap_services).*|.*key");

	private static final Pattern USER_INFO = Pattern.compile("(?<=://)[^/@]*:[^/@]*(?=@)");

	private LoggedTags() {
	}

	static String of(Map<String, String> tags) {
		Map<String, String> shown = new TreeMap<>();
		tags.forEach(
				(name, value) -> shown.put(SafeText.of(name), SECRET.matcher(name.toLowerCase(Locale.ROOT)).matches()
						? HIDDEN : SafeText.of(USER_INFO.matcher(value).replaceAll(HIDDEN))));
		return shown.toString();
	}

}
