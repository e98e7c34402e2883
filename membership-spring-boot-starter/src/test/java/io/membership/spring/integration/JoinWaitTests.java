package io.membership.spring.integration;

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import io.membership.gossip.Membership;
import io.membership.spring.internal.lifecycle.MembershipJoinException;
import io.membership.testing.Ports;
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
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Applications that wait for a member that never comes. */
@ExtendWith(OutputCaptureExtension.class)
class JoinWaitTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local", "membership.join=127.0.0.1:1");

	@Test
	@Tag("ci")
	void closingTheContextEndsTheWaitImmediately(CapturedOutput output) throws Exception {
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
		assertThat(output).contains("stopped while it waited to join");
	}

	@Test
	@Tag("ci")
	void startupFailsWithAdviceIfTheMemberMustNotRunAlone(CapturedOutput output) {
		assertThatThrownBy(
				() -> this.applications.start("node", "membership.wait-for-join=100ms", "membership.fail-fast=true"))
			.hasRootCauseInstanceOf(MembershipJoinException.class);
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("No other member was reached within membership.wait-for-join=PT0.1S")
			.contains("127.0.0.1:1")
			.contains("membership.fail-fast=false");
	}

	@Test
	@Tag("ci")
	void aMemberThatJoinsLaterEndsTheWait() {
		int port = Ports.reserve();
		CompletableFuture<Integer> membersWhenReady = new CompletableFuture<>();
		Thread main = new Thread(() -> membersWhenReady.completeAsync(() -> this.applications
			.start("node", "membership.bind-port=" + port, "membership.wait-for-join=1h", "membership.fail-fast=true")
			.getBean(Membership.class)
			.allMembers()
			.size(), Runnable::run));
		main.start();
		await("the wait").until(() -> waitsForJoin(main));
		this.applications.startAlone("other", "membership.join=127.0.0.1:" + port);
		assertThat(result(membersWhenReady, "the startup")).isEqualTo(2);
	}

	@Test
	void failFastRequiresAWaitTime(CapturedOutput output) {
		assertThatThrownBy(() -> this.applications.start("node", "membership.fail-fast=true")).isNotNull();
		assertThat(output).contains("The property membership.fail-fast is invalid")
			.contains("Set membership.wait-for-join");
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
