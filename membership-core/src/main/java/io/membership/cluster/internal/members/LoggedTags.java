package io.membership.cluster.internal.members;

import java.util.Map;
import java.util.TreeMap;

import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.Secrets;

/** Formats tags for logging: sorted, masked and escaped. */
final class LoggedTags {

	private LoggedTags() {
	}

	static String format(Map<String, String> tags) {
		Map<String, String> shown = new TreeMap<>();
		tags.forEach((name, value) -> shown.put(SafeText.of(name), SafeText.of(Secrets.mask(name, value))));
		return shown.toString();
	}

}
