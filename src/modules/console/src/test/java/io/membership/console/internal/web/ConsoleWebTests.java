package io.membership.console.internal.web;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;

import com.jayway.jsonpath.JsonPath;
import io.membership.cluster.Cluster;
import io.membership.console.autoconfigure.MembershipConsoleEndpointAutoConfiguration;
import io.membership.console.autoconfigure.MembershipHistoryAutoConfiguration;
import io.membership.console.internal.actuate.ClusterConsoleEndpoint;
import io.membership.console.internal.history.CoordinationRecorder;
import io.membership.console.internal.history.HistoryLifecycle;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.autoconfigure.actuate.MembershipEndpointAutoConfiguration;
import io.membership.spring.internal.actuate.ClusterEndpoint;
import io.membership.testing.Eventually;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.filter.ShallowEtagHeaderFilter;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The console and the stream of events in a real web server, wherever the endpoints are.
 */
class ConsoleWebTests {

	private static final HttpClient HTTP = HttpClient.newHttpClient();

	private static final String OPEN = "management.endpoint.clusterconsole.access=read-only";

	@RegisterExtension
	private static final TestApplications sharedApplications = webApplications();

	private static ConfigurableApplicationContext shared;

	@RegisterExtension
	private final TestApplications applications = webApplications();

	@BeforeAll
	static void startSharedApplication() {
		shared = sharedApplications.run(OPEN);
	}

	@Test
	@Verifies("security-console-history")
	void theHistoryOmitsTheArgumentsOfCallsAndQueries() throws Exception {
		ClusterTemplate cluster = shared.getBean(ClusterTemplate.class);
		cluster.ask(cluster.self().name(), "charge")
			.payload("card number")
			.timeout(Eventually.TIMEOUT)
			.answerAsync(String.class);
		cluster.query("locate").payload("session id").timeout(Eventually.TIMEOUT).answersAsync(String.class);
		URI events = root(shared, "local.server.port", "/actuator/clusterconsole/events");
		eventually(() -> assertThat(get(events, "application/json").body()).contains("charge", "locate"));
		assertThat(get(events, "application/json").body()).doesNotContain("card number", "session id");
	}

	@Test
	void nothingIsServedUnlessTheConsoleIsEnabled() throws Exception {
		ConfigurableApplicationContext application = this.applications.run();
		URI root = root(application, "local.server.port", "/actuator/");
		assertThat(get(root.resolve("clusterconsole"), "text/html").statusCode()).isEqualTo(404);
		assertThat(get(root.resolve("clusterconsole/"), "text/html").statusCode()).isEqualTo(404);
		assertThat(get(root.resolve("clusterconsole/events"), "text/event-stream").statusCode()).isEqualTo(404);
	}

	@Test
	void thePageIsServed() throws Exception {
		assertPageIsServed(shared, "/actuator/clusterconsole");
	}

	@ParameterizedTest
	@Tag("ci")
	@ValueSource(strings = { "/app/actuator/clusterconsole server.servlet.context-path=/app",
			"/mvc/actuator/clusterconsole spring.mvc.servlet.path=/mvc",
			"/manage/console management.endpoints.web.base-path=/manage management.endpoints.web.path-mapping.clusterconsole=console",
			"/admin/actuator/clusterconsole management.server.port=0 management.server.base-path=/admin" })
	void thePageIsServedWhereverTheEndpointsAre(String pathAndProperties) throws Exception {
		List<String> words = List.of(pathAndProperties.split(" "));
		String[] properties = words.subList(1, words.size()).toArray(String[]::new);
		ConfigurableApplicationContext application = this.applications.withProperties(OPEN).run(properties);
		assertPageIsServed(application, words.get(0));
	}

