package io.membership.catalog;

import com.tngtech.archunit.core.domain.JavaClasses;
import io.membership.catalog.internal.local.LazyHttpClient;
import io.membership.catalog.internal.local.SocketCheckProbe;
import io.membership.testing.Determinism;
import io.membership.testing.MainClasses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

@Tag("checks")
class ArchitectureTest {

	private static final JavaClasses classes = MainClasses.in("io.membership");

	@Test
	void theCatalogIsDeterministicExceptForItsSockets() {
		Determinism.check(classes.that(resideInAPackage("io.membership.catalog..")
			.and(not(belongToAnyOf(SocketCheckProbe.class, LazyHttpClient.class)))));
	}

	@Test
	void noPartOfTheProtocolLayersIsUsed() {
		noClasses().should()
			.dependOnClassesThat()
			.resideInAnyPackage(
					"io.membership.gossip.internal.[address|advice|context|delegate|diagnosis|node|probe|rules|send|state|sync|table]",
					"io.membership.cluster.internal.[base|events|members|node|query]")
			.check(classes);
	}

	@Test
	void theReplicaDoesNotDependOnTheLocalServices() {
		noClasses().that()
			.resideInAPackage("..internal.replica")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("..internal.local")
			.check(classes);
	}

	@Test
	void theCatalogDoesNotDependOnSpring() {
		noClasses().that()
			.resideInAPackage("io.membership.catalog..")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("org.springframework..", "io.membership.spring..", "io.membership.discovery..")
			.check(classes);
	}

	@Test
	void springCloudAndReactorAreOptional() {
		noClasses().that()
			.resideOutsideOfPackages("io.membership.discovery.cloud", "io.membership.discovery.internal.cloud")
			.and()
			.haveNameNotMatching(".*\\.Membership(DiscoveryClient|ServiceRegistryEndpoint)AutoConfiguration(\\$.*)?")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("org.springframework.cloud..", "reactor..")
			.check(classes);
	}

	@Test
	void theWebServerIsOptional() {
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
