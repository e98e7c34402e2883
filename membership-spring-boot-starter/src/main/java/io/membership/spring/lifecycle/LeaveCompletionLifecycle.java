package io.membership.spring.lifecycle;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Completes the leave that {@link MembershipLeaveLifecycle} has announced, after the web
 * servers have stopped and the queries in progress have been answered. Until then the
 * member receives all updates, which requests in progress need to call other services.
 */
public final class LeaveCompletionLifecycle extends MembershipLifecycle {

	/** Below the phases of Boot's web servers, and above those of the modules. */
	public static final int PHASE = MembershipTransportLifecycle.PHASE + 16;

	private final MemberLeave leave;

	private final Supplier<CompletableFuture<?>> queries;

	/**
	 * Creates the lifecycle.
	 * @param leave the leave of the local member
	 * @param queries waits for the queries in progress
	 */
	public LeaveCompletionLifecycle(MemberLeave leave, Supplier<CompletableFuture<?>> queries) {
		super(PHASE);
		this.queries = queries;
		this.leave = leave;
	}

	/** Does nothing: the member was started in an earlier phase. */
	@Override
	public void start() {
	}

	@Override
	protected CompletableFuture<?> end() {
		return this.queries.get().thenCompose((answered) -> this.leave.complete());
	}

	@Override
	public boolean isRunning() {
		return this.leave.isMemberRunning();
	}

}
