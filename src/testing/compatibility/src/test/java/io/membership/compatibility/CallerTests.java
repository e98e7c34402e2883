package io.membership.compatibility;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.membership.testing.ApplicationProcess;
import io.membership.testing.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring Cloud Gateway and OpenFeign join a running cluster and call the service
 * {@code stock}, which has a regular instance and a canary. Another member has a name
 * that cannot be the host of a URL.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CallerTests {

	private final HttpClient http = HttpClient.newHttpClient();

	private final Applications applications = new Applications();

	private ApplicationProcess regular;

	private ApplicationProcess canary;

	@BeforeAll
	void startTheServices() {
		this.regular = this.applications.start("boot-4.1", StockApplication.class,
				Map.of("spring.application.name", "stock"));
		this.canary = this.applications.start("boot-4.1", StockApplication.class,
				Map.of("spring.application.name", "stock", "membership.services.registration.tags", "canary",
						"membership.services.registration.metadata.weight", 3));
		this.applications.start("boot-4.1", StockApplication.class, Map.of("spring.application.name", "Order Service"));
		eventually(
				() -> assertThat(this.regular.actuator().get("clusterservices/catalog?passing=true").findValues("port"))
					.hasSize(3));
	}

	@AfterAll
	void close() {
		this.applications.close();
	}

	@Test
	void theReactiveGatewayRoutesToEveryServiceWithItsDiscoveryLocator() throws Exception {
		assertCalls("gateway-webflux", GatewayApplication.class,
				Map.of("spring.cloud.gateway.server.webflux.discovery.locator.enabled", true));
	}

	@Test
	void theServletGatewayRoutesToAServiceByName() throws Exception {
		String route = "spring.cloud.gateway.server.webmvc.routes[0].";
		assertCalls("gateway-webmvc", GatewayApplication.class, Map.of(route + "id", "stock", route + "uri",
				"lb://stock", route + "predicates[0]", "Path=/stock/**", route + "filters[0]", "StripPrefix=1"));
	}

	@Test
	void aFeignClientCallsAServiceByName() throws Exception {
		assertCalls("openfeign", FeignApplication.class, Map.of());
	}

	private void assertCalls(String classPath, Class<?> application, Map<String, Object> properties) throws Exception {
		Map<String, Object> weighted = new HashMap<>(properties);
		weighted.put("spring.cloud.loadbalancer.configurations", "weighted");
		try (ApplicationProcess caller = this.applications.start(classPath, application, weighted)) {
			eventually(() -> assertThat(caller.actuator().send("GET", "health/readiness", null).statusCode())
				.isEqualTo(200));
			String regular = Integer.toString(this.regular.httpPort());
			String canary = Integer.toString(this.canary.httpPort());
			assertThat(calls(caller, "")).as("the first calls, by weight")
				.containsExactlyInAnyOrder(regular, canary, canary, canary);
			assertThat(calls(caller, "canary")).containsOnly(canary);
			assertThat(calls(caller, "!canary")).containsOnly(regular);
			assertThat(caller.errors()).isEmpty();
		}
	}

	private List<String> calls(ApplicationProcess caller, String hint) throws Exception {
		HttpRequest request = HttpRequest.newBuilder(URI.create(caller.http().baseUrl() + "/stock/port"))
			.header("X-SC-LB-Hint", hint)
			.timeout(Eventually.TIMEOUT)
			.build();
		List<String> bodies = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			bodies.add(this.http.send(request, HttpResponse.BodyHandlers.ofString()).body());
		}
		return bodies;
	}

}
