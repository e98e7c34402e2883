package io.membership.console.web;

/**
 * The header that Spring Security requires in requests that change something.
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
