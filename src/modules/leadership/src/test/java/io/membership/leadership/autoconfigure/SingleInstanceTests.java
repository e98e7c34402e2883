package io.membership.leadership.autoconfigure;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.leadership.internal.session.HeldLock;
import io.membership.leadership.internal.session.SessionKeeper;
import io.membership.testing.ExpectedError;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class SingleInstanceTests {

	private Applications applications;

	@BeforeEach
	void create(@TempDir Path directory) {
		this.applications = new Applications(directory);
	}

	@AfterEach
	void stop() {
		this.applications.close();
	}

	@Test
	@ExpectedError("led as a single instance")
	void anInstanceWithoutSeedsLeadsUntilItMeetsAnother(CapturedOutput output) throws IOException {
		ConfigurableApplicationContext first = this.applications.start("one");
		HeldLock lock = assertLeadsAndLocks(first);
		assertThat(output).contains("leads all roles, because it has no seeds");
		ConfigurableApplicationContext second = this.applications.start("two");
		await("the error").until(() -> output.getAll().contains("but has discovered the member two"));
		assertThat(lock.isValid()).isFalse();
		assertThat(this.applications.token()).isZero();
		this.applications.stop(second);
		await("the problem").until(() -> Applications.health(first).getStatus().equals(Status.UNKNOWN));
		assertThat(Applications.health(first).getDetails().get("problem")).asString()
			.contains("membership.leadership.voters");
		assertThat(this.applications.token()).isZero();
	}

	@Test
	@Tag("ci")
	void withMembershipDisabledAnInstanceLeadsRegardlessOfItsOtherSettings(CapturedOutput output) throws IOException {
		assertLeadsAndLocks(this.applications.start("one", "membership.enabled=false", Applications.VOTERS,
				"membership.join=127.0.0.1:1", "membership.leadership.ssl.bundle=missing"));
		assertThat(output).contains("leads all roles, because membership is disabled");
	}

	@Test
	@Tag("slow")
	void tooFewVotersAreReportedInHealthAndLog(CapturedOutput output) {
		ConfigurableApplicationContext context = this.applications.start("one", Applications.VOTERS,
				"membership.leadership.lease=2s");
		await("the warning")
			.until(() -> output.getAll().contains("cannot acquire any role: waiting for the voters [three, two]"));
		assertThat(Applications.health(context).getStatus()).isEqualTo(Status.UNKNOWN);
		assertThat(this.applications.token()).isZero();
	}

	private static HeldLock assertLeadsAndLocks(ConfigurableApplicationContext context) throws IOException {
		AtomicInteger written = new AtomicInteger();
		context.getBean(Applications.Reports.class).write(written);
		assertThat(written).hasValue(1);
		assertThat(Applications.health(context).getDetails()).containsEntry("standalone", true);
		SessionKeeper sessions = context.getBean(SessionKeeper.class);
		HeldLock lock = sessions.tryLock("free").orElseThrow();
		assertThat(sessions.tryLock("free")).isEmpty();
		return lock;
	}

}
