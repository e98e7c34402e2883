package io.membership.spring.internal.web;

import jakarta.servlet.ServletRequest;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.util.ClassUtils;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/** Adds the {@link MemberHeaders} in a WebFlux application. */
public final class MemberHeadersWebFilter implements WebFilter, Ordered, AopInfrastructureBean {

	private static final boolean SERVLET_API_PRESENT = ClassUtils.isPresent("jakarta.servlet.ServletRequest",
			MemberHeadersWebFilter.class.getClassLoader());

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
			response.beforeCommit(() -> Mono.fromRunnable(() -> addHeaders(exchange.getRequest(), response)));
		}
		return chain.filter(exchange);
	}

	private void addHeaders(ServerHttpRequest request, ServerHttpResponse response) {
		this.headers.forEach(response.getHeaders()::set);
		HttpStatusCode status = response.getStatusCode();
		if (status != null && acceptsConnectionHeader(request)) {
			MemberHeaders.forStatus(status.value(), response.getHeaders()::set);
		}
	}

	/** HTTP/2 forbids the header. Netty removes it, but Tomcat sends it. */
	private static boolean acceptsConnectionHeader(ServerHttpRequest request) {
		if (!SERVLET_API_PRESENT) {
			return true;
		}
		try {
			Object nativeRequest = ServerHttpRequestDecorator.getNativeRequest(request);
			return !(nativeRequest instanceof ServletRequest servlet) || servlet.getProtocol().equals("HTTP/1.1");
		}
		catch (IllegalArgumentException | IllegalStateException ignored) {
			// A mock has no native request.
			return false;
		}
	}

}
