package io.membership.jobs.autoconfigure;

import java.util.concurrent.CompletableFuture;

import io.membership.jobs.internal.guard.GuardPostProcessor;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.MembershipLifecycle;

import org.springframework.context.ApplicationContext;

/**
 * Interrupts the jobs that are still running when the previous shutdown phase, in which
 * the guard waits for them, has timed out.
 */
final class JobInterruptLifecycle extends MembershipLifecycle {

	private final ApplicationContext context;

	JobInterruptLifecycle(ApplicationContext context) {
		super(LifecyclePhases.JOB_INTERRUPT);
		this.context = context;
	}

	@Override
	protected CompletableFuture<?> stopAsync() {
		// Look the guard up. If it were injected, Spring would stop this bean first, and
		// jobs would be interrupted before the guard has waited for them.
		this.context.getBean(GuardPostProcessor.class).interruptCalls();
		return CompletableFuture.completedFuture(null);
	}

}
