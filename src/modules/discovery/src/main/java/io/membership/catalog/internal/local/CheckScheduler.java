package io.membership.catalog.internal.local;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.membership.catalog.CheckDefinition;
import io.membership.catalog.CheckResult;
import io.membership.catalog.HealthStatus;
import io.membership.internal.spi.LimitedExecutor;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.SafeText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the health checks of the local services: periodic HTTP and TCP checks, off the
 * event loop, and the expiry of TTL checks.
 * <p>
 * After a pause or throttling, expired TTLs and timed-out checks say nothing about the
 * services. Paused time therefore does not count toward a TTL, and a check that failed
 * during a pause is retried. Confined to the event loop.
 */
public final class CheckScheduler {

	/** Maximum number of checks started concurrently. */
	private static final int MAX_THREADS = 2;

	/** Timer delay that indicates a pause. */
	private static final long STALL_THRESHOLD_NANOS = 250_000_000L;

	/**
	 * Maximum consecutive results to discard, so that a throttled member still detects
	 * failures.
	 */
	private static final int MAX_RETRIES_AFTER_STALL = 3;

	/**
	 * Number of sampling intervals for which a check must stay critical.
	 */
	private static final int CRITICAL_SAMPLES_TO_DEREGISTER = 10;

	private static final Logger logger = LoggerFactory.getLogger(CheckScheduler.class);

	private final LocalServiceState services;

	private final NodeRuntime runtime;

	private final CheckProbe probe;

	private final LongSupplier totalStallNanos;

	private final Executor executor;

	private boolean stopped;

	public CheckScheduler(LocalServiceState services, NodeRuntime runtime, CheckProbe probe,
			LongSupplier totalStallNanos) {
		this.services = services;
		this.runtime = runtime;
		this.probe = probe;
		this.totalStallNanos = totalStallNanos;
		this.executor = new LimitedExecutor(runtime.blockingExecutor(), MAX_THREADS);
	}

	/** Starts the checks of a registered service that are not running yet. */
	public void startChecks(LocalServiceState.RegisteredService service) {
		for (LocalCheck check : service.checks()) {
			if (!check.tryMarkStarted()) {
				continue;
			}
			switch (check.definition()) {
				case CheckDefinition.Http http ->
					scheduleFirstRun(service.id(), check, http.interval(), http.timeout());
				case CheckDefinition.Tcp tcp -> scheduleFirstRun(service.id(), check, tcp.interval(), tcp.timeout());
				case CheckDefinition.Ttl _ -> {
				}
			}
		}
		Duration deregisterAfter = service.rules().deregisterAfter();
		if (deregisterAfter != null) {
			scheduleDeregistrationCheck(service, deregisterAfter.toNanos() / CRITICAL_SAMPLES_TO_DEREGISTER, null, 0);
		}
	}

	/**
	 * Samples a service periodically and deregisters it once a check has been critical
	 * for enough samples. A new registration restarts the sampling.
	 * @param criticalSince when the longest-failing check became critical, as of the last
	 * sample
	 * @param samples the number of consecutive critical samples
	 */
	private void scheduleDeregistrationCheck(LocalServiceState.RegisteredService service, long nanos,
			@Nullable Instant criticalSince, int samples) {
		this.runtime.schedule(nanos, () -> {
			if (this.stopped || this.services.find(service.id()) != service) {
				return;
			}
			Instant since = service.checks()
				.stream()
				.map(LocalCheck::result)
				.filter((result) -> result.status() == HealthStatus.CRITICAL)
				.map(CheckResult::since)
				.min(Comparator.naturalOrder())
				.orElse(null);
			int criticalSamples = (since == null) ? 0 : since.equals(criticalSince) ? samples + 1 : 1;
			if (criticalSamples <= CRITICAL_SAMPLES_TO_DEREGISTER) {
				scheduleDeregistrationCheck(service, nanos, since, criticalSamples);
				return;
			}
			logger.warn("Deregistered service '{}': a check was critical for {}", SafeText.of(service.id()),
					service.rules().deregisterAfter());
			this.services.deregister(service.id());
		});
	}

