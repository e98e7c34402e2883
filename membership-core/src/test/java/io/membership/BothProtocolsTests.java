package io.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.gossip.Membership;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** {@link Membership} means the same with memberlist's and with Serf's protocol. */
class BothProtocolsTests {

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aCrashedMemberIsSuspectedThenFailedAndStaysListed(boolean serf) {
		SimulatedCluster cluster = (serf ? SimulatedCluster.of(2) : SimulatedCluster.of(2).memberlist()).start();
		SimulatedMember observer = cluster.member(1);
		Membership membership = serf ? observer.cluster() : observer.memberlist();
		List<String> changes = new ArrayList<>();
		membership
			.subscribeToMembers((change, member) -> changes.add(change + " " + member.name() + " " + member.status()));
		cluster.member(2).crash();
		cluster.awaitAsserted(() -> assertThat(changes).hasSizeGreaterThanOrEqualTo(2), Duration.ofMinutes(1));
		assertThat(changes).containsExactly("SUSPECTED member-2 SUSPECT", "FAILED member-2 FAILED");
		assertThat(membership.allMembers()).extracting((member) -> member.name() + " " + member.status())
			.containsExactly("member-1 ALIVE", "member-2 FAILED");
		assertThat(membership.name()).isEqualTo("member-1");
		assertThat(membership.isActive()).isTrue();
		cluster.await(membership.shutdown());
		assertThat(membership.isActive()).isFalse();
	}

}
