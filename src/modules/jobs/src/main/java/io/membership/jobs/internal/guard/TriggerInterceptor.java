package io.membership.jobs.internal.guard;

import java.lang.reflect.Method;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import io.micrometer.observation.ObservationRegistry;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.KotlinDetector;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TaskExecutionOutcome;
import org.springframework.scheduling.config.TaskExecutionOutcome.Status;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Distinguishes the scheduler's calls of one bean from direct calls, and submits late
 * runs. It is the outermost advice, because {@code @Async} moves the rest of the call,
 * including the guard, to a thread on which the caller is unknown.
 * <p>
 * Spring records the start of each execution in its {@link Task}, just before it calls
 * the method. The first call after such a start is the scheduler's. Unlike the scheduling
 * observation, this record cannot be disabled, and also exists for suspending functions.
 */
final class TriggerInterceptor implements MethodInterceptor {

	private static final String TRIGGER_ATTRIBUTE = TriggerInterceptor.class.getName();

	/** The method whose late run the current thread is about to call. */
	private static final ThreadLocal<@Nullable TrackedMethod> CURRENT_LATE_RUN = new ThreadLocal<>();

	/** By name, because scheduled methods have no parameters. */
	private final Map<String, TrackedMethod> trackedMethods = new ConcurrentHashMap<>();

	private final Supplier<List<Task>> scheduledTasks;

	private final TaskIndex taskIndex;

	private final BiFunction<Method, List<Task>, ScheduledRuns> scheduledRunsFactory;

	TriggerInterceptor(Supplier<List<Task>> scheduledTasks, TaskIndex taskIndex,
			BiFunction<Method, List<Task>, ScheduledRuns> scheduledRunsFactory) {
		this.scheduledTasks = scheduledTasks;
		this.taskIndex = taskIndex;
		this.scheduledRunsFactory = scheduledRunsFactory;
	}

	/** Returns the trigger of a call, or {@code null} for a direct call. */
	static @Nullable Trigger triggerOf(MethodInvocation invocation) {
		return (Trigger) ((ProxyMethodInvocation) invocation).getUserAttribute(TRIGGER_ATTRIBUTE);
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		ProxyMethodInvocation call = (ProxyMethodInvocation) invocation;
		TrackedMethod triggered = findOrTrackMethod(call.getProxy(), call.getMethod());
		if (triggered != null) {
			boolean started = triggered.tryClaimScheduledExecution();
			if (triggered.equals(CURRENT_LATE_RUN.get())) {
				CURRENT_LATE_RUN.remove();
				call.setUserAttribute(TRIGGER_ATTRIBUTE, (Trigger) triggered.runs()::tryBeginLateRun);
			}
			else if (started) {
				call.setUserAttribute(TRIGGER_ATTRIBUTE, (Trigger) triggered.runs()::tryBeginRun);
			}
		}
		return invocation.proceed();
	}

	/**
	 * Tracks the runs of a method if Spring has scheduled it. It can run late from now
	 * on.
	 * @return whether it is tracked
	 */
	boolean trackMethod(Object proxy, Method method) {
		List<Task> schedules = this.taskIndex.find(describeTask(proxy, method), this.scheduledTasks);
		if (!schedules.isEmpty()) {
			track(proxy, method, schedules);
		}
		return this.trackedMethods.containsKey(method.getName());
	}

	/**
	 * Returns whether Spring has scheduled a method: scheduling may be off, or its cron
	 * expression disabled.
	 */
	boolean hasTask(Object proxy, Method method) {
		return !this.taskIndex.find(describeTask(proxy, method), this.scheduledTasks).isEmpty();
	}

	/** A bean that is created after startup is tracked from its first execution on. */
	private @Nullable TrackedMethod findOrTrackMethod(Object proxy, Method method) {
		if (!this.trackedMethods.containsKey(method.getName())) {
			// Bypass the index, because another thread may be scheduling a bean.
			String description = describeTask(proxy, method);
			List<Task> schedules = this.scheduledTasks.get()
				.stream()
				.filter((task) -> description.equals(task.toString()))
				.toList();
			if (schedules.stream().anyMatch((task) -> task.getLastExecutionOutcome().status() == Status.STARTED)) {
				track(proxy, method, schedules);
			}
		}
		return this.trackedMethods.get(method.getName());
	}

	/** A task reveals its method only through its description. */
	private static String describeTask(Object proxy, Method method) {
		return KotlinDetector.isSuspendingFunction(method) ? proxy.getClass().getName() + "." + method.getName()
				: new ScheduledMethodRunnable(proxy, method).toString();
	}

	private void track(Object proxy, Method method, List<Task> schedules) {
		this.trackedMethods.computeIfAbsent(method.getName(), (name) -> createTrackedMethod(proxy, method, schedules));
	}

	private TrackedMethod createTrackedMethod(Object proxy, Method method, List<Task> schedules) {
		String qualifier = (schedules.get(0).getRunnable() instanceof SchedulingAwareRunnable runnable)
				? runnable.getQualifier() : null;
		return new TrackedMethod(proxy, method, qualifier, schedules,
				this.scheduledRunsFactory.apply(method, schedules), new ConcurrentHashMap<>());
	}

	void submitLateRuns(ScheduledTaskRegistrar registrar) {
		TaskScheduler scheduler = registrar.getScheduler();
		for (TrackedMethod triggered : this.trackedMethods.values()) {
			if (scheduler != null && triggered.runs().tryClaimLateRun()) {
				scheduler.schedule(new LateRun(triggered, registrar), scheduler.getClock().instant());
			}
		}
	}

	/** A call by the scheduler. */
	interface Trigger {

		/**
		 * Starts the run, if it is due on this member.
		 * @return ends the run; {@code null} if the method must not run
		 */
		@Nullable Runnable tryBeginRun();

	}

	private record TrackedMethod(Object proxy, Method method, @Nullable String schedulerQualifier, List<Task> schedules,
			ScheduledRuns runs, Map<Task, Instant> claimedExecutionTimes) {

		/**
		 * Returns {@code true} once for each execution that the scheduler has started.
		 */
		boolean tryClaimScheduledExecution() {
			for (Task task : this.schedules) {
				TaskExecutionOutcome outcome = task.getLastExecutionOutcome();
				Instant start = outcome.executionTime();
				if (outcome.status() == Status.STARTED && start != null
						&& !start.equals(this.claimedExecutionTimes.put(task, start))) {
					return true;
				}
			}
			return false;
		}

	}

	/**
	 * A late run, which uses the same scheduler, advice and observation as a regular one.
	 */
	private static final class LateRun extends ScheduledMethodRunnable {

		private final TrackedMethod trackedMethod;

		LateRun(TrackedMethod trackedMethod, ScheduledTaskRegistrar registrar) {
			super(trackedMethod.proxy(), trackedMethod.method(), trackedMethod.schedulerQualifier(),
					() -> Objects.requireNonNullElse(registrar.getObservationRegistry(), ObservationRegistry.NOOP));
			this.trackedMethod = trackedMethod;
		}

		@Override
		public void run() {
			CURRENT_LATE_RUN.set(this.trackedMethod);
			try {
				if (KotlinDetector.isSuspendingFunction(getMethod())) {
					this.trackedMethod.schedules().get(0).getRunnable().run();
				}
				else {
					super.run();
				}
			}
			finally {
				CURRENT_LATE_RUN.remove();
			}
		}

	}

}
