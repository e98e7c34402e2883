package io.membership.cluster;

import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.InternalCluster;

/** A member that does not run, for tests of what is shown of it. */
public final class ClusterFixture {

	private ClusterFixture() {
	}

	public static InternalCluster cluster() {
		return InternalCluster.create(ClusterConfig.of(MemberlistConfig.local("self")), (options) -> {
			throw new IllegalStateException("not to be started");
		});
	}

}
