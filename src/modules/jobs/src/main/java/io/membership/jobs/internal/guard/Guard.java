package io.membership.jobs.internal.guard;

import java.lang.reflect.Method;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.membership.jobs.internal.JobsRuntime;
import io.membership.jobs.internal.guard.GuardedJob.Call;
import io.membership.jobs.internal.guard.GuardedJob.Outcome;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;

/**
 * Runs a method only while this member owns its job. A dedicated thread, which runs no
 * application code, interrupts calls that have lost that ownership and submits late runs.
 * Thread-safe.
 */
final class Guard implements MethodInterceptor {

	private static final long POLL_NANOS = 100_000_000;

	private static final Logger logger = LoggerFactory.getLogger(Guard.class);

	private final Supplier<JobsRuntime> runtime;

	private final Function<Method, String> keyResolver;

	private final Map<Method, String> keysByMethod = new ConcurrentHashMap<>();

	private final Map<String, GuardedJob> jobsByKey = new ConcurrentHashMap<>();

	private final List<Consumer<GuardedJob>> jobObservers = new CopyOnWriteArrayList<>();

	private final Map<String, TriggerInterceptor> triggerInterceptorsByBean = new ConcurrentHashMap<>();

	private final TaskIndex taskIndex = new TaskIndex();

	private volatile @Nullable ScheduledTaskRegistrar registrar;

	private @Nullable Thread ownershipWatcher;

	private boolean draining;

	private volatile boolean closed;

	Guard(Function<Method, String> keyResolver, Supplier<JobsRuntime> runtime) {
		this.keyResolver = keyResolver;
		this.runtime = runtime;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Method method = targetMethodOf(invocation);
		GuardedJob job = this.jobsByKey.get(keyOf(method));
		if (job == null) {
			logger.debug("{} does not run, because this member is not a candidate for '{}'",
					JobMethods.describe(method), keyOf(method));
			return null;
		}
		TriggerInterceptor.Trigger trigger = TriggerInterceptor.triggerOf(invocation);
		if (job.isCurrentThreadInCall()) {
			return invocation.proceed();
		}
		if (KotlinDetector.isSuspendingFunction(method)) {
			return GuardedCoroutine.createGuardedMono((ProxyMethodInvocation) invocation, job,
					() -> tryBeginCall(trigger, job, method), trigger == null);
		}
		Runnable end = tryBeginCall(trigger, job, method);
		if (end == null) {
			return null;
		}
		try {
			return invocation.proceed();
		}
		finally {
			end.run();
		}
	}

	private static @Nullable Runnable tryBeginCall(TriggerInterceptor.@Nullable Trigger trigger, GuardedJob job,
			Method method) {
		Runnable end = (trigger != null) ? trigger.tryBeginRun() : tryBeginDirectCall(job, method);
		if (end == null) {
			logger.debug("{} of job '{}' does not run on this member", JobMethods.describe(method), job.name());
		}
		return end;
	}

	private static @Nullable Runnable tryBeginDirectCall(GuardedJob job, Method method) {
		Call call = job.tryBeginCall(JobMethods.describe(method));
		if (call == null) {
			return null;
		}
		job.recordRuns(Outcome.STARTED, 1);
		return call::close;
	}

	private static Method targetMethodOf(MethodInvocation invocation) {
		Object target = invocation.getThis();
		return AopUtils.getMostSpecificMethod(invocation.getMethod(), (target != null) ? target.getClass() : null);
	}

	String keyOf(Method method) {
		return this.keysByMethod.computeIfAbsent(method, this.keyResolver);
	}

	/** Starts to replicate the latest runs, without making this member a candidate. */
	void fetchLastRuns(Method method) {
		this.runtime.get().coordination().lastRun(keyOf(method));
	}

	/** Returns the job of a method. A new job has no candidacy until it is scheduled. */
	GuardedJob getOrRegisterJob(Method method) {
		GuardedJob job = this.jobsByKey.get(keyOf(method));
		return (job != null) ? job : registerJob(method, new GuardedJob(keyOf(method), this.runtime.get()));
	}

