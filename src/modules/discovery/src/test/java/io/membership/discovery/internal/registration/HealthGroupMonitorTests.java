package io.membership.discovery.internal.registration;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.catalog.HealthStatus;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

class HealthGroupMonitorTests {

	private final RegistrationSettings settings = new RegistrationSettings("orders", null, "node", "", 4711, false,
			List.of(), Map.of(), true, null, Duration.ofMillis(1), Duration.ZERO);

	private final ApplicationService service = new ApplicationService(this.settings, () -> this.settings);

	@BeforeEach
	void becomeReady() {
		this.service.setHealthGroupMonitored(true);
		this.service.onApplicationEvent(new AvailabilityChangeEvent<>(this, ReadinessState.ACCEPTING_TRAFFIC));
	}

	@Test
	@Verifies("discovery-unhealthy")
	void anInstanceIsPassingAfterTheFirstCheckAndCriticalAfterTwoFailuresInARow() {
		List<Boolean> results = List.of(true, false, true, false, false, true, true);
		Queue<HealthStatus> before = new ConcurrentLinkedQueue<>();
		try (HealthGroupMonitor monitor = monitor(Duration.ofMinutes(1), () -> {
			before.add(this.service.health());
			return results.get(Math.min(before.size(), results.size()) - 1) ? Optional.empty() : Optional.of("is DOWN");
		})) {
			monitor.start();
			await("the checks").until(() -> before.size() >= results.size());
		}
		assertThat(before).map(HealthStatus::text)
			.startsWith("critical", "passing", "passing", "passing", "passing", "critical", "passing");
	}

	@Test
	@Verifies("discovery-unhealthy")
	void anIndicatorThatHangsTakesTheInstanceOutAndBlocksOnlyAFewThreads() {
		CompletableFuture<Optional<String>> answer = new CompletableFuture<>();
		AtomicInteger calls = new AtomicInteger();
		try (HealthGroupMonitor monitor = monitor(Duration.ofMillis(50), () -> {
			calls.incrementAndGet();
			return answer.join();
		})) {
			monitor.start();
			await("all threads").until(() -> calls.get() == 8);
			assertThat(this.service.criticalReason()).isEqualTo("health group readiness does not respond");
			answer.complete(Optional.empty());
			await("the recovery").until(() -> this.service.health() == HealthStatus.PASSING);
		}
	}

	@Test
	void anErrorIsPublishedWithoutItsMessage() {
		try (HealthGroupMonitor monitor = monitor(Duration.ofMinutes(1), () -> {
			throw new NoClassDefFoundError("secret");
		})) {
			monitor.start();
			await("the failure").until(() -> this.service.criticalReason() != null);
			assertThat(this.service.criticalReason()).endsWith("NoClassDefFoundError");
		}
	}

	private HealthGroupMonitor monitor(Duration timeout, Callable<Optional<String>> check) {
		return new HealthGroupMonitor(this.service, "readiness", check, timeout);
	}

}
