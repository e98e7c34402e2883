package io.membership.console.web;

import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;

/** Properties of a reactive request that the web filters need. */
final class ExchangeRequests {

	private static final Set<HttpMethod> READS = Set.of(HttpMethod.GET, HttpMethod.HEAD);

	private ExchangeRequests() {
	}

	/**
	 * Returns what follows the path of an endpoint.
	 * @param request any request
	 * @param path path of the endpoint
	 * @return the rest of the path, or {@code null} if the request does not read from
	 * this endpoint
	 */
	static @Nullable String rest(ServerHttpRequest request, EndpointPath path) {
		return READS.contains(request.getMethod()) ? path.rest(request.getPath().pathWithinApplication().value())
				: null;
	}

	static boolean accepts(ServerHttpRequest request, String type) {
		return request.getHeaders().getOrEmpty("Accept").stream().anyMatch((accepted) -> accepted.contains(type));
	}

}
