package io.membership.console.internal.overview;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.membership.ClusterMember;
import io.membership.console.internal.overview.MemberCountHistory.Sample;
import io.membership.internal.spi.InternalCluster;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.spring.internal.spi.LocalNode;
import org.junit.jupiter.api.Test;

import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Counts the work of the overview that grows with the cluster. */
class OverviewCostTests {

	private final SimulatedCluster cluster = SimulatedCluster.of(4).start();

	private final InternalCluster self = InternalCluster.of(this.cluster.members().get(0).cluster());

	private final List<String> calls = new ArrayList<>();

	@Test
	void membersAreCountedWithoutReadingTheListForEachEvent() {
		OverviewProvider provider = new OverviewProvider(new GenericApplicationContext(),
				new LocalNode(observed(this.self.allMembers())), () -> null);
		SimulatedMember other = this.cluster.members().get(3);
		this.calls.clear();
		other.crash();
		this.cluster.advance(Duration.ofMinutes(3));

		assertThat(this.calls).isNotEmpty().doesNotContain("members", "allMembers");
		assertThat(provider.get().counts()).last().returns(3, Sample::alive).returns(1, Sample::failed);
		this.self.forget(other.name());
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(provider.get().counts()).last().returns(3, Sample::alive).returns(0, Sample::failed);
	}

	@Test
	void twoThousandMembersAreComparedOnceAMinute() {
		AgreementCheck check = new AgreementCheck(observed(Collections.nCopies(2000, this.self.allMembers().get(0))));
		check.getLatestAndRefresh();
		for (int seconds = 10; seconds < 120; seconds += 10) {
			this.cluster.advance(Duration.ofSeconds(10));
			assertThat(check.getLatestAndRefresh()).isNotNull();
		}
		assertThat(this.calls).filteredOn("query"::equals).hasSize(2);
	}

	/** Returns the local member with a fixed member list, and records the calls to it. */
	private InternalCluster observed(List<ClusterMember> members) {
		return (InternalCluster) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { InternalCluster.class }, (proxy, method, arguments) -> {
					this.calls.add(method.getName());
					return method.getName().equals("allMembers") ? members : method.invoke(this.self, arguments);
				});
	}

}
