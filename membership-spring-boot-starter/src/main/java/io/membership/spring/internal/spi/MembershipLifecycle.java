package io.membership.spring.internal.spi;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.context.SmartLifecycle;

/**
 * Base class of a member's lifecycles, which have a fixed phase and can stop
 * asynchronously. They keep running when Spring pauses a cached test context, whose
 * member must neither leave the cluster nor appear as failed.
 */
public abstract class MembershipLifecycle implements SmartLifecycle, AopInfrastructureBean {

	/** How long a shutdown waits for listeners and tasks in progress. */
	protected static final Duration MAX_TASK_WAIT = Duration.ofSeconds(2);

	private static final Logger logger = LoggerFactory.getLogger(MembershipLifecycle.class);

	private final int phase;

	private volatile boolean running;

	/** The phase is one of the {@link LifecyclePhases}. */
	protected MembershipLifecycle(int phase) {
		this.phase = phase;
	}

	@Override
	public void start() {
		this.running = true;
	}

	/** Returns whether {@link #start()} has been called, and no stop has begun since. */
	@Override
	public boolean isRunning() {
		return this.running;
	}

	/**
	 * Initiates the stop.
	 * @return completes, normally or exceptionally, when the next phase may stop; must
	 * complete, because the shutdown of the application waits for it
	 */
	protected CompletableFuture<?> stopAsync() {
		return CompletableFuture.completedFuture(null);
	}

	protected void onStopFailure(Throwable failure) {
		logger.warn("{} did not stop cleanly", getClass().getSimpleName(), failure);
	}

	/** Initiates the stop; the future always completes normally. */
	private CompletableFuture<?> stopAndReportFailure() {
		this.running = false;
		CompletableFuture<?> end;
		try {
			end = stopAsync();
		}
		catch (RuntimeException ex) {
			end = CompletableFuture.failedFuture(ex);
		}
		return end.handle((nothing, failure) -> {
			if (failure != null) {
				onStopFailure(failure);
			}
			return nothing;
		});
	}

	@Override
	public final void stop() {
		stopAndReportFailure().join();
	}

	@Override
	public final void stop(Runnable callback) {
		stopAndReportFailure().thenRun(callback);
	}

	@Override
	public final boolean isPauseable() {
		return false;
	}

	@Override
	public final int getPhase() {
		return this.phase;
	}

}
