package io.membership.spring.autoconfigure;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.membership.ConfigException;
import io.membership.Internal;
import io.membership.cluster.Cluster;
import io.membership.gossip.MemberlistConfig;
import io.membership.spring.Clusters;
import io.membership.spring.LocalNode;
import io.membership.spring.LocalNodes;

import org.springframework.aop.framework.AopInfrastructureBean;

/**
 * The {@link ClusterRuntime runtimes} of all clusters, for beans that serve all of them,
 * such as endpoints.
 */
@Internal
public final class ClusterRuntimes implements AopInfrastructureBean {

	private final LocalNodes nodes;

	ClusterRuntimes(List<ClusterRuntime> runtimes) {
		this.nodes = new LocalNodes(runtimes.stream().map(ClusterRuntime::node).toList());
		List<LocalNode> all = this.nodes.all();
		for (int i = 1; i < all.size(); i++) {
			for (LocalNode earlier : all.subList(0, i)) {
				checkPort(all.get(i), earlier);
			}
		}
	}

	private static void checkPort(LocalNode node, LocalNode other) {
		MemberlistConfig config = node.memberlist().config();
		MemberlistConfig taken = other.memberlist().config();
		InetAddress address = config.network().bindAddress();
		int port = config.network().bindPort();
		boolean sameAddress = address.equals(taken.network().bindAddress()) || address.isAnyLocalAddress()
				|| taken.network().bindAddress().isAnyLocalAddress();
		if (port != 0 && port == taken.network().bindPort() && sameAddress) {
			throw new ConfigException("clusters." + node.clusterName() + ".bind-port",
					"port " + port + " of " + address.getHostAddress() + " is also that of the cluster '"
							+ other.clusterName() + "'.",
					"Give each cluster a separate port, or a separate address of this machine.");
		}
	}

	/**
	 * Returns the local members.
	 * @return the local member of each cluster
	 */
	public LocalNodes nodes() {
		return this.nodes;
	}

	/**
	 * Returns the clusters of an application that uses Serf's protocol.
	 * @return all clusters
	 */
	public Clusters clusters() {
		Map<String, Cluster> additional = new LinkedHashMap<>();
		this.nodes.additional().forEach((node) -> additional.put(node.clusterName(), node.cluster().orElseThrow()));
		return new Clusters(this.nodes.primary().cluster().orElseThrow(), additional);
	}

}
