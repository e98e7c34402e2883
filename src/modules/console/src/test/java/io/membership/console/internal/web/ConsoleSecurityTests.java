package io.membership.console.internal.web;

import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import io.membership.testing.DocumentExamples;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import jakarta.servlet.http.HttpServlet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.security.autoconfigure.actuate.web.reactive.EndpointRequest;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.web.server.SecurityWebFilterChain;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Attacks an application that has the filter chain of the security guide, compiled from
 * that page.
 */
@Tag("ci")
class ConsoleSecurityTests {

	private static final HttpClient HTTP = HttpClient.newHttpClient();

	private static final String OPERATOR = "Basic " + HttpHeaders.encodeBasicAuth("user", "secret", null);

	private static Class<?> guide;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class, Reload.class)
		.withProperties("server.port=0", "server.shutdown=immediate", "membership.profile=local",
				"management.endpoints.web.exposure.include=*", "management.endpoint.clusterconsole.access=read-only",
				"spring.security.user.password=secret", "spring.security.user.roles=OPERATOR");

	@BeforeAll
	static void compileTheGuide(@TempDir Path output) throws Exception {
		DocumentExamples.compile(
				DocumentExamples.all().stream().filter(DocumentExamples.Example::requiresSpringSecurity).toList(),
				output);
		try (URLClassLoader classes = new URLClassLoader(new URL[] { output.toUri().toURL() },
				ConsoleSecurityTests.class.getClassLoader())) {
			guide = classes.loadClass("ActuatorSecurity");
		}
	}

	@ParameterizedTest
	@CsvSource({ "SERVLET, /actuator, server.port=0", "SERVLET, /mvc/actuator, spring.mvc.servlet.path=/mvc",
			"SERVLET, /manage, management.endpoints.web.base-path=/manage",
			"SERVLET, /actuator, management.server.port=0", "REACTIVE, /app/actuator, spring.webflux.base-path=/app",
			"REACTIVE, /actuator, management.server.port=0" })
	@Verifies("security-filter-chain")
	void noSpellingOfAPathReachesTheConsoleWithoutALogin(WebApplicationType type, String base, String property)
			throws Exception {
		ConfigurableApplicationContext application = start(type, property);
		String server = application.getEnvironment().getProperty("local.server.port");
		String management = application.getEnvironment().getProperty("local.management.port", server);
		for (String part : List.of("/clusterconsole/events", "/clusterconsole/")) {
			assertThat(status(request(management, base + part).header("Authorization", OPERATOR))).isEqualTo(200);
			assertThat(status(request(management, base + part))).isEqualTo(401);
			for (String prefix : List.of(base, "/actuator", "/services/actuator", "/services" + base,
					"/services/.." + base, "/" + base, base + ";a=b", base + "/health/..", base + "/health/%2e%2e",
					base.replace("a", "%61"))) {
				for (String port : Set.copyOf(List.of(server, management))) {
					assertThat(status(request(port, prefix + part))).as(prefix + part).isGreaterThanOrEqualTo(400);
				}
			}
		}
	}

	@Test
	@Verifies("security-filter-chain")
	void aFormInTheBrowserOfAnOperatorCannotCallAnOperationWithoutABody() throws Exception {
		ConfigurableApplicationContext application = start(WebApplicationType.SERVLET, "server.port=0");
		String port = application.getEnvironment().getProperty("local.server.port");
		HttpRequest.Builder post = request(port, "/actuator/reload").header("Authorization", OPERATOR)
			.POST(HttpRequest.BodyPublishers.noBody());
		assertThat(status(post)).isEqualTo(403);
		for (String form : List.of("application/x-www-form-urlencoded", "text/plain;a=application/json")) {
			assertThat(status(post.setHeader("Content-Type", form))).isEqualTo(403);
		}
		assertThat(status(post.setHeader("Content-Type", "application/json"))).isEqualTo(204);
		assertThat(status(request(port, "/actuator/health/liveness"))).isEqualTo(200);
	}

	private static HttpRequest.Builder request(String port, String path) {
		return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
			.header("Accept", "text/event-stream, */*");
	}

	private static int status(HttpRequest.Builder request) throws Exception {
		HttpResponse<InputStream> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
		response.body().close();
		return response.statusCode();
	}

	private ConfigurableApplicationContext start(WebApplicationType type, String property) {
		return this.applications.withSources((type == WebApplicationType.SERVLET) ? guide : ReactiveSecurity.class)
			.withBuilder((builder) -> builder.web(type))
			.run(property);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		ServletRegistrationBean<HttpServlet> services() {
			return new ServletRegistrationBean<>(new HttpServlet() {
			}, "/services/*");
		}

	}

	/** Takes no body, like {@code clusterrefresh}. */
	@WebEndpoint(id = "reload")
	static class Reload {

		@WriteOperation
		void reload() {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class ReactiveSecurity {

		@Bean
		SecurityWebFilterChain actuator(ServerHttpSecurity http) {
			return http.securityMatcher(EndpointRequest.toAnyEndpoint())
				.authorizeExchange((exchange) -> exchange.anyExchange().hasRole("OPERATOR"))
				.httpBasic(Customizer.withDefaults())
				.build();
		}

	}

}
