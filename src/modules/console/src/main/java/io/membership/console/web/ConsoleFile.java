package io.membership.console.web;

import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * A file of the console, as the answer to a request.
 *
 * @param headers headers of the response by name
 * @param body the content
 */
record ConsoleFile(Map<String, String> headers, byte[] body) {

	/**
	 * Browsers run only the console's own scripts, and show it in no frame of another
	 * site, which could make a user click what it hides. Names and payloads come from the
	 * network; the page inserts them as text, and this is a second line of defence.
	 */
	private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
			+ "img-src 'self' data:; form-action 'none'; base-uri 'none'; frame-ancestors 'none'; "
			+ "require-trusted-types-for 'script'; trusted-types 'none'";

	static ConsoleFile of(String type, String caching, byte[] body) {
		Map<String, String> headers = new LinkedHashMap<>();
		headers.put("Content-Type", type);
		headers.put("Cache-Control", caching);
		headers.put("Content-Security-Policy", POLICY);
		headers.put("X-Content-Type-Options", "nosniff");
		headers.put("X-Frame-Options", "DENY");
		headers.put("Referrer-Policy", "no-referrer");
		headers.put("Cross-Origin-Opener-Policy", "same-origin");
		return new ConsoleFile(headers, body);
	}

	/** Returns whether a browser has this version already. */
	boolean isKnown(@Nullable String known) {
		String own = this.headers.get("ETag");
		return known != null && own != null && known.contains(own);
	}

}
