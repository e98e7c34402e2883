package io.membership.agent.interop;

import java.nio.file.Path;
import java.util.List;

import io.membership.testing.JavaCommand;
import io.membership.testing.RequiresVirtualNetwork;
import io.membership.testing.TestProcess;
import io.membership.testing.VirtualNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Tests multicast DNS between applications on separate hosts. */
@RequiresVirtualNetwork
class MdnsNetworkTests {

	@TempDir
	private Path folder;

	/**
	 * With {@code fail-fast}, an application starts only after it has joined the other.
	 */
	@Test
	void applicationsThatWaitForEachOtherFindEachOther() {
		try (VirtualNetwork network = new VirtualNetwork()) {
			List<TestProcess> both = List.of(start(network, "a", "10.20.30.1/24"),
					start(network, "b", "10.20.30.2/24"));
			eventually(() -> assertThat(both).allSatisfy(
					(application) -> assertThat(application.log()).contains(" Started InteropApplication in ")));
		}
	}

	private TestProcess start(VirtualNetwork network, String name, String address) {
		List<String> command = JavaCommand.ofApplication();
		command.addAll(List.of(InteropApplication.class.getName(), "--spring.main.web-application-type=none",
				"--membership.node-name=" + name, "--membership.seeds.mdns=demo",
				"--membership.encryption.required=false", "--membership.wait-for-join=2m",
				"--membership.fail-fast=true", "--spring.main.keep-alive=true"));
		return network.addHost(name).connect("eth0", "lan", address).start(this.folder.resolve(name + ".log"), command);
	}

}
