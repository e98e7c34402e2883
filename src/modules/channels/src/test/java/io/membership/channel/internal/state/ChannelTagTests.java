package io.membership.channel.internal.state;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.membership.channel.Channels;
import io.membership.channel.ReplicatedState;
import io.membership.channel.StateChannelConfig;
import io.membership.cluster.Cluster;
import io.membership.cluster.ClusterConfig;
import io.membership.gossip.MemberlistConfig;
import io.membership.internal.netty.NettyTransportFactory;
import io.membership.internal.spi.InternalCluster;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.testing.RecordedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

@Tag("ci")
class ChannelTagTests {

	@Test
	void tagsThatChangeWhileChannelsOpenAndCloseAreNotLost() throws IOException {
		MemberlistConfig config = MemberlistConfig.local("one")
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0));
		try (Cluster cluster = InternalCluster.create(ClusterConfig.of(config), NettyTransportFactory.shared())) {
			cluster.start();
			for (int i = 0; i < 300; i++) {
				String round = Integer.toString(i);
				CompletableFuture<Void> channel = CompletableFuture
					.runAsync(() -> Channels.of(cluster).open(StateChannelConfig.of(round), new Nothing()).close());
				Map<String, String> tags = Map.of("round", round);
				result(cluster.replaceTags(tags), "the change");
				result(channel, "the channel");
				eventually(() -> assertThat(cluster.member("one").orElseThrow().tags()).isEqualTo(tags));
			}
		}
	}

	@Test
	void aMemberWarnsIfItsTagsLeaveNoRoomForTheChannelsTag() {
		SimulatedCluster world = SimulatedCluster.of(0).start();
		try (RecordedLog log = new RecordedLog(DefaultChannels.class.getName())) {
			Channels.of(world.start("roomy").cluster());
			assertThat(log.messages()).isEmpty();
			Channels.of(world.start("full", (config) -> config.withTags(Map.of("a", "x".repeat(500)))).cluster());
			assertThat(log.messages()).singleElement().asString().contains("_ms", "Serf agents", "512");
		}
	}

	private static final class Nothing implements ReplicatedState {

		@Override
		public void merge(byte[] change) {
		}

		@Override
		public byte[] snapshot() {
			return new byte[0];
		}

	}

}
