package io.membership.leadership.internal.voter;

import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.membership.ClusterMember;
import io.membership.MemberStatus;
import io.membership.ProtocolVersions;
import io.membership.internal.MemberDetails;
import io.membership.testing.ExpectedError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/** Which group and addresses a member uses. */
@ExtendWith(OutputCaptureExtension.class)
class GossipedVotersTests {

	private static final UUID ONE = new UUID(0, 1);

	private static final UUID TWO = new UUID(0, 2);

	private final GossipView gossip = new GossipView();

	private final GossipedVoters voters = this.gossip.voters();

	@Test
	void aVoterOnAnotherHostRequiresTlsAndTheObstacleSaysSo() {
		this.gossip.put("b", MemberStatus.ALIVE, "192.0.2.1:7947/0000000000000001/00000000/");
		String voter = this.voters.allVoters().get(0).id();
		assertThat(this.voters.find(voter)).isNull();
		assertThat(this.voters.findConfigurationProblem("a").orElseThrow()).contains("without TLS",
				"membership.leadership.ssl.bundle");
		assertThat(this.gossip.voters(true).find(voter)).isEqualTo(new InetSocketAddress("192.0.2.1", 7947));
	}

	@Test
	void aVoterThatListensOnTheLoopbackOfAnotherHostIsNamedAsTheObstacle() {
		GossipedVoters view = new GossipedVoters(() -> List.of(onHost("a", "192.0.2.1"), onHost("b", "192.0.2.2")),
				false);
		assertThat(view.findConfigurationProblem("a").orElseThrow()).contains("192.0.2.2",
				"membership.leadership.ssl.bundle");
		assertThat(new GossipedVoters(() -> List.of(onHost("a", "192.0.2.1"), onHost("b", "192.0.2.1")), false)
			.findConfigurationProblem("a")).isEmpty();
	}

	private static ClusterMember onHost(String name, String host) {
		return new MemberDetails(name, new InetSocketAddress(host, 7946),
				Map.of(VoterTag.NAME, "127.0.0.1:7947/0000000000000001/00000000/"), MemberStatus.ALIVE, false,
				Instant.EPOCH, 1, new ProtocolVersions(1, 5, 2, 2, 5, 5), null, false, 0, false);
	}

	@Test
	void aMemberFollowsANewGroupWhileItStillListsFailedVotersOfTheOldOne() {
		put(ONE, "a", "b", "c");
		List.of("a", "b", "c").forEach((name) -> this.gossip.put(GossipView.voter(name, 0, ONE), MemberStatus.FAILED));
		assertThat(group()).isEqualTo(ONE);
		put(TWO, "c");
		assertThat(group()).isEqualTo(TWO);
	}

	@Test
	void aMemberFollowsTheOtherGroupOnceItsOwnIsGone() {
		put(ONE, "a", "b", "c");
		assertThat(group()).isEqualTo(ONE);
		put(TWO, "d", "e", "f");
		List.of("a", "b", "c").forEach((name) -> this.gossip.put(GossipView.voter(name, 9, null)));
		assertThat(group()).isEqualTo(TWO);
	}

	@Test
	void aVoterWithoutAGroupIsIgnored() {
		this.gossip.put(GossipView.voter("a", 0, null));
		assertThat(this.voters.largestGroup()).isEmpty();
	}

	@Test
	@ExpectedError("several groups of voters")
	void twoGroupsAreReportedOnce(CapturedOutput output) {
		put(ONE, "a");
		group();
		assertThat(output).doesNotContain("several groups");
		put(TWO, "b");
		group();
		group();
		assertThat(output.toString().split("several groups", -1)).hasSize(2);
		assertThat(output).contains("[[a], [b]]");
	}

	private void put(UUID group, String... names) {
		List.of(names).forEach((name) -> this.gossip.put(GossipView.voter(name, 0, group)));
	}

	private UUID group() {
		return this.voters.largestGroup().orElseThrow().id();
	}

}
