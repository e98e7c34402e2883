package io.membership.console.internal.web;

import java.net.URI;

import io.membership.spring.internal.spi.EndpointPath;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.security.web.server.csrf.CsrfToken;
import org.springframework.util.ClassUtils;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/** WebFlux counterpart of {@link ConsoleFilter}. */
public final class ConsoleWebFilter implements WebFilter, AopInfrastructureBean {

	private static final boolean SPRING_SECURITY_PRESENT = ClassUtils
		.isPresent("org.springframework.security.web.server.csrf.CsrfToken", ConsoleWebFilter.class.getClassLoader());

	private final ConsoleFiles files = new ConsoleFiles();

	private final EndpointPath path;

	public ConsoleWebFilter(EndpointPath path) {
		this.path = path;
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		ServerHttpRequest request = exchange.getRequest();
		String rest = ExchangeRequests.pathWithinEndpoint(request, this.path);
		if (rest == null) {
			return chain.filter(exchange);
		}
		if (rest.isEmpty()) {
			if (!ExchangeRequests.acceptsMediaType(request, "text/html")) {
				return chain.filter(exchange);
			}
			ServerHttpResponse response = exchange.getResponse();
			response.setStatusCode(HttpStatus.FOUND);
			response.getHeaders()
				.setLocation(URI.create(ConsoleFiles.trailingSlashRedirect(request.getURI().getRawPath())));
			response.getHeaders().set("Cache-Control", "no-store");
			return response.setComplete();
		}
		if (rest.equals("/")) {
			return (SPRING_SECURITY_PRESENT ? Csrf.header(exchange) : Mono.<CsrfHeader>empty())
				.map(this.files::renderIndexPage)
				.switchIfEmpty(Mono.fromSupplier(() -> this.files.renderIndexPage(null)))
				.flatMap((page) -> writeResponse(exchange, page));
		}
		ConsoleFile file = this.files.find(rest.substring(1));
		return (file != null) ? writeResponse(exchange, file) : chain.filter(exchange);
	}

	private static Mono<Void> writeResponse(ServerWebExchange exchange, ConsoleFile file) {
		ServerHttpResponse response = exchange.getResponse();
		file.headers().forEach(response.getHeaders()::set);
		if (file.matchesETag(exchange.getRequest().getHeaders().getFirst("If-None-Match"))) {
			response.setStatusCode(HttpStatus.NOT_MODIFIED);
			return response.setComplete();
		}
		response.getHeaders().setContentLength(file.body().length);
		return response.writeWith(Mono.fromSupplier(() -> response.bufferFactory().wrap(file.body())));
	}

	/** Loaded only if Spring Security is on the class path. */
	private static final class Csrf {

		private static Mono<CsrfHeader> header(ServerWebExchange exchange) {
			Mono<CsrfToken> token = exchange.getAttribute(CsrfToken.class.getName());
			return (token != null) ? token.map((it) -> new CsrfHeader(it.getHeaderName(), it.getToken()))
					: Mono.empty();
		}

	}

}
