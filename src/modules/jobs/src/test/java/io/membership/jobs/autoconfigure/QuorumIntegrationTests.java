package io.membership.jobs.autoconfigure;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.jobs.NoQuorumException;
import io.membership.jobs.Quorum;
import io.membership.jobs.QuorumConfig;
import io.membership.jobs.event.QuorumLostEvent;
import io.membership.jobs.event.QuorumRestoredEvent;
import io.membership.jobs.internal.actuate.JobsEndpointContributor.QuorumDescriptor;
import io.membership.jobs.internal.properties.QuorumProperties;
import io.membership.spring.internal.actuate.ClusterEndpoint;
import io.membership.testing.TestApplications;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Applications that act only while they see enough of their cluster. */
@ExtendWith(OutputCaptureExtension.class)
class QuorumIntegrationTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local", "management.endpoints.web.exposure.include=*");

	@ParameterizedTest
	@ValueSource(strings = { "serf", "memberlist" })
	@Tag("ci")
	void anApplicationIsNotifiedWhenItGainsAndLosesItsQuorum(String protocol) {
		ConfigurableApplicationContext one = this.applications.start("one", "membership.protocol=" + protocol,
				"membership.quorum.size=2", "membership.quorum.grace=0s", "membership.quorum.readiness=true",
				"management.endpoint.health.probes.enabled=true",
				"management.endpoint.health.group.readiness.include=readinessState,membershipQuorum");
		Quorum quorum = one.getBean(Quorum.class);
		HealthEndpoint health = one.getBean(HealthEndpoint.class);
		assertThat(one.getBean(MeterRegistry.class).get("membership.quorum").gauge().value()).isZero();
		assertThatExceptionOfType(NoQuorumException.class).isThrownBy(quorum::require);
		assertThat(health.healthForPath("readiness").getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
		assertThat(health.healthForPath("liveness").getStatus()).isEqualTo(Status.UP);
		try (ConfigurableApplicationContext two = this.applications.start("two", "membership.protocol=" + protocol,
				"membership.wait-for-join=1m")) {
			await("the quorum").until(quorum::isPresent);
			assertThat(health.healthForPath("readiness").getStatus()).isEqualTo(Status.UP);
			assertThat(one.getBean(ClusterEndpoint.class).cluster(null, null, null).sections()).containsEntry("quorum",
					new QuorumDescriptor("present", 2, 2));
			assertThat(one.getBean(MeterRegistry.class).get("membership.quorum").gauge().value()).isOne();
		}
		List<String> heard = one.getBean(Listener.class).heard;
		await("the loss").until(() -> heard.size() == 2);
		assertThat(heard).containsExactly("restored 2", "lost 1");
	}

	@Test
	void thePropertyDefaultsMatchTheConfigDefaults() {
		assertThat(QuorumConfig.DEFAULT).usingRecursiveComparison()
			.isEqualTo(new Binder().bindOrCreate("membership.quorum", QuorumProperties.class));
	}

	@Test
	void anInvalidSettingIsReported(CapturedOutput output) {
		assertThatThrownBy(() -> this.applications.start("one", "membership.quorum.size=0")).isNotNull();
		assertThat(output).contains("The property membership.quorum.size is invalid");

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		Listener listener() {
			return new Listener();
		}

	}

	static class Listener {

		private final List<String> heard = new CopyOnWriteArrayList<>();

		@EventListener
		void restored(QuorumRestoredEvent event) {
			this.heard.add("restored " + event.getStatus().answering());
		}

		@EventListener
		void lost(QuorumLostEvent event) {
			this.heard.add("lost " + event.getStatus().answering());
		}

	}

}
