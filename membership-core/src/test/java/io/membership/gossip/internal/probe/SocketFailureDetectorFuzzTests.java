package io.membership.gossip.internal.probe;

import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;

import io.membership.Keyring;
import io.membership.gossip.Memberlists;
import io.membership.gossip.internal.GossipDrop;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.internal.runtime.TransportHandler.FrameReply;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.wire.CodecSettings;
import io.membership.internal.wire.StreamCodec;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Property;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any bytes as the request for a connection that stays open. */
class SocketFailureDetectorFuzzTests {

	private final SimulatedCluster cluster = Memberlists.cluster(3, Memberlists::quiet);

	private final SimulatedMember member = this.cluster.start("a");

	private final StreamCodec codec = new StreamCodec(new CodecSettings("", false, Keyring.empty(), true, true, false,
			2, CodecSettings.DEFAULT_MAX_PACKET_DECOMPRESSED_BYTES,
			CodecSettings.DEFAULT_MAX_STREAM_DECOMPRESSED_BYTES));

	private final Deque<Connection> open = new ArrayDeque<>();

	static Stream<byte[]> requests() {
		return Stream.of(ExitWatch.encodeRequest("a", true), ExitWatch.encodeRequest("a", false),
				ExitWatch.encodeRequest("b", true));
	}

	@MethodSource("requests")
	@Property
	void onlyAFewConnectionsAreKeptAndOnlyForRequestsToThisMember(byte[] request) {
		SocketFailureDetector exits = ((DefaultMemberlist) this.member.memberlist()).core()
			.parts().socketFailureDetector;
		long refused = InternalMemberlist.of(this.member.memberlist()).metrics().drops(GossipDrop.WATCH_REFUSED);
		boolean valid = request.length == 2 && (request[0] == 0 || request[0] == 1) && request[1] == 'a';
		Connection connection = new Connection();
		exits.acceptWatchRequest(new InetSocketAddress("10.250.0.1", 7946), request, connection, this.codec);
		assertThat(this.open.contains(connection)).isEqualTo(valid);
		assertThat(InternalMemberlist.of(this.member.memberlist()).metrics().drops(GossipDrop.WATCH_REFUSED) - refused)
			.isEqualTo(valid ? 0 : 1);
		assertThat(this.open).hasSizeLessThanOrEqualTo(SocketFailureDetector.MAX_WATCHER_CONNECTIONS);
	}

	private final class Connection implements FrameReply {

		@Override
		public void sendAndKeepOpen(byte[] frame, boolean resetOnExit) {
			SocketFailureDetectorFuzzTests.this.open.add(this);
		}

		@Override
		public void send(byte[] frame) {
			throw new AssertionError("a reply would close the connection");
		}

		@Override
		public void close() {
			SocketFailureDetectorFuzzTests.this.open.remove(this);
		}

	}

}
