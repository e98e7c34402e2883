package io.membership.internal.spi;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Masks tags and service metadata that look like secrets. Logs, endpoints and
 * {@code toString} methods all use this rule. Values are untrusted and are checked on the
 * event loop, so each pattern must take linear time.
 */
public final class Secrets {

	private static final String MASK = "******";

	private static final String WORDS = "password|passwd|passphrase|pwd|secret|token|credential|authorization";

	private static final Pattern SECRET_NAME = Pattern
		.compile("(?i)" + WORDS + "|vcap_services|keys?$|(^|[^a-z])pass$");

	/**
	 * Matches a parameter or a field that is named like a secret, a bearer token, user
	 * information in a URL, and a password before a host, as in connection strings.
	 */
	private static final Pattern SECRET_VALUE = Pattern.compile("(?i)(" + WORDS
			+ "|key|\\bsig|signature)s?( ?=|\" ?:|: )|\\bbearer |://[^/]*@|:(?!//)[^:@\\s]*@(?!sha256:)");

	private static final Pattern ADDRESS_NAME = Pattern.compile("(?i)(ur[il]s?|address(es)?)$");

	/**
	 * Matches a host with an optional scheme and port. Any other part can be a secret.
	 */
	private static final Pattern ADDRESS = Pattern.compile("([\\w+.-]+://)?([\\w.-]+|\\[[\\w:.%]+])(:\\d{1,5})?");

	private Secrets() {
	}

	public static boolean isSecret(String name, String value) {
		return SECRET_NAME.matcher(name).find() || SECRET_VALUE.matcher(value).find()
				|| (ADDRESS_NAME.matcher(name).find() && !ADDRESS.matcher(value).matches());
	}

	public static String mask(String name, String value) {
		return isSecret(name, value) ? MASK : value;
	}

	/** Returns a masked copy, sorted by name. */
	public static Map<String, String> mask(Map<String, String> values) {
		Map<String, String> masked = new TreeMap<>(values);
		masked.replaceAll(Secrets::mask);
		return masked;
	}

	/** Returns a masked copy of values without names, such as service tags. */
	public static List<String> mask(List<String> values) {
		return values.stream().map((value) -> mask("", value)).toList();
	}

}