	public boolean reportTtlResult(LocalServiceState.RegisteredService service, String checkId, HealthStatus status,
			String output) {
		LocalCheck check = service.findCheck(checkId);
		if (check == null || !(check.definition() instanceof CheckDefinition.Ttl ttl)) {
			return false;
		}
		this.services.recordCheckResult(service, check, status, output);
		scheduleTtlExpiry(ttl.timeToLive().toNanos(), service.id(), check, check.nextReportNumber());
		return true;
	}

	public void stop() {
		this.stopped = true;
	}

	private void scheduleTtlExpiry(long nanos, String serviceId, LocalCheck check, long report) {
		PauseTimer timer = new PauseTimer(nanos);
		this.runtime.schedule(nanos, () -> {
			LocalServiceState.RegisteredService service = findServiceWithCheck(serviceId, check);
			if (service == null || !check.isLatestReport(report)) {
				return;
			}
			long missed = timer.pausedNanos();
			if (missed > STALL_THRESHOLD_NANOS) {
				// The application could not report during the pause, so extend the TTL.
				scheduleTtlExpiry(Math.min(missed, nanos), serviceId, check, report);
			}
			else {
				this.services.recordCheckResult(service, check, HealthStatus.CRITICAL,
						"The application did not report in time");
			}
		});
	}

	/** Schedules the first run with a random delay, to stagger checks. */
	private void scheduleFirstRun(String serviceId, LocalCheck check, Duration interval, Duration timeout) {
		long nanos = interval.toNanos();
		this.runtime.schedule(this.runtime.random().nextLong(nanos) / 4,
				() -> runCheck(serviceId, check, nanos, timeout.toNanos()));
	}

	private void runCheck(String serviceId, LocalCheck check, long interval, long timeout) {
		if (findServiceWithCheck(serviceId, check) == null) {
			return;
		}
		PauseTimer timer = new PauseTimer(timeout);
		this.executor.execute(() -> probeSafely(check.definition(), (outcome) -> this.runtime.execute(() -> {
			LocalServiceState.RegisteredService service = findServiceWithCheck(serviceId, check);
			if (service == null) {
				return;
			}
			if (outcome.status() == HealthStatus.CRITICAL && timer.pausedNanos() > STALL_THRESHOLD_NANOS
					&& check.incrementDiscardedResults() <= MAX_RETRIES_AFTER_STALL) {
				runCheck(serviceId, check, interval, timeout);
				return;
			}
			if (check.countAndCheckThreshold(outcome.status(), service.rules())) {
				this.services.recordCheckResult(service, check, outcome.status(), outcome.output());
			}
			// A jitter of 5% in either direction keeps the checks staggered.
			long next = interval - interval / 20 + this.runtime.random().nextLong(interval / 10 + 1);
			this.runtime.schedule(next, () -> runCheck(serviceId, check, interval, timeout));
		})));
	}

	private void probeSafely(CheckDefinition check, Consumer<CheckProbe.Result> outcome) {
		try {
			this.probe.probe(check, outcome);
		}
		catch (RuntimeException ex) {
			outcome.accept(new CheckProbe.Result(HealthStatus.CRITICAL, ex.toString()));
		}
	}

	private LocalServiceState.@Nullable RegisteredService findServiceWithCheck(String serviceId, LocalCheck check) {
		LocalServiceState.RegisteredService service = this.stopped ? null : this.services.find(serviceId);
		return (service != null && service.findCheck(check.definition().id()) == check) ? service : null;
	}

	/** Measures how long the local member was paused during an interval. */
	private final class PauseTimer {

		private final long dueNanos;

		private final long stallNanosAtStart;

		PauseTimer(long nanos) {
			this.dueNanos = CheckScheduler.this.runtime.nanoTime() + nanos;
			this.stallNanosAtStart = CheckScheduler.this.totalStallNanos.getAsLong();
		}

		long pausedNanos() {
			// A pause that is not recorded yet appears as timer delay.
			return Math.max(CheckScheduler.this.runtime.nanoTime() - this.dueNanos,
					CheckScheduler.this.totalStallNanos.getAsLong() - this.stallNanosAtStart);
		}

	}

}
