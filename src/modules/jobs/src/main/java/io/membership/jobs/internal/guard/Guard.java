package io.membership.jobs.internal.guard;

import java.lang.annotation.Annotation;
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
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;

/**
 * Runs a method only while this member holds its lease. A dedicated thread, which runs no
 * application code, interrupts calls that have lost their lease and submits late runs.
 * Thread-safe.
 */
final class Guard implements MethodInterceptor {

	private static final long POLL_NANOS = 100_000_000;

	private static final Logger logger = LoggerFactory.getLogger(Guard.class);

	private final Class<? extends Annotation> annotation;

	private final Function<Method, Lease> leases;

	private final Map<Method, GuardedJob> byMethod = new ConcurrentHashMap<>();

	private final Map<String, GuardedJob> jobs = new ConcurrentHashMap<>();

	private final List<Consumer<GuardedJob>> observers = new CopyOnWriteArrayList<>();

	private final Map<String, TriggerInterceptor> triggers = new ConcurrentHashMap<>();

	private volatile @Nullable ScheduledTaskRegistrar registrar;

	private @Nullable Thread watcher;

	private boolean draining;

	private volatile boolean closed;

	Guard(Class<? extends Annotation> annotation, Function<Method, Lease> leases) {
		this.annotation = annotation;
		this.leases = leases;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		Method method = method(invocation);
		GuardedJob job = job(method);
		TriggerInterceptor.Trigger trigger = TriggerInterceptor.trigger(invocation);
		if (job.isEntered()) {
			return invocation.proceed();
		}
		if (KotlinDetector.isSuspendingFunction(method)) {
			return GuardedCoroutine.defer((ProxyMethodInvocation) invocation, job, () -> begin(trigger, job, method),
					trigger == null);
		}
		Runnable end = begin(trigger, job, method);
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

	private static @Nullable Runnable begin(TriggerInterceptor.@Nullable Trigger trigger, GuardedJob job,
			Method method) {
		Runnable end = (trigger != null) ? trigger.begin() : beginDirect(job, method);
		if (end == null) {
			logger.debug("{} of job '{}' does not run on this member", method, job.name());
		}
		return end;
	}

	private static @Nullable Runnable beginDirect(GuardedJob job, Method method) {
		Call call = job.tryEnter(method.getDeclaringClass().getSimpleName() + "." + method.getName());
		if (call == null) {
			return null;
		}
		job.add(Outcome.STARTED, 1);
		return call::close;
	}

	private static Method method(MethodInvocation invocation) {
		Object target = invocation.getThis();
		return AopUtils.getMostSpecificMethod(invocation.getMethod(), (target != null) ? target.getClass() : null);
	}

	/** Returns the job of a method, and makes this member a candidate for it. */
	GuardedJob job(Method method) {
		GuardedJob job = this.byMethod.get(method);
		return (job != null) ? job : register(method, this.leases.apply(method));
	}

	private synchronized GuardedJob register(Method method, Lease lease) {

		GuardedJob job = this.jobs.get(lease.name());
		if (job == null) {
			job = new GuardedJob(lease);
			if (this.draining) {
				job.drain().join();
			}
			this.jobs.put(lease.name(), job);
			for (Consumer<GuardedJob> observer : this.observers) {
				observer.accept(job);
			}
		}
		this.byMethod.put(method, job);
		if (this.watcher == null) {
			this.watcher = new Thread(this::watch, "membership-guard");
			this.watcher.setDaemon(true);
			this.watcher.start();
		}
		return job;
	}

	synchronized void observe(Consumer<GuardedJob> observer) {
		this.observers.add(observer);
		this.jobs.values().forEach(observer);
	}

	void scheduleWith(ScheduledTaskRegistrar registrar) {
		this.registrar = registrar;
	}

	/** Creates the advice that recognizes the scheduler's calls of a bean. */
	TriggerInterceptor triggers(String bean, Class<?> type, Supplier<List<Task>> tasks) {
		TriggerInterceptor interceptor = new TriggerInterceptor(tasks, (invoked, schedules) -> {
			Method method = AopUtils.getMostSpecificMethod(invoked, type);
			boolean skip = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)
				.get(this.annotation)
				.getBoolean("skipIfMissed");
			return new ScheduledRuns(job(method), bean + "." + method.getName(), skip, schedules, clock());
		});
		this.triggers.put(bean, interceptor);
		return interceptor;
	}

	private Clock clock() {
		ScheduledTaskRegistrar current = this.registrar;
		TaskScheduler scheduler = (current != null) ? current.getScheduler() : null;
		return (scheduler != null) ? scheduler.getClock() : Clock.system(ZoneId.systemDefault());
	}

	private void watch() {
		while (!this.closed) {
			this.jobs.values().forEach((job) -> attempt(() -> job.interrupt(false)));
			ScheduledTaskRegistrar current = this.registrar;
			if (current != null) {
				this.triggers.values().forEach((bean) -> attempt(() -> bean.submitLateRuns(current)));
			}
			LockSupport.parkNanos(POLL_NANOS);
		}
	}

	private static void attempt(Runnable step) {
		try {
			step.run();
		}
		catch (RuntimeException ex) {
			logger.warn("Could not check the ownership of a job, or schedule its missed run", ex);
		}
	}

	synchronized void open() {
		this.draining = false;
		this.jobs.values().forEach(GuardedJob::open);
	}

	/** Rejects new calls; the result completes when the running ones have returned. */
	synchronized CompletableFuture<?> drain() {
		this.draining = true;
		return CompletableFuture
			.allOf(this.jobs.values().stream().map(GuardedJob::drain).toArray(CompletableFuture<?>[]::new));
	}

	/** Interrupts the calls that have outlasted the shutdown timeout. */
	synchronized void close() {
		this.closed = true;
		this.jobs.values().forEach((job) -> job.interrupt(true));
		LockSupport.unpark(this.watcher);
	}

}
