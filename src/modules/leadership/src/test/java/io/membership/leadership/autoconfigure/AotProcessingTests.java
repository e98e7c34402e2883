package io.membership.leadership.autoconfigure;

import java.util.List;

import io.membership.leadership.LeaderElected;
import io.membership.leadership.internal.actuate.ClusterLeadershipEndpoint;
import io.membership.leadership.internal.properties.MembershipLeadershipProperties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.aot.generate.ClassNameGenerator;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.GeneratedFiles.Kind;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.TypeHint;
import org.springframework.aot.hint.TypeReference;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.javapoet.ClassName;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** Ahead-of-time processing of an application that votes. */
@Tag("ci")
class AotProcessingTests {

	private final InMemoryGeneratedFiles files = new InMemoryGeneratedFiles();

	@Test
	@Tag("slow")
	void aheadOfTimeProcessingRegistersReflectionHints() {
		RuntimeHints hints = process();
		for (Class<?> type : List.of(MembershipLeadershipProperties.class, MembershipLeadershipProperties.Ssl.class,
				ClusterLeadershipEndpoint.Description.class, ClusterLeadershipEndpoint.VoterState.class,
				ClusterLeadershipEndpoint.HeldRole.class)) {
			assertThat(RuntimeHintsPredicates.reflection().onType(type)).as(type.getName()).accepts(hints);
		}
		assertThat(this.files.getGeneratedFiles(Kind.SOURCE).keySet())
			.anyMatch((path) -> path.contains("MembershipLeadershipAutoConfiguration__BeanDefinitions"));
	}

	/** They are names in a text, because Ratis has not made all of them public. */
	@Test
	void everyTypeOfTheEngineThatNeedsReflectionExists() {
		assertThat(process().reflection().typeHints().map(TypeHint::getType).map(TypeReference::getName))
			.filteredOn((name) -> name.startsWith("org.apache.ratis."))
			.hasSizeGreaterThan(20)
			.allMatch((name) -> ClassUtils.isPresent(name, null));
	}

	private RuntimeHints process() {
		AnnotationConfigServletWebServerApplicationContext context = new AnnotationConfigServletWebServerApplicationContext();
		TestPropertyValues
			.of("management.endpoints.web.exposure.include=*", "membership.leadership.voters=a",
					"membership.leadership.storage=unused")
			.applyTo(context);
		context.register(Application.class);
		DefaultGenerationContext generated = new DefaultGenerationContext(
				new ClassNameGenerator(ClassName.get("com.example", "Test")), this.files, new RuntimeHints());
		new ApplicationContextAotGenerator().processAheadOfTime(context, generated);
		generated.writeGeneratedContent();
		return generated.getRuntimeHints();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

		@LeaderElected("reports")
		@Scheduled(fixedDelay = 1000)
		void write() {
		}

	}

}
