package io.membership.channel.autoconfigure;

import java.util.concurrent.CompletableFuture;

import io.membership.spring.internal.spi.MembershipLifecycle;

/** Runs the {@link StateWait} in one phase of each start of the context. */
final class StateWaitLifecycle extends MembershipLifecycle {

	private final Runnable wait;

	private volatile boolean running;

	StateWaitLifecycle(Runnable wait, int phase) {
		super(phase);
		this.wait = wait;
	}

	@Override
	public void start() {
		this.wait.run();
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
