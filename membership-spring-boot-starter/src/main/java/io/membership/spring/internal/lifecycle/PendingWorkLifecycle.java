package io.membership.spring.internal.lifecycle;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import io.membership.internal.spi.RunningListeners;
import io.membership.spring.internal.handler.HandlerMethodDispatcher;
import io.membership.spring.internal.spi.LifecyclePhases;
import io.membership.spring.internal.spi.MembershipLifecycle;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Keeps the member in the cluster for the application's running listeners and remaining
 * tasks, and then until it has answered incoming queries, because a task may call its own
 * member.
 * <p>
 * Most executors have stopped in an earlier phase. A thread pool that awaits termination
 * runs until it is destroyed, which is after the last phase. The wait for it is brief,
 * because its tasks may end only when a destroy method stops them, so a polling task
 * would delay every shutdown. The drawback is that a longer task outlasts the member and
 * cannot send its cache evictions. The bus module makes up for that by clearing the other
 * members' caches again later.
 */
public final class PendingWorkLifecycle extends MembershipLifecycle {

	private final ConfigurableApplicationContext context;

	private final RunningListeners listeners;

	public PendingWorkLifecycle(ConfigurableApplicationContext context, RunningListeners listeners) {
		super(LifecyclePhases.PENDING_WORK);
		this.context = context;
		this.listeners = listeners;
	}

	@Override
	protected CompletableFuture<?> stopAsync() {
		long deadline = System.nanoTime() + MAX_TASK_WAIT.toNanos();
		// Listeners come first, because they may submit tasks.
		this.listeners.await(MAX_TASK_WAIT);
		while (existingSingletons(Executor.class).anyMatch(this::isBusy) && deadline - System.nanoTime() > 0) {
			LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
		}
		return CompletableFuture
			.allOf(existingSingletons(HandlerMethodDispatcher.class).map(HandlerMethodDispatcher::drainQueries)
				.toArray(CompletableFuture<?>[]::new));
	}

	private <T> Stream<T> existingSingletons(Class<T> type) {
		ConfigurableListableBeanFactory beans = this.context.getBeanFactory();
		return Stream.of(beans.getSingletonNames()).map(beans::getSingleton).filter(type::isInstance).map(type::cast);
	}

	private boolean isBusy(Executor executor) {
		if (executor instanceof ThreadPoolTaskExecutor pool) {
			return pool.isRunning() && pool.getQueueSize() + pool.getActiveCount() > 0;
		}
		return executor instanceof ThreadPoolTaskScheduler pool && pool.isRunning() && pool.getActiveCount() > 0;
	}

}
