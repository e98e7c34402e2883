package io.membership.cluster.internal.query;

import java.time.Duration;

import io.membership.MemberStatus;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.Memberlist;

/** Computes the default query timeout, as Serf does. */
public final class QueryTimeout {

	private QueryTimeout() {
	}

	/** Returns the timeout for the current size of the cluster. Any thread. */
	public static Duration of(ClusterConfig config, Memberlist memberlist) {
		int present = memberlist.count(MemberStatus.ALIVE) + memberlist.count(MemberStatus.SUSPECT);
		int scale = (int) Math.ceil(Math.log10(Math.max(1, present) + 1.0));
		return config.memberlist()
			.gossip()
			.interval()
			.multipliedBy(config.queries().timeoutMultiplier())
			.multipliedBy(scale);
	}

}
