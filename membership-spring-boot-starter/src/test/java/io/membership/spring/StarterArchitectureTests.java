package io.membership.spring;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

/** The shape of the starter as rules. */
class StarterArchitectureTests {

	private static final JavaClasses classes = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.importPackages("io.membership.spring");

	@Test
	void onlyTheAutoConfigurationKnowsTheOtherPackages() {
		slices().matching("io.membership.spring.(*)..").should().beFreeOfCycles().check(classes);
		noClasses().that()
			.resideOutsideOfPackage("io.membership.spring.autoconfigure..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("io.membership.spring.autoconfigure..")
			.check(classes);
	}

	@Test
	void theAutoConfigurationOfAMemberKnowsNeitherItsEndpointsNorServiceDiscovery() {
		noClasses().that()
			.resideInAPackage("io.membership.spring.autoconfigure")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("io.membership.spring.autoconfigure.actuate..",
					"io.membership.spring.autoconfigure.discovery..")
			.check(classes);
	}

	@Test
	void aMemberNeedsNeitherActuatorNorMicrometer() {
		noClasses().that()
			.resideInAnyPackage("io.membership.spring.event..", "io.membership.spring.lifecycle..",
					"io.membership.spring.autoconfigure")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("io.micrometer..", "org.springframework.boot.actuate..",
					"org.springframework.boot.health..", "org.springframework.web..")
			.check(classes);
	}

	@Test
	void onlyWhatIsMadeForItKnowsSpringCloud() {
		noClasses().that()
			.resideOutsideOfPackages("io.membership.spring.discovery.cloud..",
					"io.membership.spring.autoconfigure.cloud..")
			.and()
			.haveNameNotMatching(".*\\.MembershipDiscoveryClientAutoConfiguration(\\$.*)?")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("org.springframework.cloud..")
			.check(classes);
	}

	@Test
	void onlyWhatIsMadeForItKnowsReactor() {
		noClasses().that()
			.resideOutsideOfPackages("io.membership.spring.discovery.cloud..", "io.membership.spring.reactive..")
			.and()
			.haveNameNotMatching(".*\\.(\\w+WebFilter|MembershipDiscoveryClientAutoConfiguration"
					+ "|MessagingConfiguration\\$Reactive|GuardedCoroutine|SuspendingFunctions\\$Invoker)(\\$.*)?")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("reactor..")
			.check(classes);
	}

	@Test
	void onlyTheReadingOfItsPortsKnowsTheWebServer() {
		noClasses().that()
			.doNotHaveSimpleName("WebServerPorts")
			.and()
			.haveNameNotMatching(".*\\$WebServerConfiguration")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("org.springframework.boot.web..")
			.check(classes);
	}

}
