package io.membership.console.web;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/** Properties of a servlet request that the filters need. */
final class ServletRequests {

	private ServletRequests() {
	}

	/**
	 * Returns what follows the path of an endpoint.
	 * @param request any request
	 * @param path path of the endpoint
	 * @return the rest of the path, or {@code null} if the request does not read from
	 * this endpoint
	 */
	static @Nullable String rest(ServletRequest request, EndpointPath path) {
		if (!(request instanceof HttpServletRequest http)
				|| !(http.getMethod().equals("GET") || http.getMethod().equals("HEAD"))) {
			return null;
		}
		// the path within the dispatcher servlet, which may have a path of its own
		String within = (http.getPathInfo() != null) ? http.getPathInfo() : http.getServletPath();
		return path.rest(within);
	}

	static boolean accepts(HttpServletRequest request, String type) {
		String accepted = request.getHeader("Accept");
		return accepted != null && accepted.contains(type);
	}

}
