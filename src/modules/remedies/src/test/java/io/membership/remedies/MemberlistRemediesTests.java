package io.membership.remedies;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.coordination.Coordination;
import io.membership.coordination.QuorumConfig;
import io.membership.gossip.Delegates;
import io.membership.gossip.Memberlist;
import io.membership.gossip.MemberlistConfig;
import io.membership.simulation.Simulation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Members with memberlist's protocol, which forget a failed one after ten minutes. */
class MemberlistRemediesTests {

	private final Simulation simulation = new Simulation(1);

	private final List<String> steps = new ArrayList<>();

	@Test
	void theRemediationContinuesWhenTheMemberIsForgotten() throws IOException {
		Memberlist first = start("m0");
		join(start("m1"), first);
		join(start("m2"), first);
		Memberlist unhealthy = join(start("m3"), first);
		this.simulation.runFor(Duration.ofMinutes(10));
		this.simulation.node(unhealthy.localMember().address()).crash();
		this.simulation.runFor(Duration.ofMinutes(45));
		assertThat(first.allMembers()).hasSize(3);
		assertThat(this.steps).containsExactly("isolate m3", "recover m3", "recover m3", "recover m3");
		join(start("m3"), first);
		this.simulation.runFor(Duration.ofMinutes(3));
		assertThat(this.steps).hasSize(5).endsWith("undo m3");
	}

	private Memberlist start(String name) throws IOException {
		InetSocketAddress address = this.simulation.nextAddress();
		Memberlist member = Memberlist.create(MemberlistConfig.lan(name)
			.withNetwork((network) -> network.withBindAddress(address.getAddress()).withBindPort(address.getPort())),
				Delegates.none(), this.simulation.transportFactory());
		member.start();
		Coordination coordination = Coordination.of(member, QuorumConfig.DEFAULT);
		coordination.start();
		Remedies
			.of(member, coordination.quorum(), RemedyConfig.DEFAULT.withDryRun(false), List.of(new RecordedRemedy()))
			.start();
		return member;
	}

	private static Memberlist join(Memberlist member, Memberlist other) {
		member.join(List.of(Addresses.format(other.localMember().address())));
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
