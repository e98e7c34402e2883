package io.membership.jobs.autoconfigure;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.membership.jobs.OnOwner;
import io.membership.testing.ApplicationProcess;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests processes with a job that share their {@code membership.node-name}. */
@Tag("ci")
class ClonedProcessTests {

	private static final String RUN = "The job is running";

	@TempDir
	private Path folder;

	private final List<ApplicationProcess> processes = new ArrayList<>();

	@AfterEach
	void end() {
		this.processes.forEach(ApplicationProcess::close);
	}

	@Test
	@Verifies("startup-namesake")
	void aWaitingProcessEndsOnSigtermOrStartsWhenTheFirstHasStopped() {
		ApplicationProcess first = launch("first", "");
		eventually(() -> assertThat(first.log()).contains(RUN));
		ApplicationProcess terminated = launch("terminated", first.address());
		ApplicationProcess successor = launch("successor", first.address());
		for (ApplicationProcess clone : List.of(terminated, successor)) {
			eventually(() -> assertThat(clone.log())
				.contains("The instance at " + first.address() + " has the same name as this member"));
		}
		terminate(terminated);
		assertThat(terminated.log()).doesNotContain(RUN);
		assertThat(successor.log()).doesNotContain(RUN, " Started ");
		terminate(first);
		eventually(() -> assertThat(successor.log()).contains(RUN));
	}

	private ApplicationProcess launch(String name, String seed) {
		ApplicationProcess application = new ApplicationProcess(this.folder, name, Billing.class.getName(),
				System.getProperty("java.class.path"), Map.of("spring.application.name", "billing",
						"membership.node-name", "ubuntu", "membership.join", seed));
		this.processes.add(application);
		application.launch();
		return application;
	}

	private static void terminate(ApplicationProcess application) {
		application.process().terminate();
		application.process().awaitExit();
	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class Billing {

		static void main(String[] arguments) {
			SpringApplication.run(Billing.class, arguments);
		}

		@OnOwner("billing")
		@Scheduled(fixedDelay = 200)
		void bill() {
			System.out.println(RUN);
		}

	}

}
