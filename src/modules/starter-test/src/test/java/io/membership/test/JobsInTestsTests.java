package io.membership.test;

import java.util.concurrent.atomic.AtomicInteger;

import io.membership.jobs.OnOwner;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** The configuration file has seeds and a quorum, as in production. */
@SpringBootTest
@Import(JobsInTestsTests.Reports.class)
class JobsInTestsTests {

	@Test
	void anApplicationInATestOwnsItsJobsWithoutSettings(@Autowired Reports reports) {
		AtomicInteger sent = reports.sent();
		await("the job").until(() -> {
			reports.send();
			return sent.get() > 0;
		});
		assertThat(sent).hasValue(1);
	}

	@EnableScheduling
	static class Reports {

		private final AtomicInteger sent = new AtomicInteger();

		@OnOwner("mail")
		@Scheduled(initialDelayString = "365d", fixedRateString = "365d")
		void send() {
			this.sent.incrementAndGet();
		}

		AtomicInteger sent() {
			return this.sent;
		}

	}

}
