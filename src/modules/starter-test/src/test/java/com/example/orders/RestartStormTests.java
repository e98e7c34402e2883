package com.example.orders;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.membership.ClusterMember;
import io.membership.coordination.Coordination;
import io.membership.coordination.QuorumConfig;
import io.membership.remedies.Remedies;
import io.membership.remedies.Remedy;
import io.membership.remedies.RemedyConfig;
import io.membership.remedies.RemedyStep;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.test.ClusterSimulation;

import static org.assertj.core.api.Assertions.assertThat;

class RestartStormTests {

	private final List<String> restarted = new ArrayList<>();

	@ClusterSimulation(seeds = 3, members = 6)
	void aFaultOfTheNetworkRestartsNoMemberAndACrashDoes(SimulatedCluster cluster) {
		cluster.members().forEach(this::treatOthers);
		cluster.advance(Duration.ofMinutes(10)); // until members trust themselves

		cluster.loss(0.2);
		cluster.partition(cluster.member(1), cluster.member(2));
		cluster.advance(Duration.ofMinutes(10));
		assertThat(this.restarted).isEmpty();

		cluster.heal();
		cluster.awaitAgreement(Duration.ofMinutes(5));
		cluster.member(3).crash();
		cluster.advance(Duration.ofMinutes(10));
		assertThat(this.restarted).isNotEmpty().containsOnly("member-3");
	}

	private void treatOthers(SimulatedMember member) {
		Coordination coordination = Coordination.of(member.cluster(), QuorumConfig.DEFAULT);
		coordination.start();
		RemedyConfig config = RemedyConfig.DEFAULT.withDryRun(false);
		Remedies.of(member.cluster(), coordination.quorum(), config, List.of(new Restart()), Set::of).start();
	}

	private final class Restart implements Remedy {

		@Override
		public String name() {
			return "restart";
		}

		@Override
		public Set<RemedyStep> steps() {
			return Set.of(RemedyStep.RECOVER);
		}

		@Override
		public CompletionStage<?> recover(ClusterMember member) {
			RestartStormTests.this.restarted.add(member.name());
			return CompletableFuture.completedFuture(null);
		}

	}

}
