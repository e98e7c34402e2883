package io.membership.spring.integration;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Applications without the web that exclude a part of what the starter brings. */
@Tag("ci")
class ExcludedJarsTests {

	private static final String ACTUATOR = "spring-boot-(starter-)?actuator.*";

	private static final String HEALTH = "spring-boot-health.*";

	private static final String MICROMETER = "(micrometer-(core|registry)|spring-boot-(starter-)?micrometer-metrics|prometheus).*";

	private static final String JACKSON = "(spring-boot-(starter-)?)?jackson.*";

	/** What only applications have that add it. */
	private static final String OPTIONAL = "(netty-handler|netty-codec).*";

	/**
	 * Always excluded: Tomcat can be had only once in a JVM, and nothing needs Spring
	 * Cloud.
	 */
	private static final String WEB = "(spring-web|spring-boot-(starter-)?(web|servlet|tomcat|http|restclient)|tomcat"
			+ "|spring-cloud|reactor).*";

	@Test
	@Tag("slow")
	void everythingIsAvailableByDefault() throws Exception {
		assertThat(beansWithout("nothing")).contains("ClusterEndpoint", "ClusterHealthIndicator",
				"ClusterInfoContributor", "ClusterMeters", "RoundTripTimer");
	}

	@Test
	@Tag("slow")
	void healthAndMetersAreAvailableWithoutActuator() throws Exception {
		assertThat(beansWithout(ACTUATOR)).contains("DefaultMemberlist", "ClusterHealthIndicator", "ClusterMeters")
			.doesNotContain("ClusterEndpoint", "ClusterEndpointWebExtension", "ClusterInfoContributor");
	}

	@Test
	@Tag("slow")
	void healthAndMetersAreAvailableWithoutActuatorsAutoConfiguration() throws Exception {
		assertThat(beansWithout("spring-boot-actuator-autoconfigure.*"))
			.contains("DefaultMemberlist", "ClusterHealthIndicator", "ClusterMeters")
			.doesNotContain("ClusterEndpoint", "ClusterInfoContributor");
	}

	@Test
	@Tag("slow")
	void theEndpointAndMetersAreAvailableWithoutHealth() throws Exception {
		assertThat(beansWithout(HEALTH)).contains("DefaultMemberlist", "ClusterEndpoint", "ClusterMeters")
			.doesNotContain("ClusterHealthIndicator");
	}

	@Test
	@Tag("slow")
	void theEndpointAndHealthAreAvailableWithoutMicrometer() throws Exception {
		assertThat(beansWithout(MICROMETER)).contains("DefaultMemberlist", "ClusterEndpoint", "ClusterHealthIndicator")
			.doesNotContain("ClusterMeters", "RoundTripTimer");
	}

	@Test
	void theMemberRunsWithoutAnyOptionalJar() throws Exception {
		assertThat(beansWithout(String.join("|", ACTUATOR, HEALTH, MICROMETER, JACKSON)))
			.contains("DefaultMemberlist", "DefaultCluster", "MembershipEventPublisher")
			.noneMatch((bean) -> bean.matches("Cluster.*(Endpoint|Indicator|Contributor|Meters|Timers).*"));
	}

	@Test
	@Tag("slow")
	void withoutTheOptionalJarsStreamsSucceedAndFail() throws Exception {
		assertThat(callWithout(OPTIONAL, "streams")).singleElement()
			.asString()
			.containsPattern("connection to \\S+ failed: |closed the connection");
	}

	@Test
	@Tag("slow")
	void aPropertyThatNeedsAnOptionalJarNamesIt() throws Exception {
		assertThat(callWithout(OPTIONAL, "refusals")).containsExactly(
				"ssl.bundle: Add the dependency io.netty:netty-handler.",
				"transport.packets: Add the dependency io.netty:netty-handler.");
	}

	private static List<String> beansWithout(String jars) throws Exception {
		return callWithout(jars, "beans");
	}

	private static List<String> callWithout(String jars, String method) throws Exception {
		ClassLoader before = Thread.currentThread().getContextClassLoader();
		try (URLClassLoader loader = new URLClassLoader(classPathWithout(jars), ClassLoader.getPlatformClassLoader())) {
			Thread.currentThread().setContextClassLoader(loader);
			Class<?> application = loader.loadClass(ReducedApplication.class.getName());
			return List.of((String[]) application.getMethod(method).invoke(null));
		}
		finally {
			Thread.currentThread().setContextClassLoader(before);
		}
	}

	private static URL[] classPathWithout(String jars) throws MalformedURLException {
		List<URL> urls = new ArrayList<>();
		for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
			Path path = Path.of(entry);
			String jar = path.getFileName().toString();
			if (!jar.matches(jars) && !jar.matches(WEB)) {
				urls.add(path.toUri().toURL());
			}
		}
		return urls.toArray(URL[]::new);
	}

}
