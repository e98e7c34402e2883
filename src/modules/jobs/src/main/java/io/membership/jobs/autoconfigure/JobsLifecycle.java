package io.membership.jobs.autoconfigure;

import java.util.concurrent.CompletableFuture;

import io.membership.jobs.internal.JobsRuntime;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.MembershipLifecycle;

/** Starts the coordination after each start of the member. It stops with the member. */
final class JobsLifecycle extends MembershipLifecycle {

	private final JobsRuntime runtime;

	private final ScopeTag scope;

	private volatile boolean started;

	JobsLifecycle(JobsRuntime runtime, ScopeTag scope) {
		super(LifecyclePhases.MODULES);
		this.runtime = runtime;
		this.scope = scope;
	}

	@Override
	public void start() {
		this.scope.requireAnnounced();
		this.runtime.coordination().start();
		this.started = true;
	}

	@Override
	protected CompletableFuture<?> stopAsync() {
		this.started = false;
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public boolean isRunning() {
		return this.started;
	}

}
