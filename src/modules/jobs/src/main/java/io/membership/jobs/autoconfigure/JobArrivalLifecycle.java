package io.membership.jobs.autoconfigure;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.membership.gossip.internal.sync.Arrival;
import io.membership.jobs.internal.guard.GuardPostProcessor;
import io.membership.spring.internal.context.ClusterRuntime;
import io.membership.spring.internal.lifecycle.LifecyclePhases;
import io.membership.spring.internal.lifecycle.MembershipLifecycle;
import io.membership.spring.internal.lifecycle.StartupWait;

import org.springframework.context.ApplicationContext;

/**
 * Delays the startup of a context with jobs until the {@link Arrival} has decided. If the
 * cluster refuses the member, startup fails, so that a rollout halts.
 */
final class JobArrivalLifecycle extends MembershipLifecycle {

	private final ClusterRuntime runtime;

	private final ApplicationContext context;

	private volatile boolean running;

	JobArrivalLifecycle(ClusterRuntime runtime, ApplicationContext context) {
		super(LifecyclePhases.AFTER_MODULES);
		this.runtime = runtime;
		this.context = context;
	}

	@Override
	public void start() {
		// Look the guard up. If it were injected, Spring would start it in this phase.
		if (this.context.getBean(GuardPostProcessor.class).hasScheduledJobs()
				&& !Duration.ZERO.equals(this.runtime.properties().waitForJoin())) {
			StartupWait.await(this.runtime.node().memberlist().onArrival(Arrival::whenDecided));
		}
		this.running = true;
	}

	@Override
	protected CompletableFuture<?> stopAsync() {
		this.running = false;
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
