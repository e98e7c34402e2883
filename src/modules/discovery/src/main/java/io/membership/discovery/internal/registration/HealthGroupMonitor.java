package io.membership.discovery.internal.registration;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.membership.ConfigException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Checks a health group periodically while the application is ready, and reports the
 * result to its service. Health indicators may block, so they run on dedicated threads,
 * and a check that takes too long is interrupted and counts as failed.
 */
final class HealthGroupMonitor implements AutoCloseable {

	private static final String DEFAULT_GROUP = "readiness";

	private static final Duration MIN_TIMEOUT = Duration.ofSeconds(3);

	/**
	 * How soon a failed first check is repeated. The group may see the readiness event a
	 * moment after this monitor does, which must not delay traffic by a whole interval.
	 */
	private static final Duration FIRST_RETRY_DELAY = Duration.ofMillis(100);

	/** Consecutive failures that take the instance out of rotation. */
	private static final int FAILURE_THRESHOLD = 2;

	/**
	 * One for the monitor; the others may be stuck in indicators that ignore interrupts.
	 */
	private static final int MAX_THREADS = 9;

	private static final boolean ACTUATOR_PRESENT = isClassPresent(
			"org.springframework.boot.actuate.endpoint.EndpointId")
			&& isClassPresent("org.springframework.boot.health.actuate.endpoint.HealthEndpoint");

	private static final Logger logger = LoggerFactory.getLogger(HealthGroupMonitor.class);

	private final ApplicationService service;

	private final String groupName;

	private final Callable<Optional<String>> check;

	private final Duration timeout;

	private final Semaphore wakeUpSignal = new Semaphore(0);

	private final ThreadPoolExecutor executor = new ThreadPoolExecutor(0, MAX_THREADS, 1, TimeUnit.MINUTES,
			new SynchronousQueue<>(), Thread.ofPlatform().daemon().name("membership-health-check").factory());

	HealthGroupMonitor(ApplicationService service, String groupName, Callable<Optional<String>> check,
			Duration timeout) {
		this.service = service;
		this.groupName = groupName;
		this.check = check;
		this.timeout = timeout;
	}

	/**
	 * Creates the monitor of a service.
	 * @return the monitor; {@code null} if there is no group to follow
	 * @throws ConfigException if the configured group does not exist
	 */
	static @Nullable HealthGroupMonitor of(ApplicationService service, ApplicationContext context) {
		RegistrationSettings settings = service.settings();
		if (!settings.followReadiness()) {
			return null;
		}
		String group = Objects.requireNonNullElse(settings.healthGroup(), DEFAULT_GROUP);
		Callable<Optional<String>> check = ACTUATOR_PRESENT ? HealthGroupCheck.forGroup(context, group) : null;
		if (check == null && settings.healthGroup() != null) {
			throw new ConfigException("services.registration.health-group",
					"the health endpoint is not exposed, or has no group '" + group + "'.",
					"Expose it and set management.endpoint.health.group." + group
							+ ".include, or remove the property.");
		}
		Duration timeout = (settings.healthInterval().compareTo(MIN_TIMEOUT) > 0) ? settings.healthInterval()
				: MIN_TIMEOUT;
		return (check != null) ? new HealthGroupMonitor(service, group, check, timeout) : null;
	}

	private static boolean isClassPresent(String className) {
		return ClassUtils.isPresent(className, HealthGroupMonitor.class.getClassLoader());
	}

	void start() {
		this.executor.execute(() -> {
			try {
				runCheckLoop();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		});
	}

	/** Checks immediately if the application has just become ready. */
	void onAvailabilityChanged() {
		if (this.service.isAwaitingFirstHealthCheck()) {
			this.wakeUpSignal.release();
		}
	}

	@Override
	public void close() {
		this.executor.shutdownNow();
	}

	private void runCheckLoop() throws InterruptedException {
		int failures = 0;
		while (!this.executor.isShutdown()) {
			Duration delay = this.service.settings().healthInterval();
			if (this.service.isReadyAndLive()) {
				Optional<String> problem = runCheckWithTimeout();
				failures = problem.isPresent() ? Math.min(failures + 1, FAILURE_THRESHOLD) : 0;
				if (failures == 0 || failures == FAILURE_THRESHOLD) {
					reportResult(problem);
				}
				else if (this.service.isAwaitingFirstHealthCheck()) {
					delay = FIRST_RETRY_DELAY;
				}
			}
			else {
				failures = 0;
			}
			if (this.wakeUpSignal.tryAcquire(delay.toNanos(), TimeUnit.NANOSECONDS)) {
				this.wakeUpSignal.drainPermits();
			}
		}
	}

	private void reportResult(Optional<String> problem) {
		boolean first = this.service.isAwaitingFirstHealthCheck();
		String reason = problem.map((text) -> "health group " + this.groupName + " " + text).orElse(null);
		if (this.executor.isShutdown() || !this.service.tryUpdateHealthGroupProblem(reason)) {
			return;
		}
		if (reason != null) {
			logger.warn("This instance is out of rotation: {}. name={}", reason, this.service.settings().name());
		}
		else if (!first) {
			logger.info("This instance is back in rotation. name={} group={}", this.service.settings().name(),
					this.groupName);
		}
	}

	private Optional<String> runCheckWithTimeout() throws InterruptedException {
		FutureTask<Optional<String>> task = new FutureTask<>(this.check);
		try {
			this.executor.execute(task);
			return task.get(this.timeout.toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (TimeoutException | RejectedExecutionException | OutOfMemoryError ex) {
			return Optional.of("does not respond");
		}
		catch (ExecutionException ex) {
			logger.debug("The check of health group {} has failed", this.groupName, ex);
			// Omit the message, because it may contain secrets and all members see the
			// reason.
			return Optional.of("has failed with " + Objects.requireNonNullElse(ex.getCause(), ex).getClass().getName());
		}
		finally {
			task.cancel(true);
		}
	}

}
