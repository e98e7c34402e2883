package io.membership.console.internal.web;

/**
 * The CSRF header that Spring Security requires on state-changing requests.
 *
 * @param header name of the header
 * @param token its value
 */
record CsrfHeader(String header, String token) {

	/** Omits the token. */
	@Override
	public String toString() {
		return "CsrfHeader[" + this.header + "]";
	}

}
