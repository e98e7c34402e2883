package io.membership.gossip;

import java.time.Duration;
import java.util.List;

import io.membership.MemberChange;
import io.membership.MemberStatus;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Whole clusters, from the start over failures and partitions to the end. */
class LargeClusterTests {

	@ParameterizedTest
	@ValueSource(ints = { 3, 5, 10, 50, 100, 200 })
	@Tag("ci")
	void membersThatJoinThroughOneSeedAgree(int size) {
		SimulatedCluster cluster = Memberlists.cluster(size);
		List<SimulatedMember> members = Memberlists.startAll(cluster, size);
		members.subList(1, size).forEach((member) -> member.join(members.get(0)));
		cluster.awaitAgreement(Duration.ofMinutes(3));
		assertThat(members).allSatisfy((member) -> assertThat(member.memberlist().gossipMembers()).hasSize(size));
	}

	@ParameterizedTest
	@ValueSource(ints = { 3, 10, 100 })
	@Tag("ci")
	void allMembersSeeACrashedMemberAsFailed(int size) {
		SimulatedCluster cluster = Memberlists.cluster(size);
		List<SimulatedMember> members = cluster.form(size);
		SimulatedMember victim = members.get(size / 2);
		victim.crash();
		cluster.await("the crash is noticed everywhere",
				() -> Memberlists.everyoneSees(cluster, victim.name(), MemberStatus.FAILED), Duration.ofSeconds(60));
		cluster.advance(Duration.ofSeconds(1));
		assertThat(cluster.running())
			.allSatisfy((member) -> assertThat(member.memberEvents(victim.name())).endsWith(MemberChange.FAILED));
		assertThat(cluster.agreed()).isTrue();
	}

	@Test
	@Tag("slow")
	void anHourLongEvenSplitHealsAfterTheNetworkRecovers() {
		SimulatedCluster cluster = Memberlists.cluster(64);
		List<SimulatedMember> members = cluster.form(64);
		List<SimulatedMember> left = members.subList(0, 32);
		List<SimulatedMember> right = members.subList(32, 64);
		cluster.partition(List.of(left, right));
		cluster.await("both halves agree among themselves", () -> cluster.agreed(left) && cluster.agreed(right),
				Duration.ofMinutes(5));
		cluster.advance(Duration.ofHours(1));
		cluster.heal();
		cluster.await("the halves find together again", cluster::agreed, Duration.ofMinutes(3));
	}

	@Test
	@Tag("slow")
	void aHundredMembersRestartWithinTenSecondsAndAgree() {
		SimulatedCluster cluster = Memberlists.cluster(100);
		List<SimulatedMember> members = cluster.form(100);
		// every member has a high incarnation that it will not remember
		members.forEach((member) -> member.memberlist().updateMetadata(new byte[] { 1 }));
		cluster.advance(Duration.ofSeconds(20));
		for (SimulatedMember member : members) {
			cluster.advance(Duration.ofMillis(100));
			member.crash();
			cluster.startMemberlist(member.name(), member.address(),
					(config) -> config.withSeeds((seeds) -> seeds
						.withAddresses(List.of(members.get(0).joinAddress(), members.get(1).joinAddress()))),
					Delegates.none());
		}
		cluster.await("all agree after the restart", cluster::agreed, Duration.ofMinutes(3));
	}

}
