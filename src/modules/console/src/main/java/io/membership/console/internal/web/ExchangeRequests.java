package io.membership.console.internal.web;

import java.util.Set;

import io.membership.spring.internal.spi.EndpointPath;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;

/** Request matching for the WebFlux filters. */
final class ExchangeRequests {

	private static final Set<HttpMethod> READ_METHODS = Set.of(HttpMethod.GET, HttpMethod.HEAD);

	private ExchangeRequests() {
	}

	/**
	 * Returns the part of the request path that follows an endpoint's path.
	 * @return the remainder, or {@code null} unless this is a GET or HEAD request for the
	 * endpoint
	 */
	static @Nullable String pathWithinEndpoint(ServerHttpRequest request, EndpointPath path) {
		return READ_METHODS.contains(request.getMethod())
				? path.pathWithinEndpoint(request.getPath().pathWithinApplication().value()) : null;
	}

	static boolean acceptsMediaType(ServerHttpRequest request, String type) {
		return request.getHeaders().getOrEmpty("Accept").stream().anyMatch((accepted) -> accepted.contains(type));
	}

}
