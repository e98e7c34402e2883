package io.membership.catalog.internal.consul;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;

import com.sun.net.httpserver.HttpServer;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** The parts of the Consul backend that need no agent. */
class ConsulConfigTests {

	private final ConsulConfig config = ConsulConfig.of(URI.create("http://127.0.0.1:8500"));

	@Test
	@Verifies("discovery-consul")
	void aTokenIsStrippedAndNotShown() {
		assertThat(withToken(" s3cret\r\n").token()).isEqualTo("s3cret");
		assertThat(withToken("\n").token()).isNull();
		assertThat(withToken("s3cret").toString()).contains("token=***").doesNotContain("s3cret");
	}

	@ParameterizedTest
	@ValueSource(strings = { "s3cret\nx", "s3cret\0", "s3cret x", "\ufeffs3cret", "s3cret\u20ac" })
	void aTokenThatCannotBeAHeaderIsRejectedWithoutQuotingIt(String token) {
		assertThatIllegalArgumentException().isThrownBy(() -> withToken(token))
			.withMessageNotContaining("s3cret")
			.withNoCause();
	}

	@ParameterizedTest
	@ValueSource(strings = { "http://user:s3cret@consul", "http://consul?token=s3cret", "ftp://consul/s3cret" })
	void aUrlThatMayHoldASecretIsRejectedWithoutQuotingIt(String url) {
		assertThatIllegalArgumentException().isThrownBy(() -> ConsulConfig.of(URI.create(url)))
			.withMessageNotContaining("s3cret");
	}

	@Test
	void theTimeToLiveIsThirtySecondsByDefaultAndAtLeastOne() {
		assertThat(this.config.timeToLive()).hasSeconds(30);
		assertThatIllegalArgumentException().isThrownBy(
				() -> new ConsulConfig(this.config.url(), null, this.config.timeout(), Duration.ZERO, Duration.ZERO));
	}

	@Test
	void aResponseTenTimesTheLimitIsAFailure() throws IOException {
		HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		server.createContext("/", (exchange) -> {
			try (exchange) {
				exchange.sendResponseHeaders(200, 0);
				byte[] megabyte = new byte[1 << 20];
				for (int i = 0; i < 80; i++) {
					exchange.getResponseBody().write(megabyte);
				}
			}
		});
		server.start();
		try {
			URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
			ConsulConfig patient = new ConsulConfig(url, null, Duration.ofMinutes(1), Duration.ofMinutes(1),
					Duration.ofHours(1));
			assertThatException().isThrownBy(new ConsulCatalogBackend(() -> "one", patient).deregister("web")::join)
				.withStackTraceContaining("exceeds 8388608 bytes");
		}
		finally {
			server.stop(0);
		}
	}

	@Test
	void malformedJsonIsAFailure() {
		for (String text : List.of("", "{", "[1,", "{\"a\":}", "nul", "\"\\u12", "{}x", "[".repeat(100))) {
			assertThatIllegalArgumentException().isThrownBy(() -> Json.parse(text));
		}
		assertThat(Json.write(Json.parse(" {\"a\" : [1, true, null, \"\\u00fc\\n\"], \"b\":{}} ")))
			.isEqualTo("{\"a\":[1,true,null,\"\u00fc\\n\"],\"b\":{}}");
	}

	private ConsulConfig withToken(String token) {
		return new ConsulConfig(this.config.url(), token, this.config.timeout(), this.config.timeToLive(),
				this.config.deregisterAfter());
	}

}
