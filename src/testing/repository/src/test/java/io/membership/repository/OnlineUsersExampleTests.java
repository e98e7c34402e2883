package io.membership.repository;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.spring.ClusterTemplate;
import io.membership.testing.DocumentExamples;
import io.membership.testing.Eventually;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs the example {@code OnlineUsers} of the guide to member events. */
@Tag("ci")
class OnlineUsersExampleTests {

	private static URLClassLoader examples;

	private static Class<?> example;

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class, example)
		.withProperties("spring.config.name=none");

	@BeforeAll
	static void compile(@TempDir Path classes) throws Exception {
		examples = DocumentExamples.load(classes, "OnlineUsers");
		example = examples.loadClass("OnlineUsers");
	}

	@AfterAll
	static void closeExamples() throws IOException {
		examples.close();
	}

	@Test
	void theResultIsRightAfterAPauseAndARestart() {
		this.applications.start("a");
		ConfigurableApplicationContext b = this.applications.start("b");
		call("a", "signIn", "ann");
		call("b", "signIn", "bob");
		awaitResult("{a=[ann], b=[bob]}", "a", "b");

		CountDownLatch resumed = new CountDownLatch(1);
		InternalMemberlist.of(b.getBean(Memberlist.class))
			.runtime()
			.execute(() -> Eventually.blockUntil(resumed, "the end of the pause"));
		try {
			call("a", "signOut", "ann");
			call("a", "signIn", "amy");
			awaitResult("{a=[amy]}", "a");
			ClusterTemplate a = this.applications.get("a").getBean(ClusterTemplate.class);
			await("the failure").until(() -> a.member("b").orElseThrow().hasFailed());
		}
		finally {
			resumed.countDown();
		}
		awaitResult("{a=[amy], b=[bob]}", "a", "b");

		b.close();
		this.applications.start("b");
		awaitResult("{a=[amy], b=[]}", "a", "b");
	}

	@Test
	void itRunsAloneWithTheSettingsOfTheReadmeAndTheProfileOfGettingStarted(@TempDir Path config) throws IOException {
		Files.writeString(config.resolve("application.yml"),
				yamlAfter("application.yml", "../../../README.md") + "membership.encryption.required: true\n");
		Files.writeString(config.resolve("application-standalone.yml"),
				yamlAfter("application-standalone.yml", "../../docs/getting-started.md"));
		MemberlistConfig settings = this.applications
			.startAlone("a", "spring.config.name=application", "spring.config.location=" + config.toUri(),
					"spring.profiles.active=standalone")
			.getBean(Memberlist.class)
			.config();
		assertThat(settings.seeds().addresses()).isEmpty();
		assertThat(this.applications.get("a").getBean(ClusterTemplate.class).self().tags()).containsKey("zone");
		call("a", "signIn", "ann");
		awaitResult("{a=[ann]}", "a");
	}

	private static String yamlAfter(String fileName, String document) throws IOException {
		Matcher block = Pattern.compile("(?s)" + Pattern.quote(fileName) + ".*?```yaml\n(.*?)```")
			.matcher(Files.readString(Path.of(document)));
		assertThat(block.find()).isTrue();
		return block.group(1);
	}

	private void awaitResult(String expected, String... instances) {
		for (String instance : instances) {
			eventually(() -> {
				Map<String, Object> result = new TreeMap<>(this.<Map<String, ?>>call(instance, "byInstance"));
				result.replaceAll((member, users) -> ReflectionTestUtils.getField(users, "names"));
				assertThat(result).hasToString(expected);
			});
		}
	}

	private <T> T call(String instance, String method, Object... arguments) {
		Object users = this.applications.get(instance).getBean(example);
		return ReflectionTestUtils.invokeMethod(users, method, arguments);
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
