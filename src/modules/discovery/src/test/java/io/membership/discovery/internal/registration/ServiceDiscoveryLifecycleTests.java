package io.membership.discovery.internal.registration;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

import io.membership.catalog.internal.ServiceDiscovery;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.spring.internal.LocalNode;
import io.membership.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

@Tag("ci")
@ExtendWith(OutputCaptureExtension.class)
class ServiceDiscoveryLifecycleTests {

	@Test
	void theStartupWaitsForTheCatalogAndContinuesWithAWarningAfterTheTimeout(CapturedOutput output) {
		Duration timeout = Duration.ofSeconds(7);
		CompletableFuture<Boolean> catalog = new CompletableFuture<>();
		ServiceDiscovery discovery = mock();
		given(discovery.catchUp(timeout)).willReturn(catalog);
		LocalNode node = new LocalNode(SimulatedCluster.of(2).start().member(1).cluster());
		ServiceDiscoveryLifecycle lifecycle = new ServiceDiscoveryLifecycle(discovery, mock(), node, timeout);
		CompletableFuture<?> started = CompletableFuture.runAsync(lifecycle::start, (task) -> new Thread(task).start());
		await("the wait").until(() -> started.isDone() || catalog.getNumberOfDependents() > 0);
		assertThat(started).isNotDone();
		catalog.completeExceptionally(new TimeoutException());
		assertThat(started).succeedsWithin(Eventually.TIMEOUT);
		assertThat(output).contains("their catalog has not arrived", "membership.wait-for-join");
	}

}
