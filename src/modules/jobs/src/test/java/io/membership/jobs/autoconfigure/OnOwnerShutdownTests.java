package io.membership.jobs.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.jobs.OnOwner;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.spring.internal.spi.LocalNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** The owner is a separate process that receives SIGTERM in the middle of a run. */
@Tag("slow")
class OnOwnerShutdownTests {

	@ParameterizedTest
	@ValueSource(strings = { "serf", "memberlist" })
	void theJobMovesOnlyAfterTheRunHasEnded(String protocol, @TempDir Path folder) throws Exception {
		Path log = folder.resolve("log");
		Process owner = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Blocking.class.getName(),
				protocol)
			.redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		try {
			await("the run").until(() -> Files.readString(log).matches("(?s).*running on \\d+;.*"));
			String port = Files.readString(log).replaceAll("(?s).*running on (\\d+);.*", "$1");
			try (ConfigurableApplicationContext next = run(Counting.class, protocol,
					"--membership.join=127.0.0.1:" + port, "--membership.wait-for-join=1m")) {
				owner.toHandle().destroy();
				await("the shutdown").until(() -> Files.readString(log).contains("The shutdown waits for"));
				assertThat(owner.waitFor(3, TimeUnit.SECONDS)).isFalse();
				assertThat(next.getBean(Counting.class).runs()).isZero();
				owner.getOutputStream().close();
				await("the next owner").until(() -> next.getBean(Counting.class).runs() > 0);
				assertThat(Files.readString(log)).contains("finished").doesNotContain("Interrupted");
			}
		}
		finally {
			owner.destroyForcibly().waitFor();
		}
	}

	private static ConfigurableApplicationContext run(Class<?> application, String protocol, String... more) {
		List<String> arguments = new ArrayList<>(
				List.of("--membership.bind-address=127.0.0.1", "--membership.bind-port=0",
						"--membership.protocol=" + protocol, "--membership.node-name=" + application.getSimpleName(),
						"--spring.main.keep-alive=true", "--spring.lifecycle.timeout-per-shutdown-phase=2m"));
		arguments.addAll(List.of(more));
		return new SpringApplicationBuilder(application).web(WebApplicationType.NONE)
			.run(arguments.toArray(String[]::new));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Blocking {

		private final LocalNode node;

		Blocking(ClusterRuntime runtime) {
			this.node = runtime.node();
		}

		@OnOwner("billing")
		@Scheduled(fixedRateString = "1h")
		void bill() throws IOException {
			System.out.println("running on " + this.node.memberlist().localMember().address().getPort() + ";");
			System.out.println("finished with " + System.in.read());
		}

		public static void main(String[] arguments) {
			run(Blocking.class, arguments[0]);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Counting {

		private final AtomicInteger runs = new AtomicInteger();

		@OnOwner("billing")
		@Scheduled(fixedDelay = 20)
		void bill() {
			this.runs.incrementAndGet();
		}

		int runs() {
			return this.runs.get();
		}

	}

}
