package io.membership.compatibility;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.GZIPInputStream;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.membership.testing.Json;
import org.jspecify.annotations.Nullable;

/** Takes the place of a Zipkin server, and keeps the spans that it receives. */
final class SpanCollector implements AutoCloseable {

	/**
	 * A span.
	 *
	 * @param trace the trace to which it belongs
	 * @param id its number
	 * @param parent number of the span that caused it, or {@code null} for the first
	 * @param kind its side of a remote call, as in Zipkin
	 * @param application the application that sent it
	 * @param name its name
	 */
	record Span(String trace, String id, @Nullable String parent, String kind, String application, String name) {

		private static Span of(Map<String, @Nullable Object> json) {
			return new Span(text(json, "traceId"), text(json, "id"), (String) json.get("parentId"), text(json, "kind"),
					text(Json.asObject(json.get("localEndpoint")), "serviceName"), text(json, "name"));
		}

		private static String text(Map<String, @Nullable Object> json, String field) {
			return Objects.requireNonNullElse((String) json.get(field), "");
		}

	}

	private final HttpServer server;

	private final List<Span> spans = new CopyOnWriteArrayList<>();

	SpanCollector() {
		try {
			this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.server.createContext("/api/v2/spans", this::receive);
		this.server.start();
	}

	String url() {
		return "http://127.0.0.1:" + this.server.getAddress().getPort() + "/api/v2/spans";
	}

	/** Returns the spans of a name, from all applications. */
	List<Span> named(String name) {
		return this.spans.stream().filter((span) -> span.name().equals(name)).toList();
	}

	private void receive(HttpExchange exchange) throws IOException {
		boolean zipped = "gzip".equals(exchange.getRequestHeaders().getFirst("Content-Encoding"));
		InputStream in = zipped ? new GZIPInputStream(exchange.getRequestBody()) : exchange.getRequestBody();
		String body = new String(in.readAllBytes(), StandardCharsets.UTF_8);
		Json.asArray(Json.parse(body)).forEach((span) -> this.spans.add(Span.of(Json.asObject(span))));
		exchange.sendResponseHeaders(202, -1);
		exchange.close();
	}

	@Override
	public void close() {
		this.server.stop(0);
	}

}
