package io.membership.spring.internal.lifecycle;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;

import io.membership.gossip.AliveDelegate;
import io.membership.gossip.Membership;
import io.membership.testing.Eventually;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.awaitLatch;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** Startup with a delegate that takes its time to decide on the members. */
@Tag("ci")
class StartupDelegateTests {

	@RegisterExtension
	final TestApplications applications = TestApplications.of(Application.class);

	private final CountDownLatch asked = new CountDownLatch(1);

	private final CountDownLatch release = new CountDownLatch(1);

	@AfterEach
	void release() {
		this.release.countDown();
	}

	@ParameterizedTest
	@ValueSource(strings = { "serf", "memberlist" })
	void anApplicationIsReadyOnlyAfterItsDelegateHasDecidedOnTheMembers(String protocol) {
		this.applications.start("seed", "membership.protocol=" + protocol);
		CompletableFuture<Integer> membersWhenReady = CompletableFuture.supplyAsync(
				() -> startJoiner("membership.protocol=" + protocol).allMembers().size(),
				(task) -> new Thread(task).start());
		awaitLatch(this.asked, "the delegate");
		assertThat(membersWhenReady).failsWithin(Duration.ofMillis(500)).withThrowableOfType(TimeoutException.class);
		this.release.countDown();
		assertThat(result(membersWhenReady, "the startup")).isEqualTo(2);
	}

	@Test
	void aZeroWaitForJoinDoesNotWaitForTheDelegate() {
		this.applications.start("seed");
		assertThat(startJoiner("membership.wait-for-join=0").allMembers()).hasSize(1);
		this.release.countDown();
	}

	private Membership startJoiner(String property) {
		AliveDelegate delegate = (member) -> {
			this.asked.countDown();
			Eventually.blockUntil(this.release, "the test to release the delegate");
			return null;
		};
		return this.applications.withInitializer((context) -> context.registerBean(AliveDelegate.class, () -> delegate))
			.start("joiner", property)
			.getBean(Membership.class);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
