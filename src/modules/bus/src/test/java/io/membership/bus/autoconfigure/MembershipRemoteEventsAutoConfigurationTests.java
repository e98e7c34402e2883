package io.membership.bus.autoconfigure;

import io.membership.bus.RemoteEvent;
import io.membership.bus.cache.ClusterCaches;
import io.membership.bus.internal.properties.RemoteEventsProperties;
import io.membership.testing.TestApplications;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aot.generate.ClassNameGenerator;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.javapoet.ClassName;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Ahead-of-time processing, refresh and failure analysis of remote events. */
@ExtendWith(OutputCaptureExtension.class)
class MembershipRemoteEventsAutoConfigurationTests {

	@RegisterExtension
	private final TestApplications applications = TestApplications.of(Application.class)
		.withProperties("membership.profile=local");

	@Test
	@Tag("ci")
	void theTypesOfRemoteEventsHaveReflectionHints() {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues
			.of("membership.remote-events.enabled=true",
					"membership.remote-events.packages=io.membership.bus.autoconfigure")
			.applyTo(context);
		context.register(Application.class);
		RuntimeHints hints = new RuntimeHints();
		new ApplicationContextAotGenerator().processAheadOfTime(context, new DefaultGenerationContext(
				new ClassNameGenerator(ClassName.get("com.example", "Test")), new InMemoryGeneratedFiles(), hints));
		assertThat(RuntimeHintsPredicates.reflection().onType(PriceChanged.class)).accepts(hints);
	}

	@Test
	@Tag("ci")
	void aRefreshDoesNotRebindTheProperties() {
		ConfigurableApplicationContext context = this.applications.run();
		assertThat(context.getEnvironment().getProperty("spring.cloud.refresh.never-refreshable"))
			.contains(RemoteEventsProperties.class.getName());
	}

	@Test
	@Tag("ci")
	void aChildContextUsesTheCachesOfItsParent() {
		String enabled = "membership.remote-events.enabled=true";
		ConfigurableApplicationContext parent = this.applications.run(enabled);
		ConfigurableApplicationContext child = this.applications.withParent(parent).run(enabled);
		assertThat(child.getBean(ClusterCaches.class)).isSameAs(parent.getBean(ClusterCaches.class));
	}

	@Test
	void missingClusterCachesNameTheProperty(CapturedOutput output) {
		assertThatThrownBy(() -> this.applications.withInitializer(
				(context) -> context.registerBean("needy", Object.class, () -> context.getBean(ClusterCaches.class)))
			.run());
		assertThat(output).contains("APPLICATION FAILED TO START", "Set membership.remote-events.enabled=true")
			.doesNotContain("Consider defining");
	}

	@ParameterizedTest
	@ValueSource(strings = { "membership.enabled=true", "membership.enabled=false" })
	@Tag("ci")
	void aRemoteEventThatStaysLocalIsLoggedOnce(String property, CapturedOutput output) {
		try (ConfigurableApplicationContext context = this.applications.run(property)) {
			context.publishEvent("not remote");
			context.publishEvent(new PriceChanged("tea"));
			context.publishEvent(new PriceChanged("milk"));
		}
		assertThat(output).containsOnlyOnce("reach only the listeners of this application")
			.contains(PriceChanged.class.getName(), "set membership.remote-events.enabled=true");
	}

	@RemoteEvent
	record PriceChanged(String product) {
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
