package com.example.orders;

import java.time.Duration;

import io.membership.ClusterMember;
import io.membership.jobs.Coordination;
import io.membership.jobs.Owners;
import io.membership.jobs.QuorumConfig;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.test.ClusterSimulation;
import org.junit.jupiter.api.Tag;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("ci")
class SplitTests {

	@ClusterSimulation(seeds = 20, members = 5)
	void onlyTheLargerPartOfASplitClusterWritesTheReport(SimulatedCluster cluster) {
		Owners smaller = owners(cluster.member(1));
		Owners larger = owners(cluster.member(3));
		cluster.partition(cluster.member(1), cluster.member(2));
		cluster.advance(Duration.ofMinutes(1));
		assertThat(smaller.owner("report")).isEmpty();
		assertThat(larger.owner("report")).isPresent();

		cluster.heal();
		cluster.awaitAgreement(Duration.ofMinutes(5));
		cluster.advance(Duration.ofMinutes(1));
		assertThat(smaller.owner("report").map(ClusterMember::name))
			.isEqualTo(larger.owner("report").map(ClusterMember::name));
	}

	private static Owners owners(SimulatedMember member) {
		Coordination coordination = Coordination.of(member.cluster(), QuorumConfig.DEFAULT.withSize(3));
		coordination.start();
		return coordination.owners();
	}

}
