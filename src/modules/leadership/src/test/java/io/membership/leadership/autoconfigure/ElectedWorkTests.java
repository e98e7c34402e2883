package io.membership.leadership.autoconfigure;

import java.util.concurrent.atomic.AtomicInteger;

import io.membership.leadership.LeaderElected;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** Scheduled work that follows a role, on a single instance. */
class ElectedWorkTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class);

	@Test
	void aRunThatIsDueAtStartupTakesPlaceOnce() {
		ConfigurableApplicationContext context = this.applications.run();
		Work work = context.getBean(Work.class);
		await("the work").until(() -> work.runs() > 0);
		assertThat(work.runs()).isOne();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

		@Bean
		Work work() {
			return new Work();
		}

	}

	static class Work {

		private final AtomicInteger runs = new AtomicInteger();

		@LeaderElected("reports")
		@Scheduled(fixedRateString = "1h")
		void run() {
			this.runs.incrementAndGet();
		}

		int runs() {
			return this.runs.get();
		}

	}

}
