package io.membership.spring.internal.actuate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.membership.Keyring;
import io.membership.MemberStatus;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.MemberlistFixture;
import io.membership.spring.internal.spi.LocalNode;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.info.Info;

import static org.assertj.core.api.Assertions.assertThat;

class ClusterInfoContributorTests {

	@Test
	void itShowsTheLocalMemberAndItsProtocol() {
		Info.Builder info = new Info.Builder();
		MemberlistConfig config = MemberlistConfig.lan("orders-1")
			.withLabel("orders")
			.withEncryption((encryption) -> encryption.withKeyring(Keyring.of(List.of(new byte[16]))));
		new ClusterInfoContributor(new LocalNode(
				MemberlistFixture.memberlist(config, MemberlistFixture.member("orders-1", MemberStatus.ALIVE))))
			.contribute(info);
		Map<String, Object> expected = new HashMap<>(
				Map.of("member", "orders-1", "name", "orders", "protocol", "memberlist", "protocolVersion", 2));
		// the core has a version only as a jar, which depends on the Maven phase
		String version = MemberlistConfig.class.getPackage().getImplementationVersion();
		if (version != null) {
			expected.put("version", version);
		}
		assertThat(info.build().getDetails()).containsEntry("cluster", expected);
	}

}
