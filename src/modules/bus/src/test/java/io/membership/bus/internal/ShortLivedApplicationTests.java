package io.membership.bus.internal;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.membership.bus.RemoteEvent;
import io.membership.bus.RemoteEventsLostEvent;
import io.membership.cluster.Cluster;
import io.membership.gossip.SeedProvider;
import io.membership.testing.TestProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.util.Assert;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Applications that publish events and end before they have joined. */
@Tag("slow")
class ShortLivedApplicationTests {

	@ParameterizedTest
	@ValueSource(strings = { "close", "SIGTERM" })
	void anApplicationWaitsForItsSeedsAtShutdown(String end, @TempDir Path folder) {
		try (ConfigurableApplicationContext server = application("server").run()) {
			int port = server.getBean(Cluster.class).memberlist().localMember().address().getPort();
			try (TestProcess job = TestProcess.start("job", folder.resolve("job.log"),
					List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
							"-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
							Job.class.getName(), "127.0.0.1:" + port, end))) {
				job.allowExit();
				await("the event").until(() -> job.log().contains("Published"));
				if (end.equals("SIGTERM")) {
					job.terminate();
				}
				job.awaitExit();
				assertThat(job.log()).doesNotContain("may miss them");
				eventually(() -> assertThat(server.getBean(Application.class).received).containsExactly(new Done(1)));
			}
		}
	}

	@Test
	void eventsFromTheInitializationOfBeansBeyondTheLimitAreReportedAsLost() {
		try (ConfigurableApplicationContext server = application("server").run()) {
			int port = server.getBean(Cluster.class).memberlist().localMember().address().getPort();
			application("job").sources(Migration.class).properties("membership.join=127.0.0.1:" + port).run().close();
			Application application = server.getBean(Application.class);
			eventually(() -> assertThat(application.lost).hasValue(36));
			assertThat(application.large).hasValue(4);
		}
	}

	private static SpringApplicationBuilder application(String name) {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", "membership.bind-address=127.0.0.1", "membership.bind-port=0",
					"membership.node-name=" + name);
	}

	@RemoteEvent
	record Done(int rows) {
	}

	@RemoteEvent
	record Large(String text) {
	}

	static class Migration {

		Migration(ApplicationEventPublisher events) {
			for (int i = 0; i < 40; i++) {
				events.publishEvent(new Large("x".repeat(1_000_000)));
			}
		}

	}

	static final class Job {

		public static void main(String[] args) throws InterruptedException {
			CompletableFuture<List<String>> seeds = new CompletableFuture<>();
			// On loopback, an empty list would make the member the first of its cluster.
			SeedProvider provider = () -> {
				Assert.state(seeds.isDone(), "The registry is unavailable");
				return seeds.join();
			};
			try (ConfigurableApplicationContext context = application("job")
				.properties("membership.encryption.required=false")
				.initializers((initial) -> ((GenericApplicationContext) initial).registerBean(SeedProvider.class,
						() -> provider))
				.run()) {
				context.publishEvent(new Done(1));
				seeds.completeOnTimeout(List.of(args[0]), 2, TimeUnit.SECONDS);
				System.out.println("Published");
				if (args[1].equals("SIGTERM")) {
					new CountDownLatch(1).await();
				}
			}
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		private final List<Done> received = new CopyOnWriteArrayList<>();

		private final AtomicLong large = new AtomicLong();

		private final AtomicLong lost = new AtomicLong();

		@EventListener(Large.class)
		void large() {
			this.large.incrementAndGet();
		}

		@EventListener
		void lost(RemoteEventsLostEvent event) {
			this.lost.addAndGet(event.getCount());
		}

		@EventListener
		void done(Done event) {
			this.received.add(event);
		}

	}

}
