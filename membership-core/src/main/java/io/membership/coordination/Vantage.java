package io.membership.coordination;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

import io.membership.ClusterMember;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.cluster.Cluster;
import io.membership.cluster.LifecycleState;
import io.membership.gossip.Memberlist;
import io.membership.runtime.NodeRuntime;

/** View that a member has of its cluster, with either protocol. Thread-safe. */
interface Vantage {

	/** The gossip layer of the member. */
	Memberlist memberlist();

	/** All known members, sorted by name. */
	List<ClusterMember> members();

	/** Whether the member is running, has not begun to leave and has its name. */
	boolean takesPart();

	/** The names of the other members of the previous run, if they are known. */
	Set<String> remembered();

	/** How long a member is listed after it failed. */
	Duration listsFailed();

	/** Opens a channel. */
	StateChannel channel(StateChannelConfig settings, ReplicatedState state);

	/** The event loop. */
	default NodeRuntime runtime() {
		return memberlist().runtime();
	}

	/**
	 * A member that speaks Serf's protocol.
	 *
	 * @param cluster the member
	 */
	record OfCluster(Cluster cluster) implements Vantage {

		@Override
		public Memberlist memberlist() {
			return this.cluster.memberlist();
		}

		@Override
		public List<ClusterMember> members() {
			return this.cluster.members();
		}

		@Override
		public boolean takesPart() {
			return this.cluster.state() == LifecycleState.ALIVE && memberlist().isRunning();
		}

		@Override
		public StateChannel channel(StateChannelConfig settings, ReplicatedState state) {
			return this.cluster.channel(settings, state);
		}

		@Override
		public Set<String> remembered() {
			return this.cluster.remembered();
		}

		@Override
		public Duration listsFailed() {
			return this.cluster.config().members().reconnectTimeout();
		}

	}

	/**
	 * A member that speaks memberlist's protocol.
	 *
	 * @param memberlist the member
	 */
	record OfMemberlist(Memberlist memberlist) implements Vantage {

		@Override
		public List<ClusterMember> members() {
			return this.memberlist.allMembers()
				.stream()
				.map(ClusterMember::of)
				.sorted(Comparator.comparing(ClusterMember::name))
				.toList();
		}

		@Override
		public boolean takesPart() {
			return this.memberlist.isRunning() && this.memberlist.localMember().status().isPresent();
		}

		@Override
		public StateChannel channel(StateChannelConfig settings, ReplicatedState state) {
			return this.memberlist.channel(settings, state);
		}

		@Override
		public Set<String> remembered() {
			return Set.of();
		}

		@Override
		public Duration listsFailed() {
			Duration retention = this.memberlist.config().members().deadMemberRetention();
			Duration gossiped = this.memberlist.config().gossip().toTheDeadTime();
			return (retention.compareTo(gossiped) > 0) ? retention : gossiped;
		}

	}

}
