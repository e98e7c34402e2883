package io.membership.repository;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;

import io.membership.Addresses;
import io.membership.channel.ReplicatedState;
import io.membership.jobs.autoconfigure.MembershipJobsAutoConfiguration;
import io.membership.spring.ClusterTemplate;
import io.membership.spring.autoconfigure.MembershipAutoConfiguration;
import io.membership.testing.DocumentExamples;
import io.membership.testing.Ports;
import io.membership.testing.RequiresProgram;
import io.membership.testing.TestApplications;
import io.membership.testing.TestProcess;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.test.util.ReflectionTestUtils;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs examples of the guides, as printed, in two instances that share their cluster with
 * an older application and a Serf agent.
 */
@RequiresProgram("serf")
class MixedClusterExampleTests {

	@RegisterExtension
	private static final TestApplications applications = TestApplications.of(Application.class);

	@AutoClose
	private static URLClassLoader loader;

	@AutoClose
	private static TestProcess agent;

	@BeforeAll
	static void startCluster(@TempDir Path folder) throws IOException, ClassNotFoundException {
		DocumentExamples.compile(DocumentExamples.all()
			.stream()
			.filter((example) -> example.getName().matches(".*/(Coordinator|Exports|BlockedAddresses)\\.java"))
			.toList(), folder);
		loader = new URLClassLoader(new URL[] { folder.toUri().toURL() }, Application.class.getClassLoader());
		ClusterTemplate mailer = applications.start("mailer").getBean(ClusterTemplate.class);
		agent = TestProcess.start("serf", folder.resolve("serf.log"),
				List.of("serf", "agent", "-node=agent", "-bind=127.0.0.1:" + Ports.reserve(),
						"-rpc-addr=127.0.0.1:" + Ports.reserve(),
						"-join=" + Addresses.format(mailer.self().address())));
		eventually(() -> assertThat(mailer.members()).hasSize(2));
		// This quorum forms only if the mailer and the agent count toward it.
		TestApplications instances = applications
			.withSources(loader.loadClass("Coordinator"), loader.loadClass("Exports"),
					loader.loadClass("BlockedAddresses"))
			.withProperties("spring.application.name=orders", "membership.tags.app=orders", "membership.quorum.size=4",
					"membership.queries.timeout-multiplier=300");
		instances.start("old");
		call("old", "blockedAddresses", "block", "192.0.2.1");
		instances.start("new");
		eventually(() -> assertThat(applications.running())
			.allSatisfy((each) -> assertThat(each.getBean(ClusterTemplate.class).members()).hasSize(4)));
	}

	@Test
	void theOldestInstanceOfTheApplicationIsTheCoordinator() {
		eventually(() -> assertThat(List.of("old", "new"))
			.filteredOn((member) -> call(member, "coordinator", "isLocal").equals(true))
			.containsExactly("old"));
	}

	@Test
	void anInstanceReportsTheProgressOfAnExportOnAnother() {
		call("old", "exports", "onProgress", "export-1", 40);
		assertThat(call("new", "exports", "progress", "old", "export-1")).isEqualTo(40);
		assertThat(call("old", "exports", "progress", "new", "export-1")).isNull();
	}

	@Test
	void aNewInstanceHasTheReplicatedStateAlthoughItsSeedDoesNot() {
		assertThat(applications.get("new").getBean(ReplicatedState.class).snapshot()).asString().isEqualTo("192.0.2.1");
	}

	private static Object call(String member, String bean, String method, Object... arguments) {
		return ReflectionTestUtils.invokeMethod(applications.get(member).getBean(bean), method, arguments);
	}

	@ImportAutoConfiguration({ MembershipAutoConfiguration.class, MembershipJobsAutoConfiguration.class })
	static class Application {

	}

}
