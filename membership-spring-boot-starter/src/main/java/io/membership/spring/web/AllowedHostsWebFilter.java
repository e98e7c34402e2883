package io.membership.spring.web;

import java.nio.charset.StandardCharsets;

import io.membership.Internal;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/**
 * The reactive equivalent of {@link AllowedHostsFilter}.
 */
@Internal
public final class AllowedHostsWebFilter implements WebFilter, Ordered, AopInfrastructureBean {

	private final AllowedHosts hosts;

	/**
	 * Creates the filter.
	 * @param hosts the allowed hosts
	 */
	public AllowedHostsWebFilter(AllowedHosts hosts) {
		this.hosts = hosts;
	}

	/**
	 * Finds a name of a request that is not allowed.
	 * @param hosts the allowed hosts
	 * @param request the request
	 * @return see {@link AllowedHosts#findRefused}
	 */
	public static @Nullable String findRefused(AllowedHosts hosts, ServerHttpRequest request) {
		String server = request.getURI().getRawAuthority();
		return hosts.findRefused(request.getHeaders()::getOrEmpty, (server != null) ? server : "");
	}

	/**
	 * Answers a request with status 403 and the reason.
	 * @param response the response
	 * @param host the name in the request that is not allowed
	 * @return completes when the answer is written
	 */
	public static Mono<Void> refuse(ServerHttpResponse response, String host) {
		response.setStatusCode(HttpStatus.FORBIDDEN);
		response.getHeaders().setContentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8));
		response.getHeaders().set("X-Content-Type-Options", "nosniff");
		byte[] text = (AllowedHosts.reason(host) + "\n").getBytes(StandardCharsets.UTF_8);
		return response.writeWith(Mono.fromSupplier(() -> response.bufferFactory().wrap(text)));
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		String refused = findRefused(this.hosts, exchange.getRequest());
		return (refused != null) ? refuse(exchange.getResponse(), refused) : chain.filter(exchange);
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

}
