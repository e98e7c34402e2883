package io.membership.spring.autoconfigure;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

import io.membership.ClusterMember;
import io.membership.cluster.ClusterConfig;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.properties.MembershipProperties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The defaults for platforms with disposable instances, and their effect on a cluster.
 */
class PlatformDefaultsTests {

	private static final Duration SHORT = Duration.ofMinutes(5);

	private static final Map<String, Object> POD = Map.of("KUBERNETES_SERVICE_HOST", "10.96.0.1",
			"KUBERNETES_SERVICE_PORT", "443");

	private final MockEnvironment environment = new MockEnvironment();

	@ParameterizedTest
	@ValueSource(strings = { "VCAP_APPLICATION", "DYNO", "NOMAD_ALLOC_ID", "AWS_EXECUTION_ENV" })
	void otherPlatformsAreDetectedToo(String variable) {
		assertThat(bind(Map.of(variable, "AWS_ECS_FARGATE")).members().reconnectTimeout()).isEqualTo(SHORT);
	}

	@Test
	void withoutAPlatformMembersAreListedForADay() {
		assertThat(bind(Map.of()).members().tombstoneTimeout()).hasHours(24);
	}

	@Test
	void theDetectionCanBeTurnedOff() {
		this.environment.setProperty("spring.main.cloud-platform", "none");
		assertThat(bind(POD).members().tombstoneTimeout()).hasHours(24);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void evenDefaultPropertiesTakePrecedenceAndTheResultIsLoggedOnce(CapturedOutput output) {
		SpringApplication application = new SpringApplication(Application.class);
		application.setWebApplicationType(WebApplicationType.NONE);
		application.setDefaultProperties(Map.of("membership.members.reconnectTimeout", "2h"));
		try (ConfigurableApplicationContext context = application.run("--spring.main.cloud-platform=kubernetes",
				"--membership.bind-address=127.0.0.1", "--membership.bind-port=0",
				"--logging.level.io.membership.spring.autoconfigure.PlatformDefaults=info")) {
			assertThat(context.getBean(ClusterConfig.class).members().reconnectTimeout()).hasHours(2);
			assertThat(context.getBean(ClusterConfig.class).members().tombstoneTimeout()).isEqualTo(SHORT);
		}
		assertThat(output.getAll())
			.containsOnlyOnce("Detected the platform KUBERNETES: failed members are listed for 2h");
	}

	@Test
	@Tag("ci")
	void aWeekOfDeploymentsWithCrashesLeavesNoGhosts() {
		// two deployments per day, without the idle hours between them
		SimulatedCluster cluster = pods(3);
		Deque<SimulatedMember> pods = new ArrayDeque<>(cluster.members());
		for (int deployment = 0; deployment < 14; deployment++) {
			for (int replica = 0; replica < 3; replica++) {
				SimulatedMember pod = cluster.start("orders-" + deployment + "-" + replica);
				cluster.await(pod.join(pods.getLast()));
				pods.addLast(pod);
				if ((deployment + replica) % 4 == 0) {
					pods.removeFirst().crash();
				}
				else {
					pods.removeFirst().stop();
				}
			}
			assertThat(pods.getFirst().cluster().allMembers()).hasSizeGreaterThan(3);
			cluster.advance(Duration.ofMinutes(7));
			List<String> names = pods.stream().map(SimulatedMember::name).toList();
			assertThat(pods).allSatisfy((pod) -> assertThat(pod.cluster().allMembers()).extracting(ClusterMember::name)
				.containsExactlyInAnyOrderElementsOf(names));
		}
	}

	private SimulatedCluster pods(int count) {
		ClusterConfigMapper mapper = new ClusterConfigMapper(bind(POD));
		return SimulatedCluster.of(count).seed(1).settings((config) -> mapper.map(config.memberlist())).start();
	}

	private MembershipProperties bind(Map<String, Object> variables) {
		this.environment.getPropertySources()
			.addLast(new SystemEnvironmentPropertySource("systemEnvironment", variables));
		ConfigurationPropertySources.attach(this.environment);
		new PlatformDefaults().postProcessEnvironment(this.environment, new SpringApplication());
		return Binder.get(this.environment).bindOrCreate("membership", MembershipProperties.class);
	}

	@ImportAutoConfiguration(MembershipAutoConfiguration.class)
	static class Application {

	}

}
