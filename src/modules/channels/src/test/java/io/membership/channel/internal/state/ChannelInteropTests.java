package io.membership.channel.internal.state;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.ClusterMember;
import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannel;
import io.membership.channel.StateChannelConfig;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import io.membership.internal.spi.MemberDetails;
import io.membership.testing.RequiresProgram;
import io.membership.testing.SerfAgent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** Channels in a cluster with a real Serf agent. */
@RequiresProgram("serf")
class ChannelInteropTests {

	@Test
	void changesReachMembersThatJoinedThroughAnAgentWhichLogsNoProblem(@TempDir Path folder) throws Exception {
		List<Integer> received = new CopyOnWriteArrayList<>();
		try (SerfAgent agent = new SerfAgent(folder, "agent", Map.of("profile", "local", "event_handlers", List.of()));
				Cluster one = start("one");
				Cluster other = start("other")) {
			agent.start();
			StateChannel sender = open(one, received);
			open(other, received);
			result(other.join(List.of(agent.address()), false), "the join");
			result(one.join(List.of(agent.address()), false), "the join");
			eventually(() -> assertThat(one.allMembers())
				.filteredOn((ClusterMember each) -> MemberDetails.of(each).supportsChannels())
				.hasSize(2));
			sender.broadcast(new byte[10]);
			sender.broadcast(new byte[100_000]);
			eventually(() -> assertThat(received).containsOnly(10, 100_000));
			assertThat(agent.log()).doesNotContain("[ERR]", "[WARN]");
		}
	}

	private static Cluster start(String name) throws IOException {
		MemberlistConfig gossip = MemberlistConfig.local(name)
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0));
		Cluster cluster = InternalCluster.create(ClusterConfig.of(gossip), NettyTransportFactory.shared());
		cluster.start();
		return cluster;
	}

	private static StateChannel open(Cluster member, List<Integer> received) {
		return Channels.of(member).open(StateChannelConfig.of("messages"), new ReplicatedState() {

			@Override
			public void merge(byte[] change) {
				if (change.length > 0) {
					received.add(change.length);
				}
			}

			@Override
			public byte[] snapshot() {
				return new byte[0];
			}

		});
	}

}
