package io.membership.gossip;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;

import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.testing.JavaCommand;
import io.membership.testing.RequiresProgram;
import io.membership.testing.RequiresVirtualNetwork;
import io.membership.testing.TestProcess;
import io.membership.testing.Verifies;
import io.membership.testing.VirtualHost;
import io.membership.testing.VirtualNetwork;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** A real Serf agent on another host tries to join a member that has no key. */
@RequiresVirtualNetwork
@RequiresProgram("serf")
class NoKeyNetworkTests {

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource({ "default, connection refused", "opt-out, EventMemberJoin: java" })
	@Verifies("security-loopback")
	void anAgentOnAnotherHostCanJoinOnlyAfterAnOptOut(String settings, String outcome) {
		try (VirtualNetwork network = new VirtualNetwork()) {
			VirtualHost ours = network.addHost("java").connect("eth0", "lan", "10.1.0.1/24");
			VirtualHost theirs = network.addHost("agent").connect("eth0", "lan", "10.1.0.2/24");
			try (TestProcess member = start(ours, JavaCommand.of("-XX:TieredStopAtLevel=1", "-cp",
					System.getProperty("java.class.path"), KeylessMember.class.getName(), settings))) {
				eventually(() -> assertThat(member.log()).contains("READY"));
				try (TestProcess agent = start(theirs,
						List.of("serf", "agent", "-node=agent", "-bind=10.1.0.2", "-retry-join=10.1.0.1:7946"))) {
					eventually(() -> assertThat(agent.log()).contains(outcome));
				}
			}
		}
	}

	private TestProcess start(VirtualHost host, List<String> command) {
		return host.start(this.folder.resolve(host.name() + ".log"), command);
	}

	static final class KeylessMember {

		public static void main(String[] args) throws IOException, InterruptedException {
			MemberlistConfig config = MemberlistConfig.lan("java");
			if (args[0].equals("opt-out")) {
				config = config.withEncryption((encryption) -> encryption.withRequired(false));
			}
			Cluster.create(ClusterConfig.of(config)).start();
			System.out.println("READY");
			new CountDownLatch(1).await();
		}

	}

}
