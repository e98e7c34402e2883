package io.membership.campaign;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.membership.Addresses;
import io.membership.ClusterMember;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.spi.InternalCluster;
import io.membership.simulation.NodeFaults;
import io.membership.simulation.internal.InternalSimulation;

/**
 * Two members of another cluster in the same network, one of them at an address that a
 * member of the cluster had before.
 */
final class ForeignCluster {

	private final CampaignCluster cluster;

	private final List<Cluster> members = new ArrayList<>();

	/** Their processes, which may have ended when a member got its address back. */
	private final List<NodeFaults> processes = new ArrayList<>();

	ForeignCluster(CampaignCluster cluster, InetSocketAddress taken) {
		this.cluster = cluster;
		InetSocketAddress free = cluster.simulation.nextAddress();
		start("x1", free);
		start("x2", taken).join(List.of(Addresses.format(free)), false);
	}

	private Cluster start(String name, InetSocketAddress address) {
		Cluster member = InternalCluster.create(
				ClusterConfig.of(MemberlistConfig.lan(name)
					.withLabel("neighbours")
					.withNetwork((network) -> network.withBindAddress(address.getAddress())
						.withBindPort(address.getPort()))),
				InternalSimulation.of(this.cluster.simulation).transportFactory());
		try {
			member.start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.members.add(member);
		this.processes.add(this.cluster.simulation.node(address));
		return member;
	}

	void end() {
		for (Cluster member : this.members) {
			Set<String> known = new TreeSet<>();
			member.allMembers().stream().map(ClusterMember::name).forEach(known::add);
			known.removeAll(Set.of("x1", "x2"));
			if (!known.isEmpty()) {
				this.cluster.broken("another cluster knows " + known);
			}
		}
		this.processes.forEach(NodeFaults::crash);
	}

}
