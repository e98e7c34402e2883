package io.membership.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/**
 * Answers the client of Eureka as an empty registry, and records registrations.
 */
final class EurekaStub implements AutoCloseable {

	private final HttpServer server;

	private final List<String> registrations = new CopyOnWriteArrayList<>();

	EurekaStub() {
		try {
			this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.server.createContext("/", this::answer);
		this.server.start();
	}

	int port() {
		return this.server.getAddress().getPort();
	}

	/** Returns the bodies of the registrations. */
	List<String> registrations() {
		return this.registrations;
	}

	private void answer(HttpExchange exchange) throws IOException {
		String path = exchange.getRequestURI().getPath();
		String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
		String method = exchange.getRequestMethod();
		boolean registers = path.startsWith("/eureka/apps/") && method.equals("POST");
		if (registers) {
			this.registrations.add(body);
		}
		String answer = "";
		if (method.equals("GET")) {
			answer = "{\"applications\":{\"versions__delta\":\"1\",\"apps__hashcode\":\"\",\"application\":[]}}";
		}
		exchange.getResponseHeaders().add("Content-Type", "application/json");
		byte[] bytes = answer.getBytes(StandardCharsets.UTF_8);
		int status = registers ? 204 : 200;
		exchange.sendResponseHeaders(status, (bytes.length > 0) ? bytes.length : -1);
		exchange.getResponseBody().write(bytes);
		exchange.close();
	}

	@Override
	public void close() {
		this.server.stop(0);
	}

}
