package io.membership.spring.internal.lifecycle;

import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import io.membership.spring.internal.handler.HandlerMethodDispatcher;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/**
 * Keeps the member in the cluster until the application's tasks have ended, and then
 * until its queries have been answered, because a task may call its own member.
 * <p>
 * Most executors have stopped in an earlier phase. One that awaits termination waits only
 * when it is destroyed, which is after the last phase, so it is shut down here instead.
 */
public final class PendingWorkLifecycle extends MembershipLifecycle {

	private final ConfigurableApplicationContext context;

	private volatile boolean running;

	public PendingWorkLifecycle(ConfigurableApplicationContext context) {
		super(LeaveCompletionLifecycle.PHASE + 16);
		this.context = context;
	}

	@Override
	public void start() {
		this.running = true;
	}

	/** Blocks, because an executor's timeout may be longer than that of a phase. */
	@Override
	protected CompletableFuture<?> stopAsync() {
		this.running = false;
		// a context that is only stopped needs its executors again
		if (this.context.isClosed()) {
			// schedulers first, because their tasks may call @Async methods
			existingSingletons(Executor.class)
				.sorted(Comparator.comparing((executor) -> !(executor instanceof TaskScheduler)))
				.forEach(this::shutDownAndAwaitTasks);
		}
		return CompletableFuture
			.allOf(existingSingletons(HandlerMethodDispatcher.class).map(HandlerMethodDispatcher::drainQueries)
				.toArray(CompletableFuture<?>[]::new));
	}

	private <T> Stream<T> existingSingletons(Class<T> type) {
		ConfigurableListableBeanFactory beans = this.context.getBeanFactory();
		return Stream.of(beans.getSingletonNames()).map(beans::getSingleton).filter(type::isInstance).map(type::cast);
	}

	/** Leaves an executor open if possible, because a destroy method may still use it. */
	private void shutDownAndAwaitTasks(Executor executor) {
		if (executor instanceof ThreadPoolTaskExecutor pool && pool.getQueueSize() + pool.getActiveCount() == 0) {
			return;
		}
		if (executor instanceof ExecutorConfigurationSupport pool && pool.isRunning() && pool.getPhase() > getPhase()) {
			pool.shutdown();
			// or it would wait a second time when it is destroyed
			pool.setAwaitTerminationMillis(0);
		}
		// this type exposes neither its tasks nor its timeout
		else if (executor instanceof SimpleAsyncTaskExecutor simple
				&& (simple instanceof TaskScheduler || this.context.getEnvironment()
					.getProperty("spring.task.execution.shutdown.await-termination", Boolean.class, false))) {
			simple.close();
		}
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
