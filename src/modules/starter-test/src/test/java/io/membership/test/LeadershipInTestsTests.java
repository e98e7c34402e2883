package io.membership.test;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.jobs.OnOwner;
import io.membership.leadership.LeaderElected;
import io.membership.leadership.Leadership;
import io.membership.leadership.internal.session.HeldLock;
import io.membership.leadership.internal.session.SessionKeeper;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** The configuration file has seeds and votes, as in production. */
@SpringBootTest
@Import(LeadershipInTestsTests.Reports.class)
class LeadershipInTestsTests {

	@Test
	void anApplicationInATestLeadsAndLocksWithoutSettings(@Autowired Reports reports, @Autowired Leadership leadership,
			@Autowired SessionKeeper sessions) throws IOException {
		AtomicInteger written = new AtomicInteger();
		reports.write(written);
		assertThat(written).hasValue(1);
		assertThat(leadership.isLeader("reports")).isTrue();
		try (HeldLock lock = sessions.tryLock("free").orElseThrow()) {
			assertThat(lock.isValid()).isTrue();
		}
	}

	@Test
	void anApplicationInATestOwnsItsJobsWithoutSettings(@Autowired Reports reports) {
		AtomicInteger sent = new AtomicInteger();
		await("the job").until(() -> {
			reports.send(sent);
			return sent.get() > 0;
		});
		assertThat(sent).hasValue(1);
	}

	static class Reports {

		@OnOwner("mail")
		void send(AtomicInteger sent) {
			sent.incrementAndGet();
		}

		@LeaderElected("reports")
		void write(AtomicInteger written) {
			written.incrementAndGet();
		}

	}

}