	private synchronized GuardedJob registerJob(Method method, GuardedJob created) {

		GuardedJob job = this.jobsByKey.get(keyOf(method));
		if (job == null) {
			job = created;
			job.setScheduled(false);
			if (this.draining) {
				job.drain().join();
			}
			this.jobsByKey.put(keyOf(method), job);
			for (Consumer<GuardedJob> observer : this.jobObservers) {
				observer.accept(job);
			}
		}
		if (this.ownershipWatcher == null) {
			this.ownershipWatcher = Thread.ofPlatform()
				.daemon()
				.name("membership-guard")
				.start(this::watchOwnershipAndLateRuns);
		}
		return job;
	}

	/** Sets whether the job of a method is scheduled, if it has been registered. */
	void setScheduled(Method method, boolean scheduled) {
		GuardedJob job = this.jobsByKey.get(keyOf(method));
		if (job != null) {
			job.setScheduled(scheduled);
		}
	}

	synchronized void addJobObserver(Consumer<GuardedJob> observer) {
		this.jobObservers.add(observer);
		this.jobsByKey.values().forEach(observer);
	}

	void setTaskRegistrar(ScheduledTaskRegistrar registrar) {
		this.registrar = registrar;
		this.taskIndex.invalidate();
	}

	/** Creates the advice that recognizes the scheduler's calls of a bean. */
	TriggerInterceptor createTriggerInterceptor(String bean, Class<?> type, Supplier<List<Task>> tasks) {
		this.taskIndex.invalidate();
		TriggerInterceptor interceptor = new TriggerInterceptor(tasks, this.taskIndex, (invoked, schedules) -> {
			Method method = AopUtils.getMostSpecificMethod(invoked, type);
			boolean skip = JobMethods.annotationOf(method).skipIfMissed();
			return new ScheduledRuns(getOrRegisterJob(method), JobMethods.describe(method),
					bean + "." + method.getName(), skip, schedules, schedulerClock());
		});
		this.triggerInterceptorsByBean.put(bean, interceptor);
		return interceptor;
	}

	private Clock schedulerClock() {
		ScheduledTaskRegistrar current = this.registrar;
		TaskScheduler scheduler = (current != null) ? current.getScheduler() : null;
		return (scheduler != null) ? scheduler.getClock() : Clock.system(ZoneId.systemDefault());
	}

	private void watchOwnershipAndLateRuns() {
		while (!this.closed) {
			this.jobsByKey.values().forEach((job) -> runAndLogFailure(() -> job.interruptCalls(false)));
			ScheduledTaskRegistrar current = this.registrar;
			if (current != null) {
				this.triggerInterceptorsByBean.values()
					.forEach((bean) -> runAndLogFailure(() -> bean.submitLateRuns(current)));
			}
			LockSupport.parkNanos(POLL_NANOS);
		}
	}

	private static void runAndLogFailure(Runnable step) {
		try {
			step.run();
		}
		catch (RuntimeException | Error ex) {
			logger.warn("Could not check the ownership of a job, or schedule its missed run", ex);
		}
	}

	synchronized void acceptCalls() {
		this.draining = false;
		this.jobsByKey.values().forEach(GuardedJob::acceptCalls);
	}

	/** Rejects new calls; the result completes when the running ones have returned. */
	synchronized CompletableFuture<?> drain() {
		this.draining = true;
		return CompletableFuture
			.allOf(this.jobsByKey.values().stream().map(GuardedJob::drain).toArray(CompletableFuture<?>[]::new));
	}

	/** Interrupts the calls that have outlasted the shutdown timeout. */
	void interruptCalls() {
		this.jobsByKey.values().forEach((job) -> job.interruptCalls(true));
	}

	synchronized void close() {
		this.closed = true;
		interruptCalls();
		LockSupport.unpark(this.ownershipWatcher);
	}

}
