package io.membership.spring.internal.actuate;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;

import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.configurers.CsrfConfigurer;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

import static org.assertj.core.api.Assertions.assertThat;

/** Who can change a cluster through the actuator. */
@Tag("ci")
class WriteOperationSecurityTests {

	/**
	 * A request for each endpoint that can change something, with its status if allowed.
	 */
	private static final Map<String, Integer> WRITES = Map.of("POST cluster/events", 200, "POST cluster/queries", 200,
			"POST clusterkeys/install", 400, "POST cluster", 200, "DELETE cluster/self", 409);

	private static final String BODY = """
			{"name": "deploy", "timeout": "100ms", "addresses": "127.0.0.1:1"}""";

	@RegisterExtension
	private final TestApplications applications = TestApplications.of()
		.withWebServer()
		.withProperties("membership.profile=local", "management.endpoints.web.exposure.include=*");

	private final HttpClient client = HttpClient.newHttpClient();

	@Test
	@Verifies("security-endpoints-off")
	void exposingTheEndpointsEnablesNoWriteOperation() throws Exception {
		ConfigurableApplicationContext context = this.applications.withSources(Application.class).start("self");
		assertThat(send(context, "GET cluster", null)).isEqualTo(200);
		for (String request : WRITES.keySet()) {
			assertThat(send(context, request, null)).as(request).isIn(404, 405);
		}
	}

	@Test
	void springSecurityLetsOnlyAnOperatorWrite() throws Exception {
		String[] access = Stream.of("cluster", "clusterkeys")
			.map((id) -> "management.endpoint." + id + ".access=unrestricted")
			.toArray(String[]::new);
		ConfigurableApplicationContext context = this.applications.withSources(SecuredApplication.class)
			.start("self", access);
		for (String request : WRITES.keySet()) {
			assertThat(send(context, request, null)).as(request).isEqualTo(401);
			assertThat(send(context, request, "guest")).as(request).isEqualTo(403);
			assertThat(send(context, request, "operator")).as(request).isEqualTo(WRITES.get(request));
		}
	}

	private int send(ConfigurableApplicationContext context, String request, @Nullable String user) throws Exception {
		String[] methodAndPath = request.split(" ", 2);
		String port = context.getEnvironment().getProperty("local.server.port");
		HttpRequest.Builder builder = HttpRequest
			.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/" + methodAndPath[1]))
			.header("Content-Type", "application/json")
			.method(methodAndPath[0], HttpRequest.BodyPublishers.ofString(BODY));
		if (user != null) {
			builder.header("Authorization",
					"Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(StandardCharsets.UTF_8)));
		}
		return this.client.send(builder.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	/** Requires the role of an operator. */
	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableWebSecurity
	static class SecuredApplication {

		@Bean
		SecurityFilterChain actuator(HttpSecurity http) {
			return http.securityMatcher("/actuator/**")
				.authorizeHttpRequests((request) -> request.requestMatchers("/actuator/health/**")
					.permitAll()
					.anyRequest()
					.hasRole("OPERATOR"))
				.httpBasic(Customizer.withDefaults())
				.csrf(CsrfConfigurer::disable)
				.build();
		}

		@Bean
		UserDetailsService users() {
			return new InMemoryUserDetailsManager(
					User.withUsername("operator").password("{noop}secret").roles("OPERATOR").build(),
					User.withUsername("guest").password("{noop}secret").roles("GUEST").build());
		}

	}

}
