package io.membership.testing.agents;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.membership.cluster.ClusterConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.TransportFactory;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.simulation.internal.InternalSimulation;

/**
 * Simulates Serf agents and Go members, which drop this library's protocol extensions
 * from the messages that they relay. Each is an ordinary simulated member behind a filter
 * on its traffic. It keeps this library's failure detection, so its own member list and
 * events say nothing about those of a real agent.
 */
public final class SimulatedAgents {

	private SimulatedAgents() {
	}

	/**
	 * Forms a cluster of agents, named {@code agent-1} and so on. Call it once for each
	 * simulation.
	 */
	public static List<SimulatedMember> form(SimulatedCluster cluster, int count) {
		Map<InetSocketAddress, MemberlistConfig> configs = new HashMap<>();
		InternalSimulation.of(cluster.simulation()).decorateTransports((factory) -> new TransportFactory() {

			@Override
			public Transport bind(TransportOptions options) throws IOException {
				MemberlistConfig config = configs.get(options.bindAddress());
				return (config != null) ? filter(factory.bind(options), config) : factory.bind(options);
			}

			@Override
			public long maxMemory() {
				return factory.maxMemory();
			}

		});
		List<SimulatedMember> agents = new ArrayList<>();
		for (int number = 1; number <= count; number++) {
			InetSocketAddress address = cluster.simulation().nextAddress();
			agents.add(cluster.create("agent-" + number, address, (config) -> {
				configs.put(address, config.memberlist());
				return configure(config);
			}));
		}
		cluster.form(agents);
		return agents;
	}

	/**
	 * Disables the features that an agent lacks, and the compression that the filter
	 * would undo.
	 */
	public static ClusterConfig configure(ClusterConfig config) {
		return config.withMemberlist(
				(memberlist) -> memberlist.withGossip((gossip) -> gossip.withDirect(false).withImmediate(false))
					.withTransport((transport) -> transport.withCompression(false))
					.withProbe((probe) -> probe.withExitWatch(false)));
	}

	/** Puts the filter in front of the transport of a member with these settings. */
	public static Transport filter(Transport transport, MemberlistConfig config) {
		return new AgentTransport(transport, config);
	}

}
