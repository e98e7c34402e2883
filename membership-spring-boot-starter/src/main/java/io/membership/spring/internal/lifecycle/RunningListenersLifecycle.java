package io.membership.spring.internal.lifecycle;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.membership.internal.spi.RunningListeners;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.MembershipLifecycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for the listeners and handlers that are running when the member has stopped, and
 * warns if any does not finish. {@link PendingWorkLifecycle} has waited for the earlier
 * ones, but remote events, for example, are delivered until the member stops.
 */
public final class RunningListenersLifecycle extends MembershipLifecycle {

	private static final Logger logger = LoggerFactory.getLogger(RunningListenersLifecycle.class);

	private final RunningListeners listeners;

	public RunningListenersLifecycle(RunningListeners listeners) {
		super(LifecyclePhases.RUNNING_LISTENERS);
		this.listeners = listeners;
	}

	@Override
	protected CompletableFuture<?> stopAsync() {
		List<Thread> unfinished = this.listeners.await(MAX_TASK_WAIT);
		if (!unfinished.isEmpty()) {
			Throwable stack = new Throwable("The current stack of " + unfinished.get(0).getName());
			stack.setStackTrace(unfinished.get(0).getStackTrace());
			logger.warn(
					"The shutdown continues although listeners or handlers of cluster events are still running "
							+ "({} in all), so they may be cut off. For work that can take more than {} seconds, see "
							+ "'Tasks at shutdown' in the reference documentation",
					unfinished.size(), MAX_TASK_WAIT.toSeconds(), stack);
		}
		return CompletableFuture.completedFuture(null);
	}

}
