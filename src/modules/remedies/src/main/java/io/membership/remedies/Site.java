package io.membership.remedies;

import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import io.membership.ClusterMember;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.cluster.Cluster;
import io.membership.gossip.Memberlist;
import io.membership.runtime.MemoryBudget;
import io.membership.runtime.NodeRuntime;

/**
 * Adapts the local member of either protocol.
 *
 * @param memberlist its gossip layer
 * @param members returns all known members
 * @param channel opens a channel
 */
record Site(Memberlist memberlist, Supplier<List<ClusterMember>> members,
		BiFunction<StateChannelConfig, ReplicatedState, StateChannel> channel) {

	static Site of(Cluster cluster) {
		return new Site(cluster.memberlist(), cluster::members, cluster::channel);
	}

	static Site of(Memberlist memberlist) {
		return new Site(memberlist,
				() -> memberlist.allMembers()
					.stream()
					.map(ClusterMember::of)
					.sorted(Comparator.comparing(ClusterMember::name))
					.toList(),
				memberlist::channel);
	}

	String self() {
		return this.memberlist.config().name();
	}

	NodeRuntime runtime() {
		return this.memberlist.runtime();
	}

	MemoryBudget.Share memory() {
		return this.memberlist.memory().share(MemoryBudget.Use.CHANNELS);
	}

}
