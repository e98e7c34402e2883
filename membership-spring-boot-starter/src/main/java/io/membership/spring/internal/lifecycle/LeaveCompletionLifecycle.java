package io.membership.spring.internal.lifecycle;

import java.util.concurrent.CompletableFuture;

import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.MembershipLifecycle;

/**
 * Completes the leave that {@link MembershipLeaveLifecycle} has announced, after the web
 * servers have stopped and {@link PendingWorkLifecycle} has waited for tasks and queries.
 * Until then the member receives all updates, which requests in progress need to call
 * other services.
 */
public final class LeaveCompletionLifecycle extends MembershipLifecycle {

	private final MemberLeave leave;

	public LeaveCompletionLifecycle(MemberLeave leave) {
		super(LifecyclePhases.LEAVE_COMPLETION);
		this.leave = leave;
	}

	/** Does nothing: the member was started in an earlier phase. */
	@Override
	public void start() {
	}

	/**
	 * Blocks until the member has left. Spring waits for an asynchronous stop only until
	 * the shutdown phase times out, and {@code membership.leave.timeout} may be longer.
	 */
	@Override
	protected CompletableFuture<?> stopAsync() {
		return CompletableFuture.completedFuture(this.leave.complete().join());
	}

	@Override
	public boolean isRunning() {
		return this.leave.isMemberRunning();
	}

}
