package io.membership.remedies;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import io.membership.ClusterMember;
import io.membership.coordination.Coordination;
import io.membership.coordination.QuorumConfig;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Members with memberlist's protocol, which forget a failed one after ten minutes. */
class MemberlistRemediesTests {

	private final SimulatedCluster cluster = SimulatedCluster.of(0).memberlist().start();

	private final List<String> steps = new ArrayList<>();

	@Test
	void theRemediationContinuesWhenTheMemberIsForgotten() {
		List<SimulatedMember> members = Stream.of("m0", "m1", "m2", "m3").map(this::start).toList();
		SimulatedMember first = members.get(0);
		this.cluster.form(members);
		this.cluster.advance(Duration.ofMinutes(10));
		this.cluster.member("m3").crash();
		this.cluster.advance(Duration.ofMinutes(45));
		assertThat(first.memberlist().allMembers()).hasSize(3);
		assertThat(this.steps).containsExactly("isolate m3", "recover m3", "recover m3", "recover m3");
		start("m3").join(first);
		this.cluster.advance(Duration.ofMinutes(3));
		assertThat(this.steps).hasSize(5).endsWith("undo m3");
	}

	private SimulatedMember start(String name) {
		SimulatedMember member = this.cluster.start(name);
		Coordination coordination = Coordination.of(member.memberlist(), QuorumConfig.DEFAULT);
		coordination.start();
		Remedies
			.of(member.memberlist(), coordination.quorum(), RemedyConfig.DEFAULT.withDryRun(false),
					List.of(new RecordedRemedy()))
			.start();
		return member;
	}

	/** Succeeds without any effect. */
	private final class RecordedRemedy implements Remedy {

		@Override
		public String name() {
			return "balancer";
		}

		@Override
		public Set<RemedyStep> steps() {
			return EnumSet.allOf(RemedyStep.class);
		}

		@Override
		public CompletionStage<?> isolate(ClusterMember member) {
			return take("isolate " + member.name());
		}

		@Override
		public CompletionStage<?> recover(ClusterMember member) {
			return take("recover " + member.name());
		}

		@Override
		public CompletionStage<?> undo(ClusterMember member) {
			return take("undo " + member.name());
		}

		private CompletionStage<?> take(String step) {
			MemberlistRemediesTests.this.steps.add(step);
			return CompletableFuture.completedFuture(null);
		}

	}

}
