package io.membership.spring.integration;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.membership.cluster.Cluster;
import io.membership.cluster.QueryListener;
import io.membership.cluster.QueryRequest;
import io.membership.cluster.QueryResult;
import io.membership.gossip.Memberlist;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.runtime.Transport;
import io.membership.internal.spi.NodeRuntime;
import io.membership.internal.spi.TransportFactory;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.autoconfigure.actuate.MembershipHealthContributorAutoConfiguration;
import io.membership.spring.internal.actuate.ClusterHealthIndicator;
import io.membership.spring.internal.lifecycle.MembershipTransportLifecycle;
import io.membership.testing.ExpectedError;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * A member whose event loop fails stops, fails its pending calls and is reported as down.
 */
@ExpectedError("The event loop of a cluster member has failed")
class EventLoopFailureTests {

	private final CompletableFuture<NodeRuntime> loop = new CompletableFuture<>();

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(MembershipAutoConfiguration.class,
				MembershipHealthContributorAutoConfiguration.class, ApplicationAvailabilityAutoConfiguration.class))
		.withBean(TransportFactory.class, () -> (options) -> {
			Transport transport = NettyTransportFactory.shared().bind(options);
			this.loop.complete(transport.runtime());
			return transport;
		})
		.withPropertyValues("membership.bind-port=0", "membership.bind-address=127.0.0.1");

	@Test
	@Verifies({ "listener-exceptions", "traffic-refusal" })
	void aDeadEventLoopIsHandledWithSerfsProtocol(@TempDir Path folder) {
		this.application.withPropertyValues("membership.snapshot.path=" + folder.resolve("snapshot")).run((context) -> {
			Cluster cluster = context.getBean(Cluster.class);
			CompletableFuture<QueryResult> query = cluster.query(
					QueryRequest.of("unanswered", new byte[0]).withTimeout(Duration.ofHours(1)), new QueryListener() {
					})
				.result();
			failLoop(context, () -> List.of(cluster.publish("event", new byte[0], false)));
			assertThatIllegalStateException()
				.isThrownBy(() -> context.getBean(ClusterTemplate.class).publish("late", null))
				.withMessageContaining("has stopped after an unexpected error")
				.withCauseInstanceOf(OutOfMemoryError.class);
			assertThat(result(query, "the open query").answers()).isEmpty();
			assertThat(result(cluster.shutdown(), "the shutdown")).isNull();
		});
	}

	@Test
	void aDeadEventLoopIsHandledWithMemberlistsProtocol() {
		this.application.withPropertyValues("membership.protocol=memberlist")
			.run((context) -> failLoop(context,
					() -> List.of(context.getBean(Memberlist.class).join(List.of("127.0.0.1:1")))));
	}

	/** Starts calls in a task that then runs out of memory, before they can complete. */
	private void failLoop(AssertableApplicationContext context, Supplier<List<CompletableFuture<?>>> calls) {
		ClusterHealthIndicator health = context.getBean(ClusterHealthIndicator.class);
		AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
		AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
		assertThat(health.health().getStatus()).isEqualTo(Status.UP);
		CompletableFuture<List<CompletableFuture<?>>> pending = new CompletableFuture<>();
		this.loop.join().execute(() -> {
			pending.complete(calls.get());
			throw new OutOfMemoryError("provoked by the test");
		});
		for (CompletableFuture<?> call : result(pending, "the calls")) {
			Throwable cause = result(call.handle((value, failure) -> failure), "a pending call");
			assertThat(cause).hasMessageContaining("is not running");
		}
		await("the liveness state")
			.until(() -> context.getBean(ApplicationAvailability.class).getLivenessState() == LivenessState.BROKEN);
		ApplicationAvailability availability = context.getBean(ApplicationAvailability.class);
		await("the readiness state").until(() -> availability.getReadinessState() == ReadinessState.REFUSING_TRAFFIC);
		assertThat(health.health().getStatus()).isEqualTo(Status.DOWN);
		// as if the member had failed during startup
		AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
		context.publishEvent(new ApplicationReadyEvent(new SpringApplication(), new String[0], context, null));
		assertThat(context.getBean(ApplicationAvailability.class).getLivenessState()).isEqualTo(LivenessState.BROKEN);
		AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
		assertThat(availability.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
		assertThat(context.getBean(MembershipTransportLifecycle.class).isRunning())
			.as("has yet to close the seed providers")
			.isTrue();
	}

}
