package io.membership.remedies;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;

import com.sun.net.httpserver.HttpServer;
import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class HttpRemedyTests {

	private static final ClusterMember UNHEALTHY = new ClusterMember("target", new InetSocketAddress("10.0.0.3", 7946),
			Map.of("role", "\"web\""), MemberStatus.FAILED, false, Instant.EPOCH, 1,
			new ProtocolVersions(1, 5, 2, 2, 5, 5), null);

	private final List<String> requests = new CopyOnWriteArrayList<>();

	private HttpServer server;

	@BeforeEach
	void startServer() throws IOException {
		this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.server.createContext("/", (exchange) -> {
			this.requests.add(exchange.getRequestMethod() + " " + exchange.getRequestHeaders().getFirst("Authorization")
					+ " " + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
			exchange.sendResponseHeaders(exchange.getRequestURI().getPath().equals("/ok") ? 204 : 302, -1);
			exchange.close();
		});
		this.server.start();
	}

	@AfterEach
	void stopServer() {
		this.server.stop(0);
	}

	@Test
	void theServerLearnsTheStepAndTheMember() {
		HttpRemedy remedy = remedy(Map.of(RemedyStep.RECOVER, uri("/ok"), RemedyStep.UNDO, uri("/moved")));
		assertThat(remedy.steps()).containsExactlyInAnyOrder(RemedyStep.RECOVER, RemedyStep.UNDO);
		remedy.recover(UNHEALTHY).toCompletableFuture().join();
		assertThat(this.requests).containsExactly(
				"POST Bearer secret {\"step\":\"recover\",\"member\":\"target\",\"address\":\"10.0.0.3:7946\","
						+ "\"tags\":{\"role\":\"\\\"web\\\"\"}}");
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> remedy.undo(UNHEALTHY).toCompletableFuture().join())
			.withMessageContaining("the response status was 302");
		assertThat(remedy).hasToString("HttpRemedy[platform, " + remedy.steps() + "]");
	}

	@Test
	void onlyWebAddressesAreAccepted() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> remedy(Map.of(RemedyStep.RECOVER, URI.create("file:///etc/passwd"))));
		assertThatIllegalArgumentException().isThrownBy(() -> remedy(Map.of()));
	}

	private static HttpRemedy remedy(Map<RemedyStep, URI> targets) {
		return new HttpRemedy("platform", targets, "secret", Duration.ofSeconds(60));
	}

	private URI uri(String path) {
		return URI.create("http://127.0.0.1:" + this.server.getAddress().getPort() + path);
	}

}
