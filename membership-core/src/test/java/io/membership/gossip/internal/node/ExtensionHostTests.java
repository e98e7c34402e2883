package io.membership.gossip.internal.node;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.StreamPeer;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.spi.ExtensionHandler;
import io.membership.internal.spi.ExtensionHost;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link ExtensionHost}. */
class ExtensionHostTests {

	private final SimulatedCluster cluster = Memberlists.cluster(12, Memberlists::quiet);

	private final InternalMemberlist member = InternalMemberlist.of(
			this.cluster
				.startMemberlist("a",
						(config) -> config.withLimits((limits) -> limits.withMemory(4_500_000))
							.withTransport((transport) -> transport.withCompression(false)))
				.memberlist());

	private final List<InetSocketAddress> reached = new ArrayList<>();

	private final List<InetSocketAddress> failed = new ArrayList<>();

	private ExtensionHost host;

	@BeforeEach
	void createExtension() {
		this.member.getOrCreateExtension(() -> (created) -> {
			this.host = created;
			return ExtensionHandler.NONE;
		});
	}

	@Test
	@Verifies("bound-channel-responses")
	void unsentMessagesShareOneBudgetUntilTheyAreSentOrFailButLeaveRoomForOneToEachMember() {
		InetSocketAddress reader = new ScriptedPeer(this.cluster, "reader").address;
		InetSocketAddress mute = StreamPeer.mute(this.cluster).address;
		for (int round = 1; round <= 2; round++) {
			// Three of these exceed a fifth of the memory.
			sendAtOnce(400_000, List.of(reader, reader, reader, mute, mute));
			assertThat(this.reached).containsExactly(reader, reader);
			assertThat(this.failed).containsExactly(reader, mute, mute);
			assertThat(this.member.metrics().drops(TransportDrop.BYTE_BUDGET)).isEqualTo(round * 2);
		}
	}

	@Test
	void anEmptyMessageIsChargedForItsConnection() {
		sendAtOnce(0, Collections.nCopies(200, StreamPeer.mute(this.cluster).address));
		assertThat(this.member.metrics().drops(TransportDrop.BYTE_BUDGET)).isEqualTo(200 - 4_500_000 / 5 / 8192);
	}

	private void sendAtOnce(int bytes, List<InetSocketAddress> recipients) {
		this.reached.clear();
		this.failed.clear();
		ExtensionMessage message = new ExtensionMessage(ExtensionMessage.Kind.CHANNEL, new byte[bytes]);
		this.member.runtime()
			.execute(() -> recipients.forEach((to) -> this.host.sendOnStream(to, message, () -> this.reached.add(to),
					(cause) -> this.failed.add(to))));
		this.cluster.advance(Duration.ofMinutes(1));
	}

}
