package io.membership.compatibility;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.membership.testing.ApplicationProcess;
import io.membership.testing.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Reactive and secured applications. */
class WebTests {

	private static final Map<String, Object> OPEN = Map.of("management.endpoint.cluster.access", "unrestricted",
			"spring.security.user.name", "ann", "spring.security.user.password", "secret", "spring.security.user.roles",
			"OPERATOR", "management.endpoint.clusterconsole.access", "read-only");

	private static final String OPERATOR = "Basic "
			+ Base64.getEncoder().encodeToString("ann:secret".getBytes(StandardCharsets.UTF_8));

	private static final HttpClient HTTP = HttpClient.newHttpClient();

	private static final Map<String, String> EVENT = Map.of("name", "deploy", "payload", "v7");

	@Test
	@Tag("ci")
	void aReactiveApplicationAnswersAndIsRegisteredWithItsPort() throws Exception {
		try (Applications applications = new Applications()) {
			ApplicationProcess application = applications.start("webflux", MemberApplication.class, OPEN);
			assertThat(application.actuator().get("cluster").get("counts").get("alive").asInt()).isEqualTo(1);
			assertThat(application.actuator().send("POST", "cluster/events", EVENT).statusCode()).isLessThan(300);
			assertThat(application.actuator().send("GET", "cluster?status=odd", null).statusCode()).isEqualTo(400);
			assertThat(application.http().get("versions").toString()).contains("4.2.");
			eventually(() -> assertThat(application.actuator().get("clusterservices/catalog/app-0").toString())
				.contains("\"port\":" + application.httpPort(), "passing"));
		}
	}

	@Test
	@Tag("slow")
	void springSecurityKeepsAnonymousUsersFromTheEndpointsAndAFilterChainLetsOperatorsIn() throws Exception {
		try (Applications applications = new Applications()) {
			ApplicationProcess byDefault = applications.start("security", MemberApplication.class, OPEN);
			ApplicationProcess secured = applications.start("security", SecuredApplication.class, OPEN);
			assertThat(publish(byDefault).statusCode()).isEqualTo(401);
			assertThat(publish(secured).statusCode()).isEqualTo(401);
			assertThat(secured.actuator().send("GET", "cluster", null).statusCode()).isEqualTo(401);
			assertThat(secured.actuator().send("GET", "health/liveness", null).statusCode()).isEqualTo(200);
			assertThat(publishAsOperator(secured)).isBetween(200, 299);
		}
	}

	@Test
	@Tag("slow")
	void aReactiveApplicationHasTheConsoleAndItsStreamOfEvents() throws Exception {
		try (Applications applications = new Applications()) {
			ApplicationProcess application = applications.start("webflux", MemberApplication.class, OPEN);
			HttpResponse<String> entrance = send(request(application, "clusterconsole").header("Accept", "text/html"));
			assertThat(entrance.statusCode()).isEqualTo(302);
			assertThat(entrance.headers().firstValue("Location")).hasValue("clusterconsole/");
			HttpResponse<String> page = send(request(application, "clusterconsole/").header("Accept", "text/html"));
			assertThat(page.body()).contains("src=\"console.js\"");
			assertThat(page.headers().firstValue("Content-Security-Policy").orElse("")).contains("script-src 'self'");
			assertThat(send(request(application, "clusterconsole/console.js")).statusCode()).isEqualTo(200);
			assertThat(publish(application).statusCode()).isEqualTo(200);
			HttpRequest stream = request(application, "clusterconsole/events").header("Accept", "text/event-stream")
				.build();
			try (Stream<String> lines = HTTP.send(stream, HttpResponse.BodyHandlers.ofLines()).body()) {
				assertThat(lines.anyMatch((line) -> line.contains("\"name\":\"deploy\""))).isTrue();
			}
		}
	}

	@Test
	@Tag("slow")
	void theConsoleSendsTheTokenThatSpringSecurityRequires() throws Exception {
		try (Applications applications = new Applications()) {
			ApplicationProcess application = applications.start("security", MemberApplication.class, OPEN);
			assertThat(send(request(application, "clusterconsole/")).statusCode()).isEqualTo(401);
			HttpResponse<String> page = send(request(application, "clusterconsole/").header("Authorization", OPERATOR));
			Matcher token = Pattern.compile("name=\"_csrf\" content=\"([^\"]+)\"").matcher(page.body());
			assertThat(token.find()).isTrue();
			String session = page.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0];
			HttpRequest.Builder event = request(application, "cluster/events").header("Cookie", session)
				.header("Authorization", OPERATOR)
				.header("Content-Type", "application/json")
				.POST(HttpRequest.BodyPublishers.ofString(Json.write(EVENT)));
			assertThat(send(event.copy()).statusCode()).isIn(401, 403);
			assertThat(send(event.copy().header("X-CSRF-TOKEN", token.group(1))).statusCode()).isEqualTo(200);
		}
	}

	private static HttpRequest.Builder request(ApplicationProcess application, String path) {
		return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + application.httpPort() + "/actuator/" + path));
	}

	private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
		return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
	}

	private static int publishAsOperator(ApplicationProcess application) throws Exception {
		return send(request(application, "cluster/events").header("Authorization", OPERATOR)
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(Json.write(EVENT)))).statusCode();
	}

	private static HttpResponse<String> publish(ApplicationProcess application) {
		return application.actuator().send("POST", "cluster/events", EVENT);
	}

}
