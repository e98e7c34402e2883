package io.membership.jobs.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

import io.membership.jobs.internal.guard.GuardPostProcessor;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.LocalNode;
import io.membership.spring.internal.context.ClusterRuntime;
import io.membership.spring.internal.lifecycle.MembershipJoinException;
import org.junit.jupiter.api.Test;

import org.springframework.context.ApplicationContext;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Answers.RETURNS_DEEP_STUBS;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** The startup of a member whose seed has another cluster name. */
class JobArrivalLifecycleTests {

	private final SimulatedCluster cluster = SimulatedCluster.of(1).start();

	@Test
	void anApplicationWithJobsDoesNotStart() {
		JobArrivalLifecycle lifecycle = lifecycle(true, null);
		FutureTask<?> started = new FutureTask<>(lifecycle::start, null);
		Thread thread = new Thread(started);
		thread.start();
		await("the wait").until(thread::getState, Thread.State.WAITING::equals);
		await("the refusal").until(() -> {
			this.cluster.advance(Duration.ofSeconds(15));
			return started.isDone();
		});
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(started::get)
			.withCauseInstanceOf(MembershipJoinException.class)
			.withMessageContaining("another name");
	}

	@Test
	void anApplicationWithoutJobsDoesNotWait() {
		JobArrivalLifecycle lifecycle = lifecycle(false, null);
		lifecycle.start();
		assertThat(lifecycle.isRunning()).isTrue();
	}

	@Test
	void aZeroWaitForJoinDisablesTheWait() {
		JobArrivalLifecycle lifecycle = lifecycle(true, Duration.ZERO);
		lifecycle.start();
		assertThat(lifecycle.isRunning()).isTrue();
	}

	private JobArrivalLifecycle lifecycle(boolean hasJobs, Duration waitForJoin) {
		List<String> seeds = List.of(this.cluster.member(1).joinAddress());
		SimulatedMember member = this.cluster.start("new", (config) -> config
			.withMemberlist((gossip) -> gossip.withLabel("other").withSeeds((join) -> join.withAddresses(seeds))));
		ClusterRuntime runtime = mock(RETURNS_DEEP_STUBS);
		given(runtime.node()).willReturn(new LocalNode(member.cluster()));
		given(runtime.properties().waitForJoin()).willReturn(waitForJoin);
		GuardPostProcessor guard = mock();
		given(guard.hasScheduledJobs()).willReturn(hasJobs);
		ApplicationContext context = mock();
		given(context.getBean(GuardPostProcessor.class)).willReturn(guard);
		return new JobArrivalLifecycle(runtime, context);
	}

}
