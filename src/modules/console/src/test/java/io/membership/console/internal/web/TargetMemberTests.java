package io.membership.console.internal.web;

import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Map;

import io.membership.cluster.Cluster;
import io.membership.testing.JsonApi;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.context.ConfigurableApplicationContext;

import static io.membership.testing.TestApplications.http;
import static org.assertj.core.api.Assertions.assertThat;

/** Responses name their member, and requests can, with each kind of web server. */
@Tag("ci")
class TargetMemberTests {

	private static final String NAME = "shöp 1+%";

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(OpenApplication.class)
		.withWebServer()
		.withProperties("server.shutdown=immediate", "management.endpoints.web.exposure.include=*",
				"management.endpoints.access.default=unrestricted");

	@ParameterizedTest
	@CsvSource({ "SERVLET,server.servlet.context-path=/shop,spring.mvc.servlet.path=/api,/shop/api/actuator",
			"SERVLET,management.server.port=0,management.endpoints.web.base-path=/,''",
			"REACTIVE,spring.webflux.base-path=/shop,management.endpoint.cluster.cache.time-to-live=1h,/shop/actuator",
			"REACTIVE,management.server.port=0,management.endpoints.web.base-path=/ops,/ops" })
	void everyResponseNamesItsMemberAndAnotherMemberRefusesARequest(WebApplicationType type, String first,
			String second, String base) {
		ConfigurableApplicationContext shop = this.applications.withBuilder((builder) -> builder.web(type))
			.start(NAME, first, second);
		String port = shop.getEnvironment().resolvePlaceholders("${local.management.port:${local.server.port}}");
		JsonApi actuator = new JsonApi("http://127.0.0.1:" + port + base);
		long run = shop.getBean(Cluster.class).runId();

		assertServed(actuator.send("GET", "cluster", null), 200, run);
		assertServed(actuator.send("GET", "cluster/unknown", null), 404, run);
		if (type == WebApplicationType.SERVLET) {
			// WebFlux on Tomcat drops about one in a hundred of these responses, also
			// for Spring Boot's own endpoints.
			assertServed(actuator.send("POST", "cluster/events", Map.of()), 400, run);
		}
		assertServed(actuator.send("GET", "cluster?status=none", null), 400, run);
		assertServed(actuator.send("GET", "clusterconsole/", null), 200, run);
		assertServed(actuator.send("GET", "cluster?member=sh%C3%B6p%201%2B%25", null), 200, run);
		assertServed(actuator.send("POST", "cluster/events", Map.of("name", "a", "member", NAME)), 200, run);

		HttpResponse<String> refused = actuator.send("POST", "cluster/events", Map.of("name", "b", "member", "other"));
		assertServed(refused, 421, run);
		assertThat(refused.body()).contains("'other'", NAME);
		assertThat(refused.headers().allValues("Connection")).contains("close");
		assertServed(actuator.send("POST", "cluster/events?member=other", Map.of("name", "c")), 421, run);
		assertServed(actuator.send("DELETE", "cluster/unknown?member=other", null), 421, run);
		assertServed(actuator.send("GET", "cluster?member=other", null), 421, run);
		assertServed(actuator.send("GET", "cluster?member=", null), 421, run);

		assertServed(actuator.send("POST", "cluster/events?requestId=1&member=other", Map.of("name", "d")), 421, run);
		assertServed(actuator.send("POST", "cluster/events?requestId=1", Map.of("name", "d")), 200, run);
		assertServed(actuator.send("POST", "cluster/events?requestId=2", Map.of("name", "d")), 200, run);
		assertServed(actuator.send("POST", "cluster/events?requestId=1", Map.of("name", "d")), 412, run);
		assertServed(actuator.send("GET", "cluster?requestId=1", null), 200, run);
		assertServed(actuator.send("GET", "cluster", null), 200, run);
	}

	@ParameterizedTest
	@CsvSource({ "SERVLET", "REACTIVE" })
	void aRefusalIsAValidHttp2Response(WebApplicationType type) throws Exception {
		ConfigurableApplicationContext shop = this.applications.withBuilder((builder) -> builder.web(type))
			.start(NAME, "server.http2.enabled=true");
		URI uri = URI.create(shop.getEnvironment()
			.resolvePlaceholders("http://127.0.0.1:${local.server.port}/actuator/cluster?member=other"));
		try (HttpClient client = HttpClient.newHttpClient()) {
			HttpResponse<String> refused = client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
			assertThat(refused.version()).isEqualTo(HttpClient.Version.HTTP_2);
			assertThat(refused.headers().allValues("Connection")).isEmpty();
			assertServed(refused, 421, shop.getBean(Cluster.class).runId());
		}
	}

	@Test
	void anEndpointOfTheApplicationKeepsItsOwnMemberArgumentAndHeaders() {
		ConfigurableApplicationContext shop = this.applications.withSources(ClusterCostEndpoint.class).start(NAME);
		HttpResponse<String> response = http(shop).send("GET", "actuator/clustercost?member=other", null);
		assertThat(response.body()).isEqualTo("other");
		assertThat(response.headers().map()).doesNotContainKeys("Membership-Member", "Membership-Run");
	}

	private static void assertServed(HttpResponse<String> response, int status, long run) {
		assertThat(response.statusCode()).as("%s: %s", response.uri(), response.body()).isEqualTo(status);
		assertThat(response.headers().firstValue("Membership-Member"))
			.map((name) -> URLDecoder.decode(name, StandardCharsets.UTF_8))
			.as("%s", response.uri())
			.hasValue(NAME);
		assertThat(response.headers().firstValueAsLong("Membership-Run")).hasValue(run);
	}

	@Endpoint(id = "clustercost")
	static class ClusterCostEndpoint {

		@ReadOperation
		String cost(String member) {
			return member;
		}

	}

}
