package io.membership.remedies.autoconfigure;

import java.util.concurrent.CompletableFuture;

import io.membership.remedies.Remedies;
import io.membership.spring.lifecycle.MembershipLifecycle;
import io.membership.spring.lifecycle.MembershipTransportLifecycle;

/**
 * Starts the remedies after the member and its services. They stop when the member shuts
 * down.
 */
final class RemediesLifecycle extends MembershipLifecycle {

	private final Remedies remedies;

	private volatile boolean running;

	RemediesLifecycle(Remedies remedies) {
		super(MembershipTransportLifecycle.PHASE + 2);
		this.remedies = remedies;
	}

	@Override
	public void start() {
		this.remedies.start();
		this.running = true;
	}

	@Override
	protected CompletableFuture<?> end() {
		this.running = false;
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
