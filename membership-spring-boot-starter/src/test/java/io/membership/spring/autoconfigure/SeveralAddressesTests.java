package io.membership.spring.autoconfigure;

import java.io.IOException;

import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.testing.JavaCommand;
import io.membership.testing.ProgramResult;
import io.membership.testing.RecordedLog;
import io.membership.testing.RequiresVirtualNetwork;
import io.membership.testing.VirtualHost;
import io.membership.testing.VirtualNetwork;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the choice among several addresses of a real interface. */
@RequiresVirtualNetwork
class SeveralAddressesTests {

	@Test
	void theFirstIpv4AddressOrElseTheLowestIpv6AddressIsChosen() {
		try (VirtualNetwork network = new VirtualNetwork()) {
			VirtualHost host = network.addHost("a")
				.connect("eth0", "lan", "10.0.0.5/24", "10.0.0.2/32", "10.0.0.9/24", "fd01::1/64")
				.connect("eth1", "lan", "fd00::7/64", "fd00::f0/64", "fd00::5/64", "fd00::9/64", "fd00::100/64")
				.connect("eth2", "lan", "10.0.2.1/24", "fd02::1/64");
			String output = ProgramResult
				.of(new ProcessBuilder(host.command(JavaCommand.of("-XX:TieredStopAtLevel=1", "-cp",
						System.getProperty("java.class.path"), PrintChoices.class.getName(), "eth0", "eth1", "eth2"))))
				.output();
			assertThat(output)
				.contains("eth0: 10.0.0.5", "eth1: fd00:0:0:0:0:0:0:5", "eth2: 10.0.2.1", "advertised: 10.0.0.5",
						"Binding to 10.0.0.5, one of several addresses of eth0")
				.doesNotContain("addresses of eth2");
		}
	}

	static final class PrintChoices {

		public static void main(String[] interfaces) throws IOException {
			try (RecordedLog log = new RecordedLog(BindInterface.class.getName())) {
				for (String name : interfaces) {
					System.out.println(name + ": " + BindInterface.selectAddress(name, null).getHostAddress());
				}
				log.messages().forEach(System.out::println);
			}
			try (Memberlist member = Memberlist.create(
					MemberlistConfig.lan("a").withEncryption((encryption) -> encryption.withRequired(false)),
					Delegates.none())) {
				member.start();
				System.out.println("advertised: " + member.localMember().address().getAddress().getHostAddress());
			}
		}

	}

}
