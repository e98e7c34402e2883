package io.membership.cluster.internal.members;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.membership.ClusterMember;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterScenario;
import io.membership.internal.spi.MemberDetails;
import io.membership.simulation.cluster.SimulatedMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The list of members that callers share. */
class ClusterViewTests extends ClusterScenario {

	@Test
	void repeatedReadsShareOneList() {
		form(20);
		Cluster cluster = node(0).cluster();
		assertThat(cluster.allMembers()).hasSize(20).isSameAs(cluster.allMembers());
	}

	@Test
	@Tag("ci")
	void theListFollowsEachChangeOfEitherLayer() {
		form(5);
		node(1).cluster().replaceTags(Map.of("role", "web"));
		node(2).cluster().leave();
		for (SimulatedMember other : this.nodes) {
			this.simulation.network().cut(node(3).address(), other.address());
		}
		Cluster cluster = node(0).cluster();
		Set<String> seen = new HashSet<>();
		for (int step = 0; step < 1000; step++) {
			List<ClusterMember> members = cluster.allMembers();
			for (ClusterMember member : members) {
				assertThat(cluster.member(member.name())).get().usingRecursiveComparison().isEqualTo(member);
				seen.add(MemberDetails.of(member).suspect() ? "suspect" : member.status().serfName());
				seen.addAll(member.tags().values());
			}
			this.simulation.runFor(Duration.ofMillis(50));
		}
		assertThat(seen).contains("web", "left", "suspect", "failed");
	}

}
