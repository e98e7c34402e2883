package io.membership.console.internal.web;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.TransportFactory;
import io.membership.testing.Eventually;

/** Members without Spring, on loopback sockets in the JVM of the test. */
final class PlainMembers implements AutoCloseable {

	private final List<Cluster> members = new ArrayList<>();

	Cluster start(String name, String seed, UnaryOperator<ClusterConfig> settings) throws IOException {
		return start(name, seed, settings, NettyTransportFactory.shared());
	}

	Cluster start(String name, String seed, UnaryOperator<ClusterConfig> settings, TransportFactory transports)
			throws IOException {
		MemberlistConfig onLoopback = MemberlistConfig.lan(name)
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0));
		Cluster member = InternalCluster.create(settings.apply(ClusterConfig.of(onLoopback)), transports);
		this.members.add(member);
		member.start();
		Eventually.result(member.join(List.of(seed), false), "the join of " + name);
		return member;
	}

	static String address(Cluster member) {
		return "127.0.0.1:" + member.memberlist().localMember().address().getPort();
	}

	@Override
	public void close() {
		this.members.forEach(Cluster::shutdown);
	}

}
