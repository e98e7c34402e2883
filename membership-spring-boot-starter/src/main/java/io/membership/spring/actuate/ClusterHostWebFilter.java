package io.membership.spring.actuate;

import java.util.Set;
import java.util.function.Supplier;

import io.membership.Internal;
import io.membership.spring.web.AllowedHosts;
import io.membership.spring.web.AllowedHostsWebFilter;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.core.Ordered;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/**
 * Rejects requests that change a cluster if they are not authenticated and their {@code
 * Host} header is not allowed, as {@link ClusterHostAdvisor} does in a servlet
 * application. A filter is needed because reactive endpoint operations cannot access the
 * request.
 */
@Internal
public final class ClusterHostWebFilter implements WebFilter, Ordered, AopInfrastructureBean {

	private static final Set<HttpMethod> READING = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

	private final AllowedHosts hosts;

	private final Supplier<@Nullable PathMappedEndpoints> endpoints;

	/**
	 * Creates the filter.
	 * @param hosts the allowed hosts
	 * @param endpoints knows the paths of the endpoints; asked at each request that
	 * changes something; returns {@code null} if there is none
	 */
	public ClusterHostWebFilter(AllowedHosts hosts, Supplier<@Nullable PathMappedEndpoints> endpoints) {
		this.hosts = hosts;
		this.endpoints = endpoints;
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		ServerHttpRequest request = exchange.getRequest();
		String refused = changesCluster(request) ? AllowedHostsWebFilter.findRefused(this.hosts, request) : null;
		if (refused == null) {
			return chain.filter(exchange);
		}
		return exchange.getPrincipal()
			.hasElement()
			.flatMap((authenticated) -> authenticated ? chain.filter(exchange)
					: AllowedHostsWebFilter.refuse(exchange.getResponse(), refused));
	}

	private boolean changesCluster(ServerHttpRequest request) {
		if (READING.contains(request.getMethod())) {
			return false;
		}
		String path = request.getPath().pathWithinApplication().value();
		PathMappedEndpoints known = this.endpoints.get();
		return known != null
				&& ClusterRequestAdvisor.own().stream().map(known::getPath).anyMatch((own) -> isBelow(path, own));
	}

	private static boolean isBelow(String path, @Nullable String endpoint) {
		return endpoint != null && (path.equals(endpoint) || path.startsWith(endpoint + "/"));
	}

	/** Comes after the filters that authenticate. */
	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE;
	}

}
