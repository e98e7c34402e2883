package io.membership.console.web;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/** Request matching for the servlet filters. */
final class ServletRequests {

	private ServletRequests() {
	}

	/**
	 * Returns the part of the request path that follows an endpoint's path.
	 * @param request any request
	 * @param path path of the endpoint
	 * @return the remainder, or {@code null} unless this is a GET or HEAD request for the
	 * endpoint
	 */
	static @Nullable String rest(ServletRequest request, EndpointPath path) {
		if (!(request instanceof HttpServletRequest http)
				|| !(http.getMethod().equals("GET") || http.getMethod().equals("HEAD"))) {
			return null;
		}
		// the dispatcher servlet may be mapped to a path prefix
		String within = (http.getPathInfo() != null) ? http.getPathInfo() : http.getServletPath();
		return path.rest(within);
	}

	static boolean accepts(HttpServletRequest request, String type) {
		String accepted = request.getHeader("Accept");
		return accepted != null && accepted.contains(type);
	}

}
