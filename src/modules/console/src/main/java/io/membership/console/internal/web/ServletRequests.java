package io.membership.console.internal.web;

import io.membership.spring.internal.spi.EndpointPath;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/** Request matching for the servlet filters. */
final class ServletRequests {

	private ServletRequests() {
	}

	/**
	 * Returns the part of the request path that follows an endpoint's path.
	 * @return the remainder, or {@code null} unless this is a GET or HEAD request for the
	 * endpoint
	 */
	static @Nullable String pathWithinEndpoint(ServletRequest request, EndpointPath path) {
		if (!(request instanceof HttpServletRequest http)
				|| !(http.getMethod().equals("GET") || http.getMethod().equals("HEAD"))) {
			return null;
		}
		// Match the request URI, as Spring Security does, or a request could reach the
		// console without matching its access rule. The servlet path and the path info
		// are normalized, and relative to whichever servlet the container has selected.
		String uri = http.getRequestURI();
		return uri.startsWith(http.getContextPath())
				? path.pathWithinEndpoint(uri.substring(http.getContextPath().length())) : null;
	}

	static boolean acceptsMediaType(HttpServletRequest request, String type) {
		String accepted = request.getHeader("Accept");
		return accepted != null && accepted.contains(type);
	}

}
