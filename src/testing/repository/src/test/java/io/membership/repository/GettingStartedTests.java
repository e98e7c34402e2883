package io.membership.repository;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.testing.ApplicationProcess;
import io.membership.testing.JsonApi;
import io.membership.testing.Ports;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.skyscreamer.jsonassert.JSONAssert;
import org.skyscreamer.jsonassert.JSONCompareMode;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Follows Getting started, and starts the configuration of the production checklist. */
@Tag("ci")
class GettingStartedTests {

	static final String PAGE = "../../docs/getting-started.md";

	private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);

	private static final Pattern EVENT = Pattern.compile("^(Joined|Updated|Left|Failed): ");

	/** Matches class path entries that a reader of the page does not have. */
	private static final Pattern OPTIONAL_MODULE = Pattern.compile("[/\\\\](src[/\\\\]modules|sample-app"
			+ "|membership-(agent|bus|channels|console|discovery|jobs|spring-boot-starter-test))[/\\\\]");

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class).withWebServer();

	@TempDir
	private Path folder;

	private Supplier<String> seeds = () -> "";

	@Test
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The leave needs SIGTERM")
	void eachStepShowsWhatThePagePrints() throws IOException {
		try (ExampleApplication example = new ExampleApplication(this.folder, "MemberListener", "ColorController");
				ApplicationProcess first = instance(example, "shop-laptop-7946");
				ApplicationProcess second = instance(example, "shop-laptop-7956")) {
			this.seeds = () -> first.address() + "," + second.address();
			first.launch();
			second.start();
			first.awaitReady();
			String printed = block(PAGE, "Run two instances", "text");
			awaitEvents(first, printed);

			assertThat(block(PAGE, "Change a tag", "bash")).contains("-X PUT localhost:8081/color/blue");
			second.http().put("color/blue");
			printed += block(PAGE, "Change a tag", "text");
			awaitEvents(first, printed);

			String response = block(PAGE, "Inspect the cluster", "json").replace("127.0.0.1:7946", first.address())
				.replace("127.0.0.1:7956", second.address());
			eventually(() -> JSONAssert.assertEquals(response, first.actuator().get("cluster").toString(),
					JSONCompareMode.STRICT_ORDER));

			second.process().terminate();
			second.process().awaitExit();
			printed += block(PAGE, "Stop an instance", "text");
			awaitEvents(first, printed);

			second.start();
			await("the join").until(() -> first.actuator().get("cluster").at("/counts/alive").asInt() == 2);
			second.kill();
			printed += block(PAGE, "Kill an instance", "text");
			awaitEvents(first, printed);

			List<String> meters = block(PAGE, "Read the metrics", "text").lines().toList();
			eventually(() -> assertThat(first.actuator().send("GET", "prometheus", null).body().lines())
				.containsAll(meters));
		}
	}

	@Test
	void theProductionConfigurationStartsAMemberWithItsEndpoints() throws IOException {
		JsonApi http = TestApplications.http(this.applications.run("GOSSIP_KEY=" + KEY,
				"GOSSIP_SEEDS=127.0.0.1:" + Ports.reserve(),
				"spring.config.location=" + configuration("../../docs/guides/monitoring.md", "Production checklist")));
		assertThat(http.get("actuator/cluster").path("name").asString()).isEqualTo("shop-production");
		assertThat(List.of("health", "prometheus", "clusterdiagnosis"))
			.allMatch((endpoint) -> http.respondsWithOk("actuator/" + endpoint));
	}

	/** Replaces only the page's fixed ports, and the host name in the member's name. */
	private ApplicationProcess instance(ExampleApplication example, String name) throws IOException {
		String classPath = Stream.of(example.classPath().split(File.pathSeparator))
			.filter(OPTIONAL_MODULE.asPredicate().negate())
			.collect(Collectors.joining(File.pathSeparator));
		Supplier<String> seeds = () -> this.seeds.get();
		return new ApplicationProcess(this.folder, name, ExampleApplication.MAIN_CLASS, classPath,
				Map.of("spring.config.location", configuration(PAGE, "Configure the member"), "GOSSIP_KEY", KEY,
						"membership.encryption.required", true, "membership.node-name", name, "membership.join",
						seeds));
	}

	private String configuration(String page, String heading) throws IOException {
		return Files.writeString(this.folder.resolve("application.yml"), block(page, heading, "yaml"))
			.toUri()
			.toString();
	}

	private static void awaitEvents(ApplicationProcess instance, String expected) {
		eventually(() -> assertThat(instance.log().lines().filter(EVENT.asPredicate()))
			.containsExactlyElementsOf(expected.lines().toList()));
	}

	/** Returns the first code block in a language after a heading. */
	static String block(String page, String heading, String language) throws IOException {
		return Pattern.compile("(?s)## " + heading + "\n.*?```" + language + "\n(.*?)```")
			.matcher(Files.readString(Path.of(page)))
			.results()
			.findFirst()
			.orElseThrow(() -> new AssertionError(page + " has no " + language + " block under " + heading))
			.group(1);
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
