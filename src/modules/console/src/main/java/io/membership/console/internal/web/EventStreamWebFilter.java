package io.membership.console.internal.web;

import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

import io.membership.console.internal.history.ClusterHistory;
import io.membership.console.internal.history.HistoryStream;
import io.membership.spring.internal.spi.EndpointPath;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/** WebFlux counterpart of {@link EventStreamFilter}. */
public final class EventStreamWebFilter implements WebFilter, AopInfrastructureBean {

	private final EndpointPath path;

	private final Supplier<ClusterHistory> history;

	public EventStreamWebFilter(EndpointPath path, Supplier<ClusterHistory> history) {
		this.path = path;
		this.history = history;
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		ServerHttpRequest request = exchange.getRequest();
		String rest = ExchangeRequests.pathWithinEndpoint(request, this.path);
		if (!EventStreams.PATH.equals(rest) || !ExchangeRequests.acceptsMediaType(request, EventStreams.MEDIA_TYPE)) {
			return chain.filter(exchange);
		}

		ClusterHistory history = this.history.get();
		ServerHttpResponse response = exchange.getResponse();

		EventStreams.RESPONSE_HEADERS.forEach(response.getHeaders()::set);
		long position = EventStreams.parseLastEventId(request.getHeaders().getFirst("Last-Event-ID"));
		return response.writeAndFlushWith(streamEvents(history, position)
			.map((text) -> Mono.just(response.bufferFactory().wrap(text.getBytes(StandardCharsets.UTF_8)))));
	}

	/** Completes immediately if no stream is available; the browser then retries. */
	private static Flux<String> streamEvents(ClusterHistory history, long position) {
		return Flux.create((sink) -> {
			HistoryStream stream = history.openStream(position, new FluxSinkOutput(sink));
			if (stream == null) {
				sink.complete();
				return;
			}
			sink.onDispose(stream::close);
			sink.onRequest((count) -> stream.writePendingEntries());
		}, FluxSink.OverflowStrategy.BUFFER);
	}

	/** Respects the back pressure of the connection. */
	private record FluxSinkOutput(FluxSink<String> sink) implements HistoryStream.Output {

		@Override
		public boolean isReady() {
			return !this.sink.isCancelled() && this.sink.requestedFromDownstream() > 0;
		}

		@Override
		public void write(String text) {
			this.sink.next(text);
		}

		@Override
		public void close() {
			this.sink.complete();
		}

	}

}
