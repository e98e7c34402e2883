package io.membership.channel.autoconfigure;

import io.membership.spring.internal.spi.MembershipLifecycle;

/** Runs the {@link StateWait} in one phase of each start of the context. */
final class StateWaitLifecycle extends MembershipLifecycle {

	private final Runnable wait;

	StateWaitLifecycle(Runnable wait, int phase) {
		super(phase);
		this.wait = wait;
	}

	@Override
	public void start() {
		this.wait.run();
		super.start();
	}

}
