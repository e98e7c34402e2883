package io.membership.compatibility;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.membership.testing.ConsulCluster;
import io.membership.testing.JavaCommand;
import io.membership.testing.RequiresProgram;
import io.membership.testing.RequiresVirtualNetwork;
import io.membership.testing.TestProcess;
import io.membership.testing.VirtualHost;
import io.membership.testing.VirtualNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A member, Consul, and a caller that uses only Spring Cloud Consul, each on a different
 * host.
 */
@RequiresVirtualNetwork
@RequiresProgram("consul")
class ConsulClientTests {

	@TempDir
	private Path folder;

	@Test
	void springCloudConsulCallsAMemberOnAnotherHostUntilItShutsDown() throws IOException {
		try (VirtualNetwork network = new VirtualNetwork();
				ConsulCluster consul = ConsulCluster.startOn(this.folder,
						network.addHost("consul").connect("eth0", "lan", "10.7.0.1/24"), "10.7.0.1")) {
			// the long TTL leaves only the deregistration to remove the instance
			TestProcess callee = start(network.addHost("callee").connect("eth0", "lan", "10.7.0.2/24"),
					DiscoveryApplication.class, "--spring.application.name=callee", "--server.port=8080",
					"--management.server.port=8081", "--spring.cloud.consul.enabled=false",
					"--membership.services.consul.url=" + consul.agent().url(),
					"--membership.services.consul.time-to-live=10m",
					"--membership.encryption.keys=MDEyMzQ1Njc4OWFiY2RlZg==");
			TestProcess caller = start(network.addHost("caller").connect("eth0", "lan", "10.7.0.3/24"),
					ConsulCallerApplication.class, "--spring.main.web-application-type=none",
					"--membership.enabled=false", "--spring.cloud.consul.host=10.7.0.1",
					"--spring.cloud.consul.port=" + consul.agent().httpPort(),
					"--spring.cloud.service-registry.auto-registration.enabled=false",
					"--spring.cloud.consul.discovery.query-passing=true");
			eventually(() -> assertThat(caller.log()).containsPattern(
					"ConsulServiceInstance http://10.7.0.2:8080 with .*management-port=8081.* responded with .*callee"));

			callee.terminate();
			callee.awaitExit();
			int seen = caller.log().length();
			eventually(() -> assertThat(caller.log().substring(seen)).contains("Found 0 instances"));
			eventually(() -> assertThat(consul.agent().run("catalog", "services").output()).contains("consul")
				.doesNotContain("callee"));
		}
	}

	private TestProcess start(VirtualHost host, Class<?> application, String... arguments) throws IOException {
		List<String> command = JavaCommand.of("-Xmx128m", "-XX:TieredStopAtLevel=1", "-cp", Applications.read("consul"),
				application.getName());
		command.addAll(List.of(arguments));
		return host.start(this.folder.resolve(host.name() + ".log"), command);
	}

}
