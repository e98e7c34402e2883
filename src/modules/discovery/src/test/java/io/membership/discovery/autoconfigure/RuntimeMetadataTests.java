package io.membership.discovery.autoconfigure;

import java.util.Map;
import java.util.Set;

import io.membership.catalog.CatalogInstance;
import io.membership.catalog.HealthStatus;
import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceCatalog;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.discovery.cloud.MembershipRegistration;
import io.membership.discovery.cloud.MembershipServiceRegistry;
import io.membership.discovery.internal.cloud.DefaultMembershipRegistration;
import io.membership.discovery.internal.registration.MetadataOverrides;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.spring.autoconfigure.cloud.MembershipRefreshAutoConfiguration;
import io.membership.spring.internal.context.PropertyRefresher;
import io.membership.spring.internal.spi.ClusterRuntime;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Changes of the metadata of a running application, as the catalog shows them. */
@Tag("ci")
class RuntimeMetadataTests {

	private static final String PREFIX = "membership.services.registration.";

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(MembershipAutoConfiguration.class,
				MembershipServicesAutoConfiguration.class, MembershipRegistrationAutoConfiguration.class,
				MembershipDiscoveryClientAutoConfiguration.class))
		.withPropertyValues("membership.bind-address=127.0.0.1", "membership.bind-port=0", "membership.profile=local",
				"spring.application.name=stock", PREFIX + "port=8080", PREFIX + "metadata.weight=2");

	@Test
	void theMetadataOfTheRegistrationIsMutableBeforeAndAfterItIsRegistered() {
		this.runner.withBean(GrpcServer.class).run((context) -> {
			awaitMetadata(context, Map.of("gRPC_port", "9090", "weight", "2"));
			Map<String, String> metadata = context.getBean(Registration.class).getMetadata();
			assertThat(metadata.put("weight", "5")).isEqualTo("2");
			assertThat(metadata.remove("gRPC_port")).isEqualTo("9090");
			metadata.replaceAll((key, value) -> value + "0");
			assertThat(metadata).isEqualTo(Map.of("weight", "50"));
			awaitMetadata(context, Map.of("weight", "50"));
		});
	}

	@Test
	void aChangeNeitherResetsTheStatusNorUndoesADeregistration() {
		this.runner.withPropertyValues(PREFIX + "follow-readiness=false").run((context) -> {
			MembershipServiceRegistry registry = context.getBean(MembershipServiceRegistry.class);
			MembershipRegistration registration = context.getBean(MembershipRegistration.class);
			registry.setStatus(registration, "warning");
			registration.getMetadata().put("weight", "3");
			awaitMetadata(context, Map.of("weight", "3", "_reason", "set by an operator"));
			assertThat(instance(context).health()).isEqualTo(HealthStatus.WARNING);
			registry.deregister(registration);
			registration.getMetadata().put("weight", "4");
			context.getBean(LocalServices.class).whenInSync().join();
			assertThat(context.getBean(LocalServices.class).services()).isEmpty();
		});
	}

	@Test
	void anAdditionalRegistrationPublishesItsChangesToo() {
		this.runner.withPropertyValues(PREFIX + "enabled=false").run((context) -> {
			MembershipRegistration registration = new DefaultMembershipRegistration(
					() -> ServiceRegistration.of(ServiceDefinition.of("stock", 80)), new MetadataOverrides(),
					context.getBean(ClusterRuntime.class).node());
			registration.getMetadata().put("a", "1");
			context.getBean(MembershipServiceRegistry.class).register(registration);
			registration.getMetadata().put("b", "2");
			awaitMetadata(context, Map.of("a", "1", "b", "2"));
		});
	}

	@Test
	void aRefreshPublishesTagsAndMetadataAndTheLatestChangeOfAKeyWins() {
		this.runner.run((context) -> {
			context.getBean(Registration.class).getMetadata().putAll(Map.of("weight", "3", "own", "x"));
			refresh(context, PREFIX + "metadata.weight=7", PREFIX + "tags=canary", PREFIX + "port=1");
			awaitMetadata(context, Map.of("weight", "7", "own", "x"));
			assertThat(instance(context).service().tags()).containsExactly("canary");
			assertThat(instance(context).service().port()).isEqualTo(8080);
		});
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aChangeThatCannotBePublishedIsLogged(CapturedOutput output) {
		this.runner.run((context) -> {
			Map<String, String> metadata = context.getBean(Registration.class).getMetadata();
			metadata.put("large", "x".repeat(10 << 20));
			eventually(() -> assertThat(output).contains("Could not publish the changed metadata"));
			metadata.put("large", "x");
			awaitMetadata(context, Map.of("weight", "2", "large", "x"));
			refresh(context, PREFIX + "port=none");
			assertThat(output).contains("Could not refresh");
		});
	}

	@Test
	void aRefreshDoesNotRequireSpringCloudCommons() {
		this.runner.withClassLoader(new FilteredClassLoader("org.springframework.cloud.client")).run((context) -> {
			assertThat(context).doesNotHaveBean(Registration.class).hasBean("membershipRegistrationRefresher");
			refresh(context, PREFIX + "metadata.weight=7");
			awaitMetadata(context, Map.of("weight", "7"));
		});
	}

	@Test
	void aRefreshAsksForARestartOnlyForWhatItCannotApply() {
		try (RecordedLog log = new RecordedLog(PropertyRefresher.class.getName())) {
			this.runner.withConfiguration(AutoConfigurations.of(MembershipRefreshAutoConfiguration.class))
				.run((context) -> refresh(context, PREFIX + "metadata.weight=7", PREFIX + "tags[0]=canary",
						PREFIX + "port=1"));
			assertThat(log.messages()).singleElement().asString().endsWith("after a restart: " + PREFIX + "port");
		}
	}

	@Test
	void anExposedPrometheusEndpointIsPublishedWithItsScheme() {
		this.runner
			.withPropertyValues("management.endpoints.web.exposure.include[0]=prometheus",
					"management.endpoints.web.path-mapping.prometheus=scrape", "management.server.ssl.bundle=ops")
			.run((context) -> awaitMetadata(context,
					Map.of("weight", "2", "prometheus-path", "/actuator/scrape", "management.scheme", "https")));
	}

	private static void refresh(ConfigurableApplicationContext context, String... properties) {
		TestPropertyValues.of(properties).applyTo(context);
		context.publishEvent(new EnvironmentChangeEvent(Set.of()));
	}

	private static void awaitMetadata(ApplicationContext context, Map<String, String> expected) {
		eventually(() -> assertThat(instance(context).service().metadata()).isEqualTo(expected));
	}

	private static CatalogInstance instance(ApplicationContext context) {
		return assertThat(context.getBean(ServiceCatalog.class).instances("stock")).singleElement().actual();
	}

	record GrpcServer(Registration registration) implements InitializingBean {

		@Override
		public void afterPropertiesSet() {
			this.registration.getMetadata().put("gRPC_port", "9090");
		}

	}

}