	private static void assertPageIsServed(ConfigurableApplicationContext application, String path) throws Exception {
		String port = application.getEnvironment().containsProperty("local.management.port") ? "local.management.port"
				: "local.server.port";
		URI console = root(application, port, path);
		HttpResponse<String> entrance = get(console, "text/html,*/*;q=0.8");
		assertThat(entrance.statusCode()).isEqualTo(302);
		URI page = console.resolve(entrance.headers().firstValue("Location").orElseThrow());
		HttpResponse<String> answer = get(page, "text/html");
		assertThat(answer.statusCode()).isEqualTo(200);
		assertThat(answer.body()).contains("<script type=\"module\" src=\"console.js\">").doesNotContain("<!-- token");
		assertThat(answer.headers().firstValue("Content-Security-Policy").orElseThrow())
			.contains("default-src 'none'", "script-src 'self';", "frame-ancestors 'none'")
			.doesNotContain("unsafe");
		assertThat(get(page.resolve("console.js"), "*/*").statusCode()).isEqualTo(200);
		String settings = get(console, "application/json").body();
		assertThat(console.getPath()).endsWith("/" + JsonPath.<String>read(settings, "$.path"));
		assertThat(JsonPath.<List<String>>read(settings, "$.endpoints.cluster.methods")).containsExactly("GET");
		eventually(() -> assertThat(
				JsonPath.<List<String>>read(get(page.resolve("overview"), "application/json").body(), "$..console"))
			.containsExactly(page.toString()));
		try (BufferedReader stream = stream(page.resolve("events"), "0")) {
			assertThat(stream.readLine()).startsWith("retry: ");
		}
	}

	@Test
	void theJobsModuleAddsItsSectionsAndEvents() throws Exception {
		URI root = root(shared, "local.server.port", "/actuator/");
		eventually(() -> assertThat(get(root.resolve("clusterconsole/events"), "application/json").body())
			.contains("1 reachable, 1 required"));
		String cluster = get(root.resolve("cluster"), "application/json").body();
		assertThat(JsonPath.<String>read(cluster, "$.quorum.state")).isEqualTo("present");
		assertThat(JsonPath.<List<?>>read(cluster, "$.jobs")).isEmpty();
	}

	@Test
	void theConsoleWorksWithoutTheJobsModule() {
		new WebApplicationContextRunner().withClassLoader(new FilteredClassLoader("io.membership.jobs"))
			.withConfiguration(
					AutoConfigurations.of(MembershipAutoConfiguration.class, MembershipEndpointAutoConfiguration.class,
							MembershipHistoryAutoConfiguration.class, MembershipConsoleEndpointAutoConfiguration.class))
			.withPropertyValues("management.endpoint.clusterconsole.access=READ_ONLY",
					"membership.bind-address=127.0.0.1", "membership.bind-port=0",
					"management.endpoints.web.exposure.include=*")
			.run((context) -> {
				assertThat(context).hasSingleBean(HistoryLifecycle.class)
					.hasSingleBean(ClusterConsoleEndpoint.class)
					.doesNotHaveBean(CoordinationRecorder.class);
				assertThat(context.getBean(ClusterEndpoint.class).cluster(null, null, null).sections()).isEmpty();
			});
	}

