package io.membership.test;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.membership.catalog.LocalServices;
import io.membership.catalog.ServiceDefinition;
import io.membership.catalog.ServiceRegistration;
import io.membership.testing.TestProcess;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** The test starter works with and without the optional modules. */
class OptionalModulesTests {

	@Tag("ci")
	@Test
	void aMembershipTestRunsWithTheStarterAlone(@TempDir Path folder) {
		String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
			.filter((entry) -> !entry
				.matches(".*[/\\\\](modules[/\\\\]|membership-)(agent|bus|channels|discovery|jobs)[/\\\\].*"))
			.collect(Collectors.joining(File.pathSeparator));
		String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
		// the configuration file of these tests sets properties of the modules
		try (TestProcess test = TestProcess.start("test", folder.resolve("test.log"),
				List.of(java, "-XX:TieredStopAtLevel=1", "-Dspring.config.name=none", "-cp", classPath,
						StarterAlone.class.getName()))) {
			assertThat(test.awaitExit()).as(test::describeLog).isZero();
			assertThat(test.log()).contains("Tests passed: 1");
		}
	}

	@Nested
	@MembershipTest
	class WithDiscovery {

		@Test
		void serviceEventsAreRecorded(@Autowired LocalServices services, @Autowired ClusterEvents events) {
			services.register(ServiceRegistration.of(ServiceDefinition.of("stock", 8080))).join();
			assertThat(events).containsInOrder("service stock registered");
		}

	}

	/** Runs in a separate JVM. */
	@MembershipTest(members = 2)
	static class StarterAlone {

		public static void main(String[] arguments) {
			SummaryGeneratingListener summary = new SummaryGeneratingListener();
			LauncherFactory.create()
				.execute(LauncherDiscoveryRequestBuilder.request()
					.selectors(DiscoverySelectors.selectClass(StarterAlone.class))
					.build(), summary);
			summary.getSummary().getFailures().forEach((failure) -> failure.getException().printStackTrace());
			System.out.println("Tests passed: " + summary.getSummary().getTestsSucceededCount());
		}

		@Test
		void eventsAreRecorded(@Autowired ApplicationContext context, @Autowired TestCluster cluster,
				@Autowired ClusterEvents events) {
			assertThat(ClassUtils.isPresent("io.membership.catalog.ServiceCatalog", null)).isFalse();
			AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
			cluster.member("member-1").sendEvent("deploy", "1.2");
			assertThat(events).containsUserEvent("deploy", "1.2");
		}

	}

}
