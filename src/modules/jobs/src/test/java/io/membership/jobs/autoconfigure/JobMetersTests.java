package io.membership.jobs.autoconfigure;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import io.membership.jobs.OnOwner;
import io.membership.jobs.internal.actuate.JobMeters;
import io.membership.spring.internal.spi.MeterDefinition;
import io.membership.testing.TestApplications;
import io.membership.testing.WatchedSeries;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static io.membership.testing.Eventually.await;

/** Causes the condition behind each meter with two applications. */
@org.junit.jupiter.api.Tag("ci")
class JobMetersTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local", "membership.quorum.size=2", "membership.quorum.grace=0s");

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void eachSeriesFollowsItsCondition(CapturedOutput output) {
		ConfigurableApplicationContext self = this.applications.withSources(Work.class).start("self");
		Work work = self.getBean(Work.class);
		WatchedSeries series = watch(self.getBean(MeterRegistry.class));
		await("a missed trigger").until(() -> output.toString().contains("waits until the owner"));

		series.assertRise(() -> this.applications.start("peer"), "quorum", "job.owner", "job.runs:late",
				"job.runs:skipped", "job.runs:started");

		CountDownLatch entered = work.entered();
		CompletableFuture<?> call = CompletableFuture.runAsync(work::block, new SimpleAsyncTaskExecutor());
		await("the call").until(() -> entered.getCount() == 0);
		series.assertRise(() -> series.assertFall(this.applications.get("peer")::close, "quorum", "job.owner"),
				"job.runs:interrupted");
		await("the end of the call").until(call::isDone);

		series.assertAllMoved();
	}

	private static WatchedSeries watch(MeterRegistry registry) {
		WatchedSeries series = new WatchedSeries((what, condition) -> await(what).until(condition::getAsBoolean));
		for (MeterDefinition meter : JobMeters.DEFINITIONS) {
			for (Tags tags : meter.tagCombinations()) {
				series.add(meter.name(), tags.stream().map(Tag::getValue),
						() -> registry.get(meter.name()).tags(tags).meter().measure().iterator().next().getValue());
			}
		}
		return series;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

	}

	static class Work {

		private final CountDownLatch entered = new CountDownLatch(1);

		CountDownLatch entered() {
			return this.entered;
		}

		@OnOwner("billing")
		@Scheduled(fixedRateString = "1d")
		void daily() {
		}

		@OnOwner(value = "billing", skipIfMissed = true)
		@Scheduled(fixedRateString = "1d")
		void onTimeOnly() {
		}

		@OnOwner("billing")
		@Scheduled(fixedRate = 100)
		void frequent() {
		}

		@OnOwner("billing")
		@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
		void block() {
			this.entered.countDown();
			try {
				new CountDownLatch(1).await();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}

	}

}
