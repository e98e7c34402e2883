package io.membership.leadership.internal.spring;

import java.util.concurrent.CompletableFuture;

import io.membership.leadership.internal.voter.VoterRunner;
import io.membership.spring.internal.lifecycle.LeaveCompletionLifecycle;
import io.membership.spring.internal.lifecycle.MembershipLifecycle;

/**
 * Delays the completion of a leave until the voter has handed over its seat, for which it
 * needs a current view of the cluster.
 */
public final class SeatHandoverLifecycle extends MembershipLifecycle {

	private final VoterRunner voter;

	private volatile boolean running;

	/**
	 * Creates the lifecycle.
	 * @param voter the voter of this member
	 */
	public SeatHandoverLifecycle(VoterRunner voter) {
		super(LeaveCompletionLifecycle.PHASE + 1);
		this.voter = voter;
	}

	@Override
	public void start() {
		this.running = true;
	}

	@Override
	protected CompletableFuture<?> end() {
		this.running = false;
		this.voter.handOver();
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
