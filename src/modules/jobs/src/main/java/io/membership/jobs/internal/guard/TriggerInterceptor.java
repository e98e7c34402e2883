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

	private static final String ATTRIBUTE = TriggerInterceptor.class.getName();

	/** The method whose late run the current thread is about to call. */
	private static final ThreadLocal<@Nullable Triggered> LATE = new ThreadLocal<>();

	/** By name, because scheduled methods have no parameters. */
	private final Map<String, Triggered> methods = new ConcurrentHashMap<>();

	private final Supplier<List<Task>> tasks;

	private final BiFunction<Method, List<Task>, ScheduledRuns> factory;

	TriggerInterceptor(Supplier<List<Task>> tasks, BiFunction<Method, List<Task>, ScheduledRuns> factory) {
		this.tasks = tasks;
		this.factory = factory;
	}

	/** Returns the trigger of a call, or {@code null} for a direct call. */
	static @Nullable Trigger trigger(MethodInvocation invocation) {
		return (Trigger) ((ProxyMethodInvocation) invocation).getUserAttribute(ATTRIBUTE);
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		ProxyMethodInvocation call = (ProxyMethodInvocation) invocation;
		Triggered triggered = find(call.getProxy(), call.getMethod());
		if (triggered != null) {
			boolean started = triggered.claimExecution();
			if (triggered.equals(LATE.get())) {
				LATE.remove();
				call.setUserAttribute(ATTRIBUTE, (Trigger) triggered.runs()::beginLate);
			}
			else if (started) {
				call.setUserAttribute(ATTRIBUTE, (Trigger) triggered.runs()::begin);
			}
		}
		return invocation.proceed();
	}

	/** Tracks the runs of a method, which can run late from now on. */
	void track(Object proxy, Method method) {
		this.methods.computeIfAbsent(method.getName(), (name) -> triggered(proxy, method));
	}

	/** A bean that is created after startup is tracked from its first execution on. */
	private @Nullable Triggered find(Object proxy, Method method) {
		if (!this.methods.containsKey(method.getName()) && schedules(proxy, method).stream()
			.anyMatch((task) -> task.getLastExecutionOutcome().status() == Status.STARTED)) {
			track(proxy, method);
		}
		return this.methods.get(method.getName());
	}

	/** A task reveals its method only through its description. */
	private List<Task> schedules(Object proxy, Method method) {
		String description = KotlinDetector.isSuspendingFunction(method)
				? proxy.getClass().getName() + "." + method.getName()
				: new ScheduledMethodRunnable(proxy, method).toString();
		return this.tasks.get().stream().filter((task) -> description.equals(task.toString())).toList();
	}

	private Triggered triggered(Object proxy, Method method) {
		List<Task> schedules = schedules(proxy, method);
		String qualifier = (!schedules.isEmpty()
				&& schedules.get(0).getRunnable() instanceof SchedulingAwareRunnable runnable) ? runnable.getQualifier()
						: null;
		return new Triggered(proxy, method, qualifier, schedules, this.factory.apply(method, schedules),
				new ConcurrentHashMap<>());
	}

	void submitLateRuns(ScheduledTaskRegistrar registrar) {
		TaskScheduler scheduler = registrar.getScheduler();
		for (Triggered triggered : this.methods.values()) {
			if (scheduler != null && triggered.runs().poll()) {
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
		@Nullable Runnable begin();

	}

	private record Triggered(Object proxy, Method method, @Nullable String qualifier, List<Task> schedules,
			ScheduledRuns runs, Map<Task, Instant> claimed) {

		/**
		 * Returns {@code true} once for each execution that the scheduler has started.
		 */
		boolean claimExecution() {
			for (Task task : this.schedules) {
				TaskExecutionOutcome outcome = task.getLastExecutionOutcome();
				Instant start = outcome.executionTime();
				if (outcome.status() == Status.STARTED && start != null
						&& !start.equals(this.claimed.put(task, start))) {
					return true;
				}
			}
			return false;
		}

	}

	/** Has the scheduler, the advice and the observation of a regular run. */
	private static final class LateRun extends ScheduledMethodRunnable {

		private final Triggered triggered;

		LateRun(Triggered triggered, ScheduledTaskRegistrar registrar) {
			super(triggered.proxy(), triggered.method(), triggered.qualifier(),
					() -> Objects.requireNonNullElse(registrar.getObservationRegistry(), ObservationRegistry.NOOP));
			this.triggered = triggered;
		}

		@Override
		public void run() {
			LATE.set(this.triggered);
			try {
				if (KotlinDetector.isSuspendingFunction(getMethod())) {
					this.triggered.schedules().get(0).getRunnable().run();
				}
				else {
					super.run();
				}
			}
			finally {
				LATE.remove();
			}
		}

	}

}
