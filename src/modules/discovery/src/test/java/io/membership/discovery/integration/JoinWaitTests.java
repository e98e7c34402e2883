package io.membership.discovery.integration;

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.membership.spring.internal.lifecycle.MembershipJoinException;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** Applications that wait for a member that never comes. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("ci")
class JoinWaitTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local", "membership.join=127.0.0.1:1",
				"membership.services.registration.port=4711");

	@Test
	void closingTheContextEndsTheWaitImmediatelyAndRegistersNothing(CapturedOutput output) throws Exception {
		AtomicReference<ConfigurableApplicationContext> context = new AtomicReference<>();
		CompletableFuture<Throwable> failure = new CompletableFuture<>();
		Thread main = new Thread(() -> {
			try {
				this.applications.withInitializer(context::set).start("node", "membership.wait-for-join=1h");
			}
			catch (Throwable ex) {
				failure.complete(ex);
			}
		});
		main.start();
		await("the wait").until(() -> waitsForJoin(main));
		context.get().close();
		await("the end of the start").until(failure::isDone);
		assertThat(failure.get()).hasRootCauseInstanceOf(MembershipJoinException.class);
		assertThat(output).contains("stopped while it waited to join").doesNotContain("Registered as a service");
	}

	private static boolean waitsForJoin(Thread thread) {
		return thread.getState() == Thread.State.WAITING
				&& Arrays.stream(thread.getStackTrace()).anyMatch((frame) -> frame.getMethodName().equals("awaitJoin"));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
