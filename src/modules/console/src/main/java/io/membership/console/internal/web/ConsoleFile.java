package io.membership.console.internal.web;

import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * A console resource with its HTTP response headers.
 *
 * @param headers headers of the response by name
 * @param body the content
 */
record ConsoleFile(Map<String, String> headers, byte[] body) {

	/**
	 * Allows only the console's scripts, and forbids framing to prevent clickjacking. The
	 * page already inserts names and payloads from the network as text; this policy is a
	 * second line of defense.
	 */
	private static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
			+ "img-src 'self' data:; form-action 'none'; base-uri 'none'; frame-ancestors 'none'; "
			+ "require-trusted-types-for 'script'; trusted-types 'none'";

	static ConsoleFile of(String type, String caching, byte[] body) {
		Map<String, String> headers = new LinkedHashMap<>();
		headers.put("Content-Type", type);
		headers.put("Cache-Control", caching);
		headers.put("Content-Security-Policy", CONTENT_SECURITY_POLICY);
		headers.put("X-Content-Type-Options", "nosniff");
		headers.put("X-Frame-Options", "DENY");
		headers.put("Referrer-Policy", "no-referrer");
		headers.put("Cross-Origin-Opener-Policy", "same-origin");
		return new ConsoleFile(headers, body);
	}

	/** Returns whether an {@code If-None-Match} header matches this version. */
	boolean matchesETag(@Nullable String ifNoneMatch) {
		String etag = this.headers.get("ETag");
		return ifNoneMatch != null && etag != null && ifNoneMatch.contains(etag);
	}

}
