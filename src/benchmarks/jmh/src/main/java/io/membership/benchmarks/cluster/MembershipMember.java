package io.membership.benchmarks.cluster;

import io.membership.gossip.Memberlist;

/** A member of this library, with either protocol. */
abstract class MembershipMember extends BenchmarkMember {

	MembershipMember(Reports cluster, int index, String name) {
		super(cluster, index, name);
	}

	/** Returns the gossip layer of the member. */
	abstract Memberlist memberlist();

	@Override
	protected final String address() {
		return "127.0.0.1:" + memberlist().localMember().address().getPort();
	}

}
