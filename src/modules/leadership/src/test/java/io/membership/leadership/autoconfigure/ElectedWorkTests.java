package io.membership.leadership.autoconfigure;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.jobs.internal.JobsRuntime;
import io.membership.leadership.LeaderElected;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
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
		assertThat(context.getBean(JobsRuntime.class).coordination().lastRun("leader:reports/")).isPresent();
	}

	@Test
	@Tag("ci")
	@ExtendWith(OutputCaptureExtension.class)
	void aNewLeaderSkipsATriggerThatAnEarlierRunCovers(CapturedOutput output) {
		Work work = this.applications.withSources(EarlierRun.class).run().getBean(Work.class);
		await("the trigger").until(() -> work.runs() > 0 || output.getAll().contains("because it already ran"));
		assertThat(work.runs()).isZero();
	}

	/** Records a run, as the report of a former leader does, before scheduling starts. */
	record EarlierRun(JobsRuntime jobs) {

		@Order(0)
		@EventListener(ContextRefreshedEvent.class)
		void recordRun() {
			this.jobs.coordination().recordRun("leader:reports/", Instant.now());
			await("the last runs").until(this.jobs.coordination()::isCaughtUp);
		}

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
