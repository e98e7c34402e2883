package io.membership.repository;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.UUID;

import io.membership.testing.Eventually;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Calls the service of the sharding guide on one instance. */
record CartClient(int port) {

	private static final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	/** Adds a product, and returns its quantity. */
	int add(int cart, int product) {
		return quantityIn(post(cart, product, UUID.randomUUID()), product);
	}

	int quantity(int cart, int product) {
		return quantityIn(send(request("cart-" + cart)), product);
	}

	HttpResponse<String> post(int cart, int product, UUID writeId) {
		return send(request("cart-" + cart + "/products/" + product).header("Idempotency-Key", writeId.toString())
			.POST(BodyPublishers.noBody()));
	}

	static int quantityIn(HttpResponse<String> response, int product) {
		assertThat(response.statusCode()).as("%s: %s", response.uri(), response.body()).isEqualTo(200);
		return JsonMapper.shared().readTree(response.body()).path(Integer.toString(product)).asInt(0);
	}

	private HttpRequest.Builder request(String path) {
		return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + this.port + "/carts/" + path))
			.timeout(Eventually.TIMEOUT);
	}

	private static HttpResponse<String> send(HttpRequest.Builder request) {
		return http.sendAsync(request.build(), BodyHandlers.ofString()).join();
	}

}
