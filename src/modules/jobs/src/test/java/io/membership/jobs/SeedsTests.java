package io.membership.jobs;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

import io.membership.gossip.MemberlistConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class SeedsTests {

	@ParameterizedTest
	@CsvSource({ "0.0.0.0, localhost:7946, false", "0.0.0.0, localhost [::1]:7946, false",
			"127.0.0.1, 127.0.0.1:7946, false", "127.0.0.2, localhost:7946, true", "0.0.0.0, localhost:7947, true",
			"0.0.0.0, localhost:7946 other:7946, true", "10.0.0.1, 10.0.0.1:7946, true" })
	void aMemberWaitsUnlessEverySeedIsItsOwnLoopbackAddress(String bound, String seeds, boolean waits)
			throws UnknownHostException {
		InetAddress address = InetAddress.getByName(bound);
		MemberlistConfig config = MemberlistConfig.lan("one")
			.withNetwork((network) -> network.withBindAddress(address).withBindPort(7946))
			.withSeeds((all) -> all.withAddresses(List.of(seeds.split(" "))));
		assertThat(Seeds.mayListOtherMembers(config)).isEqualTo(waits);
	}

}
