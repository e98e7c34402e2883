package io.membership.spring.integration;

import io.membership.cluster.Cluster;
import io.membership.cluster.LifecycleState;
import io.membership.testing.TestApplications;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** An instance that starts while its predecessor still holds its name. */
@Tag("ci")
class NameLossReadinessTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local", "membership.gossip.interval=20ms");

	@Test
	@Verifies("traffic-refusal")
	void anApplicationRefusesTrafficUntilItsPredecessorIsGone() {
		this.applications.start("voter");
		ConfigurableApplicationContext old = this.applications.start("orders");
		ConfigurableApplicationContext successor = this.applications
			.withInitializer((context) -> context.registerBean(ApplicationRunner.class,
					() -> (arguments) -> await("the vote")
						.until(() -> context.getBean(Cluster.class).state() == LifecycleState.NAME_LOST)))
			.start("orders");
		awaitReadiness(successor, ReadinessState.REFUSING_TRAFFIC);
		assertThat(successor.getBean(ApplicationAvailability.class).getLivenessState())
			.isEqualTo(LivenessState.CORRECT);
		awaitReadiness(old, ReadinessState.ACCEPTING_TRAFFIC);
		old.close();
		awaitReadiness(successor, ReadinessState.ACCEPTING_TRAFFIC);
	}

	private static void awaitReadiness(ConfigurableApplicationContext context, ReadinessState state) {
		eventually(
				() -> assertThat(context.getBean(ApplicationAvailability.class).getReadinessState()).isEqualTo(state));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
