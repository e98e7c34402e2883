package io.membership.gossip.internal.node;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.StreamPeer;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.wire.Message;
import io.membership.simulation.cluster.SimulatedCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link ExtensionHost}. */
class ExtensionHostTests {

	private final SimulatedCluster cluster = Memberlists.cluster(12, Memberlists::quiet);

	@Test
	void unsentMessagesShareOneBudgetUntilTheyAreSentOrFailButLeaveRoomForOneToEachMember() {
		InternalMemberlist member = InternalMemberlist.of(
				this.cluster
					.startMemberlist("a",
							(config) -> config.withLimits((limits) -> limits.withMemory(4_500_000))
								.withTransport((transport) -> transport.withCompression(false)))
					.memberlist());
		List<ExtensionHost> hosts = new ArrayList<>();
		member.getOrCreateExtension(() -> (host) -> {
			hosts.add(host);
			return ExtensionHandler.NONE;
		});
		InetSocketAddress reader = new ScriptedPeer(this.cluster, "reader").address;
		InetSocketAddress mute = StreamPeer.mute(this.cluster).address;
		// Three of these exceed a fifth of the memory.
		Message.Extension message = new Message.Extension(Message.Extension.Kind.CHANNEL, new byte[400_000]);
		for (int round = 1; round <= 2; round++) {
			List<InetSocketAddress> reached = new ArrayList<>();
			member.runtime()
				.execute(() -> List.of(reader, reader, reader, mute, mute)
					.forEach((to) -> hosts.get(0).sendOnStream(to, message, () -> reached.add(to), (cause) -> {
					})));
			this.cluster.advance(Duration.ofMinutes(1));
			assertThat(reached).containsExactly(reader, reader);
			assertThat(member.metrics().drops(TransportDrop.BYTE_BUDGET)).isEqualTo(round * 2);
		}
	}

}