	@Test
	@Tag("ci")
	void scriptsAreCachedByBrowsersAndNoOtherFileIsServed() throws Exception {
		ConfigurableApplicationContext application = this.applications.run(OPEN,
				"management.endpoint.cluster.access=none");
		URI page = root(application, "local.server.port", "/actuator/clusterconsole/");
		HttpResponse<String> script = get(page.resolve("console.js"), "*/*");
		assertThat(script.headers().firstValue("Content-Type")).hasValue("text/javascript;charset=UTF-8");
		assertThat(script.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
		HttpRequest again = HttpRequest.newBuilder(page.resolve("console.js"))
			.header("If-None-Match", script.headers().firstValue("ETag").orElseThrow())
			.build();
		assertThat(HTTP.send(again, HttpResponse.BodyHandlers.ofString()).statusCode()).isEqualTo(304);
		for (String other : List.of("index.html", "ConsoleFiles.class", "none.js", "..%2Fx.js", "a/b.js", "overview",
				"events")) {
			assertThat(get(URI.create(page + other), "*/*").statusCode()).as(other).isGreaterThanOrEqualTo(400);
		}
	}

	@Test
	void aStreamContinuesAfterTheLastEventThatTheReaderKnows() throws Exception {
		URI events = root(shared, "local.server.port", "/actuator/clusterconsole/events");
		Cluster cluster = shared.getBean(Cluster.class);
		cluster.publish("first", new byte[0], false).join();
		String id;
		try (BufferedReader stream = stream(events, "x")) {
			id = idOf("first", stream);
			cluster.publish("second", "<b>".getBytes(StandardCharsets.UTF_8), false).join();
			idOf("second", stream);
		}
		try (BufferedReader stream = stream(events, id)) {
			assertThat(stream.readLine()).startsWith("retry: ");
			assertThat(stream.readLine()).isEmpty();
			assertThat(stream.readLine()).isEqualTo("id: " + (Long.parseLong(id) + 1));
		}
		eventually(() -> assertThat(JsonPath.<List<String>>read(get(URI.create(events + "?after=" + id), "*/*").body(),
				"$.events[?(@.kind == 'event')].text"))
			.containsExactly("<b>"));
	}

	@Test
	@Tag("ci")
	void aFilterThatBuffersResponsesDoesNotHoldBackTheStream() throws Exception {
		ConfigurableApplicationContext application = this.applications.run(OPEN, "etags=true");
		URI events = root(application, "local.server.port", "/actuator/clusterconsole/events");
		assertThat(get(events, "application/json").headers().firstValue("ETag")).isPresent();
		try (BufferedReader stream = stream(events, "0")) {
			application.getBean(Cluster.class).publish("deploy", new byte[0], false).join();
			assertThat(idOf("deploy", stream)).containsOnlyDigits();
		}
	}

	@Test
	void readOnlyAccessShowsTheHistoryAndSendsNothing() throws Exception {
		URI events = root(shared, "local.server.port", "/actuator/clusterconsole/events");
		assertThat(get(events, "application/json").body()).contains("\"events\":[");

		HttpRequest send = HttpRequest.newBuilder(events.resolve("../cluster/events"))
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString("{\"name\": \"deploy\"}"))
			.build();
		assertThat(HTTP.send(send, HttpResponse.BodyHandlers.ofString()).statusCode()).isEqualTo(405);
	}

	@Test
	@Tag("ci")
	void anOpenStreamDoesNotDelayShutdown() throws Exception {
		ConfigurableApplicationContext application = this.applications.run(OPEN, "server.shutdown=graceful",
				"spring.lifecycle.timeout-per-shutdown-phase=5m");
		try (BufferedReader stream = stream(root(application, "local.server.port", "/actuator/clusterconsole/events"),
				"0")) {
			assertThat(stream.readLine()).startsWith("retry: ");
			application.close();
			assertThat(stream.lines()).allMatch((line) -> line.isEmpty() || line.matches("(id|data|retry)?:.*"));
		}
	}

	private static String idOf(String event, BufferedReader stream) throws IOException {
		String id = "";
		for (String line = stream.readLine(); line != null; line = stream.readLine()) {
			if (line.startsWith("id: ")) {
				id = line.substring("id: ".length());
			}
			if (line.contains("\"name\":\"" + event + "\"")) {
				return id;
			}
		}
		throw new AssertionError("The stream has ended before " + event);
	}

	private static BufferedReader stream(URI events, String lastEventId) throws Exception {
		HttpRequest request = HttpRequest.newBuilder(events)
			.header("Accept", "text/event-stream")
			.header("Last-Event-ID", lastEventId)
			.timeout(Eventually.TIMEOUT)
			.build();
		HttpResponse<InputStream> response = HTTP.send(request, HttpResponse.BodyHandlers.ofInputStream());
		assertThat(response.statusCode()).isEqualTo(200);
		return new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
	}

	private static HttpResponse<String> get(URI address, String accept) throws IOException, InterruptedException {
		return HTTP.send(HttpRequest.newBuilder(address).header("Accept", accept).build(),
				HttpResponse.BodyHandlers.ofString());
	}

	private static URI root(ConfigurableApplicationContext application, String port, String path) {
		return URI.create("http://127.0.0.1:" + application.getEnvironment().getRequiredProperty(port) + path);
	}

	private static TestApplications webApplications() {
		return TestApplications.of(Application.class)
			.withBuilder((builder) -> builder.web(WebApplicationType.SERVLET))
			.withProperties("server.port=0", "membership.profile=local", "management.endpoints.web.exposure.include=*");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		SecurityFilterChain open(HttpSecurity http) {
			return http.securityMatcher("/unused").build();
		}

		@Bean
		@ConditionalOnBooleanProperty("etags")
		ShallowEtagHeaderFilter etagFilter() {
			return new ShallowEtagHeaderFilter();
		}

	}

}
