package io.membership.spring.internal.spi;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;

/**
 * The configured path of an endpoint within the web application. It is resolved on the
 * first request, after all endpoints have been created.
 */
public final class EndpointPath {

	private final EndpointId endpoint;

	private final Supplier<PathMappedEndpoints> endpoints;

	private final String servletPrefix;

	private volatile @Nullable String resolvedPath;

	/** The prefix is the path of the dispatcher servlet, or empty if there is none. */
	public EndpointPath(String servletPrefix, String endpoint, Supplier<PathMappedEndpoints> endpoints) {
		this.servletPrefix = servletPrefix;
		this.endpoint = EndpointId.of(endpoint);
		this.endpoints = endpoints;
	}

	/**
	 * Returns the part of a request path that follows the endpoint's path.
	 * @param request path of a request within the web application
	 * @return the remainder, which is empty or starts with a slash, or {@code null} if
	 * the request is not for this endpoint or the endpoint is not exposed
	 */
	public @Nullable String pathWithinEndpoint(String request) {
		String known = this.resolvedPath;
		if (known == null) {
			known = this.endpoints.get().getPath(this.endpoint);
			known = (known != null) ? this.servletPrefix + known : "";
			this.resolvedPath = known;
		}
		if (known.isEmpty() || !request.startsWith(known)) {
			return null;
		}
		String rest = request.substring(known.length());
		return (rest.isEmpty() || rest.startsWith("/")) ? rest : null;
	}

}
