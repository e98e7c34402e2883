package io.membership.spring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClasses;
import io.membership.testing.MainClasses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

/** The shape of the starter as rules. */
@Tag("checks")
class StarterArchitectureTests {

	private static final JavaClasses classes = MainClasses.in("io.membership.spring");

	@Test
	void onlyTheAutoConfigurationDependsOnTheOtherPackages() {
		slices().matching("io.membership.spring.internal.(*)..")
			.should()
			.beFreeOfCycles()
			// All packages use the seam, which is implemented with the help of these
			// classes.
			.ignoreDependency(resideInAPackage("..spring.internal.spi"),
					nameMatching(".*\\.(AddressProperty|AsyncResult|BadRequestException|ClusterNameTag"
							+ "|HandlerLoggingScope|HandlerTypes|MembershipProperties|PropertyBindHandler|Setting"
							+ "|StartupWait|SuspendingFunctions)(\\$.*)?"))
			.check(classes);
		noClasses().that()
			.resideOutsideOfPackages("io.membership.spring.autoconfigure..",
					"io.membership.spring.internal.[container|diagnostics]")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("io.membership.spring.autoconfigure..")
			.check(classes);
	}

	@Test
	void theMemberAutoConfigurationDoesNotDependOnTheEndpoints() {
		noClasses().that()
			.resideInAPackage("io.membership.spring.autoconfigure")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("io.membership.spring.autoconfigure.actuate..")
			.check(classes);
	}

	@Test
	void aMemberNeedsNeitherActuatorNorMicrometer() {
		noClasses().that()
			.resideInAnyPackage("io.membership.spring.event..", "io.membership.spring.internal.[context|event|handler]",
					"io.membership.spring.internal.[lifecycle|spi]", "io.membership.spring.autoconfigure")
			.and()
			.haveNameNotMatching(".*\\.spi\\.(Meter\\w+|Endpoint(Operations|Path)|ErrorDescriptor)")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("io.micrometer..", "org.springframework.boot.actuate..",
					"org.springframework.boot.health..", "org.springframework.web..")
			.check(classes);
	}

	@Test
	void onlyTheSpringCloudIntegrationDependsOnSpringCloud() {
		noClasses().that()
			.resideOutsideOfPackage("io.membership.spring.autoconfigure.cloud..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("org.springframework.cloud..")
			.check(classes);
	}

	@Test
	void onlyTheReactorIntegrationDependsOnReactor() {
		noClasses().that()
			.resideOutsideOfPackage("io.membership.spring.reactive..")
			.and()
			.haveNameNotMatching(".*\\.(\\w+WebFilter"
					+ "|MessagingConfiguration\\$Reactive|GuardedCoroutine|SuspendingFunctions\\$Invoker)(\\$.*)?")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("reactor..")
			.check(classes);
	}

	/**
	 * Reads the files, because the compiler cannot see a name in a string or a resource.
	 */
	@Test
	void noSourceOrResourceNamesAPackageOfServiceDiscovery() throws IOException {
		try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
			assertThat(files.filter(Files::isRegularFile)).isNotEmpty()
				.allSatisfy((file) -> assertThat(file).content()
					.doesNotContain("io.membership.catalog", "io.membership.discovery"));
		}
	}

}
