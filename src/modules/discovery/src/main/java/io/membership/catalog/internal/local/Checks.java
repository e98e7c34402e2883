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
import io.membership.internal.SafeText;
import io.membership.internal.runtime.LimitedExecutor;
import io.membership.internal.runtime.NodeRuntime;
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
public final class Checks {

	/** Maximum number of checks started concurrently. */
	private static final int THREADS = 2;

	/** Timer delay that indicates a pause. */
	private static final long STALL_NANOS = 250_000_000L;

	/**
	 * Maximum consecutive results to discard, so that a throttled member still detects
	 * failures.
	 */
	private static final int MAX_VOID_RESULTS = 3;

	/**
	 * Number of sampling intervals for which a check must stay critical.
	 */
	private static final int SAMPLES = 10;

	private static final Logger logger = LoggerFactory.getLogger(Checks.class);

	private final LocalServiceState services;

	private final NodeRuntime runtime;

	private final CheckProbe probe;

	private final LongSupplier stalls;

	private final Executor executor;

	private boolean stopped;

	public Checks(LocalServiceState services, NodeRuntime runtime, CheckProbe probe, LongSupplier stalls) {
		this.services = services;
		this.runtime = runtime;
		this.probe = probe;
		this.stalls = stalls;
		this.executor = new LimitedExecutor(runtime.blocking(), THREADS);
	}

	/** Starts the checks of a registered service that are not running yet. */
	public void start(LocalServiceState.Local service) {
		for (LocalCheck check : service.checks()) {
			if (check.definition() instanceof CheckDefinition.Http http && check.start()) {
				first(service.id(), check, http.interval(), http.timeout());
			}
			else if (check.definition() instanceof CheckDefinition.Tcp tcp && check.start()) {
				first(service.id(), check, tcp.interval(), tcp.timeout());
			}
		}
		Duration deregisterAfter = service.rules().deregisterAfter();
		if (deregisterAfter != null) {
			reap(service, deregisterAfter.toNanos() / SAMPLES, null, 0);
		}
	}

	/**
	 * Samples a service periodically and deregisters it once a check has been critical
	 * for enough samples. A new registration restarts the sampling.
	 * @param criticalSince when the longest-failing check became critical, as of the last
	 * sample
	 * @param samples the number of consecutive critical samples
	 */
	private void reap(LocalServiceState.Local service, long nanos, @Nullable Instant criticalSince, int samples) {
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
			if (criticalSamples <= SAMPLES) {
				reap(service, nanos, since, criticalSamples);
				return;
			}
			logger.warn("Deregistered service '{}': a check was critical for {}", SafeText.of(service.id()),
					service.rules().deregisterAfter());
			this.services.deregister(service.id());
		});
	}

	public boolean report(LocalServiceState.Local service, String checkId, HealthStatus status, String output) {
		LocalCheck check = service.check(checkId);
		if (check == null || !(check.definition() instanceof CheckDefinition.Ttl ttl)) {
			return false;
		}
		this.services.report(service, check, status, output);
		expireAfter(ttl.timeToLive().toNanos(), service.id(), check, check.newReport());
		return true;
	}

	public void stop() {
		this.stopped = true;
	}

	private void expireAfter(long nanos, String serviceId, LocalCheck check, long report) {
		PauseTimer timer = new PauseTimer(nanos);
		this.runtime.schedule(nanos, () -> {
			LocalServiceState.Local service = current(serviceId, check);
			if (service == null || !check.isLatestReport(report)) {
				return;
			}
			long missed = timer.missedNanos();
			if (missed > STALL_NANOS) {
				// The application could not report during the pause
				expireAfter(Math.min(missed, nanos), serviceId, check, report);
			}
			else {
				this.services.report(service, check, HealthStatus.CRITICAL, "TTL expired");
			}
		});
	}

	/** Schedules the first run with a random delay, to stagger checks. */
	private void first(String serviceId, LocalCheck check, Duration interval, Duration timeout) {
		long nanos = interval.toNanos();
		this.runtime.schedule(this.runtime.random().nextLong(nanos) / 4,
				() -> run(serviceId, check, nanos, timeout.toNanos()));
	}

	private void run(String serviceId, LocalCheck check, long interval, long timeout) {
		if (current(serviceId, check) == null) {
			return;
		}
		PauseTimer timer = new PauseTimer(timeout);
		this.executor.execute(() -> probe(check.definition(), (outcome) -> this.runtime.execute(() -> {
			LocalServiceState.Local service = current(serviceId, check);
			if (service == null) {
				return;
			}
			if (outcome.status() == HealthStatus.CRITICAL && timer.missedNanos() > STALL_NANOS
					&& check.countVoidResult() <= MAX_VOID_RESULTS) {
				run(serviceId, check, interval, timeout);
				return;
			}
			if (check.isConfirmed(outcome.status(), service.rules())) {
				this.services.report(service, check, outcome.status(), outcome.output());
			}
			// 10% jitter keeps checks staggered
			long next = interval - interval / 20 + this.runtime.random().nextLong(interval / 10 + 1);
			this.runtime.schedule(next, () -> run(serviceId, check, interval, timeout));
		})));
	}

	private void probe(CheckDefinition check, Consumer<CheckProbe.Finding> outcome) {
		try {
			this.probe.probe(check, outcome);
		}
		catch (RuntimeException ex) {
			outcome.accept(new CheckProbe.Finding(HealthStatus.CRITICAL, ex.toString()));
		}
	}

	private LocalServiceState.@Nullable Local current(String serviceId, LocalCheck check) {
		LocalServiceState.Local service = this.stopped ? null : this.services.find(serviceId);
		return (service != null && service.check(check.definition().id()) == check) ? service : null;
	}

	/** Measures how long the local member was paused during an interval. */
	private final class PauseTimer {

		private final long due;

		private final long stalledBefore;

		PauseTimer(long nanos) {
			this.due = Checks.this.runtime.nanoTime() + nanos;
			this.stalledBefore = Checks.this.stalls.getAsLong();
		}

		long missedNanos() {
			// A pause that is not recorded yet appears as timer delay
			return Math.max(Checks.this.runtime.nanoTime() - this.due,
					Checks.this.stalls.getAsLong() - this.stalledBefore);
		}

	}

}
