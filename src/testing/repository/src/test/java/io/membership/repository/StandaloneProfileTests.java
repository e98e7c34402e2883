package io.membership.repository;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.gossip.Memberlist;
import io.membership.gossip.SeedProvider;
import io.membership.jobs.OnOwner;
import io.membership.seeds.FileSeeds;
import io.membership.testing.Ports;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Starts an application with the standalone profile of Getting started, while its sources
 * of seeds are unavailable. It has a job, so its startup depends on the search for seeds.
 */
@Tag("ci")
class StandaloneProfileTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class, Job.class);

	@TempDir
	private Path folder;

	@Test
	void aJobRunsAlthoughTheNameServerIsSilent() throws IOException {
		try (DatagramSocket nameServer = new DatagramSocket(new InetSocketAddress("127.0.0.1", 0))) {
			assertRunsAlone(this.applications, """
					membership.seeds.dns=shop.example.
					membership.seeds.srv=_gossip._tcp.shop.example.
					membership.seeds.name-servers=127.0.0.1:%s
					""".formatted(nameServer.getLocalPort()));
		}
	}

	/** Omits mDNS, which would send to the network if the profile left it on. */
	@Test
	void aJobRunsAlthoughTheOtherSourcesOfSeedsAreMissing() throws IOException {
		TestApplications withProvider = this.applications.withInitializer((context) -> context
			.registerBean(SeedProvider.class, () -> new FileSeeds(this.folder.resolve("missing.txt"))));
		assertRunsAlone(withProvider, """
				membership.join[0]=127.0.0.1:%s
				membership.seeds.file=missing.txt
				membership.seeds.jdbc.enabled=true
				membership.seeds.discovery-client=true
				""".formatted(Ports.reserve()));
	}

	private void assertRunsAlone(TestApplications applications, String seeds) throws IOException {
		Files.writeString(this.folder.resolve("application.properties"),
				"spring.application.name=shop\nmembership.encryption.keys=${GOSSIP_KEY}\n" + seeds);
		Files.writeString(this.folder.resolve("application-standalone.yml"),
				GettingStartedTests.block(GettingStartedTests.PAGE, "Run alone", "yaml"));
		ApplicationContext context = applications.startAlone("a", "spring.config.location=" + this.folder.toUri(),
				"spring.profiles.active=standalone");
		assertThat(context.getBean(Memberlist.class).config().seeds()).satisfies((config) -> {
			assertThat(config.addresses()).isEmpty();
			assertThat(config.provider()).isNull();
		});
		eventually(() -> assertThat(context.getBean(Job.class).executions()).isPositive());
	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

	}

	static class Job {

		private final AtomicInteger executions = new AtomicInteger();

		@OnOwner("report")
		@Scheduled(fixedDelayString = "100ms")
		void run() {
			this.executions.incrementAndGet();
		}

		int executions() {
			return this.executions.get();
		}

	}

}
