package io.membership.spring.guard;

import java.lang.reflect.Method;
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
import org.springframework.aop.SpringProxy;
import org.springframework.core.KotlinDetector;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Distinguishes the scheduler's calls of one bean from direct calls, and submits late
 * runs. It is the outermost advice, because {@code @Async} moves the rest of the call,
 * including the guard, to a thread on which the caller is unknown.
 */
final class TriggerInterceptor implements MethodInterceptor {

	private static final String ATTRIBUTE = TriggerInterceptor.class.getName();

	/** Where the scheduler subscribes to a suspending function. */
	private static final String SUBSCRIBER = "org.springframework.scheduling.annotation.ScheduledAnnotationReactiveSupport";

	/** The code between that subscription and the function. */
	private static final List<String> COROUTINE_FRAMES = List.of("kotlin.", "kotlinx.", "reactor.", "io.micrometer.",
			"org.springframework.core.");

	private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

	private static final ThreadLocal<@Nullable String> LATE = new ThreadLocal<>();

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
		if (isCalledByScheduler(KotlinDetector.isSuspendingFunction(invocation.getMethod()))) {
			ProxyMethodInvocation call = (ProxyMethodInvocation) invocation;
			ScheduledRuns runs = runs(call.getProxy(), call.getMethod());
			Trigger trigger = call.getMethod().getName().equals(LATE.get()) ? runs::beginLate : runs::begin;
			call.setUserAttribute(ATTRIBUTE, trigger);
		}
		return invocation.proceed();
	}

	/** Returns the runs of a method, which can run late from the first call on. */
	ScheduledRuns runs(Object proxy, Method method) {
		return this.methods.computeIfAbsent(method.getName(), (name) -> triggered(proxy, method)).runs();
	}

	private static boolean isCalledByScheduler(boolean suspending) {
		return STACK.walk((frames) -> frames.map(StackWalker.StackFrame::getDeclaringClass)
			.dropWhile((type) -> type == TriggerInterceptor.class || SpringProxy.class.isAssignableFrom(type)
					|| type.getName().startsWith("org.springframework.aop.")
					|| (suspending && COROUTINE_FRAMES.stream().anyMatch(type.getName()::startsWith)))
			.findFirst()
			.filter((type) -> type == ScheduledMethodRunnable.class
					|| (suspending && type.getName().startsWith(SUBSCRIBER)))
			.isPresent());
	}

	/** A task reveals its method only through its description. */
	private Triggered triggered(Object proxy, Method method) {
		String description = KotlinDetector.isSuspendingFunction(method)
				? proxy.getClass().getName() + "." + method.getName()
				: new ScheduledMethodRunnable(proxy, method).toString();
		List<Task> schedules = this.tasks.get().stream().filter((task) -> description.equals(task.toString())).toList();
		String qualifier = (!schedules.isEmpty()
				&& schedules.get(0).getRunnable() instanceof SchedulingAwareRunnable runnable) ? runnable.getQualifier()
						: null;
		return new Triggered(proxy, method, qualifier, schedules, this.factory.apply(method, schedules));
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
			ScheduledRuns runs) {
	}

	/** Has the scheduler, the advice and the observation of a regular run. */
	private static final class LateRun extends ScheduledMethodRunnable {

		private final List<Task> schedules;

		LateRun(Triggered triggered, ScheduledTaskRegistrar registrar) {
			super(triggered.proxy(), triggered.method(), triggered.qualifier(),
					() -> Objects.requireNonNullElse(registrar.getObservationRegistry(), ObservationRegistry.NOOP));
			this.schedules = triggered.schedules();
		}

		@Override
		public void run() {
			LATE.set(getMethod().getName());
			try {
				if (KotlinDetector.isSuspendingFunction(getMethod())) {
					this.schedules.get(0).getRunnable().run();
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
