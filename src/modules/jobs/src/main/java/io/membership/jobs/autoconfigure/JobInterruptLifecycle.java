package io.membership.jobs.autoconfigure;

import java.util.concurrent.CompletableFuture;

import io.membership.jobs.internal.guard.GuardPostProcessor;
import io.membership.spring.internal.lifecycle.MembershipLifecycle;

import org.springframework.context.ApplicationContext;

/**
 * Interrupts the jobs that are still running when Spring gives up on the previous phase,
 * in which the guard waits for them.
 */
final class JobInterruptLifecycle extends MembershipLifecycle {

	private final ApplicationContext context;

	private volatile boolean running;

	JobInterruptLifecycle(ApplicationContext context) {
		super(DEFAULT_PHASE - 1);
		this.context = context;
	}

	@Override
	public void start() {
		this.running = true;
	}

	@Override
	protected CompletableFuture<?> stopAsync() {
		this.running = false;
		// not injected, because Spring would then stop this bean before the guard
		this.context.getBean(GuardPostProcessor.class).interruptCalls();
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
