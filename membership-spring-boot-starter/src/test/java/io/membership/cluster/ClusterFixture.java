package io.membership.cluster;

import io.membership.cluster.internal.ClusterMetrics;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.InternalMemberlist;

import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** A member that does not run, for tests of what is shown of it. */
public final class ClusterFixture {

	private ClusterFixture() {
	}

	public static InternalCluster cluster() {
		return InternalCluster.create(ClusterConfig.of(MemberlistConfig.local("self")), (options) -> {
			throw new IllegalStateException("not to be started");
		});
	}

	/** Adds Serf's layer to a mocked member. */
	public static InternalCluster cluster(InternalMemberlist memberlist, ClusterMetrics metrics) {
		InternalCluster cluster = mock();
		given(cluster.memberlist()).willReturn(memberlist);
		given(cluster.metrics()).willReturn(metrics);
		return cluster;
	}

}
