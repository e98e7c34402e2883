package io.membership.spring.internal.web;

import reactor.core.publisher.Mono;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/** Adds the {@link MemberHeaders} in a WebFlux application. */
public final class MemberHeadersWebFilter implements WebFilter, Ordered, AopInfrastructureBean {

	private final MemberHeaders headers;

	public MemberHeadersWebFilter(MemberHeaders headers) {
		this.headers = headers;
	}

	@Override
	public int getOrder() {
		return MemberHeaders.FILTER_ORDER;
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		if (this.headers.applyTo(exchange.getRequest().getPath().pathWithinApplication().value())) {
			ServerHttpResponse response = exchange.getResponse();
			response.beforeCommit(() -> Mono.fromRunnable(() -> addHeaders(response)));
		}
		return chain.filter(exchange);
	}

	private void addHeaders(ServerHttpResponse response) {
		this.headers.forEach(response.getHeaders()::set);
		HttpStatusCode status = response.getStatusCode();
		if (status != null) {
			MemberHeaders.forStatus(status.value(), response.getHeaders()::set);
		}
	}

}
