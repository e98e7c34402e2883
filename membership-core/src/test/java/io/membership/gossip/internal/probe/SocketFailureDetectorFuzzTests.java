package io.membership.gossip.internal.probe;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;

import io.membership.gossip.Memberlists;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.runtime.TransportHandler.FrameReply;
import io.membership.simulation.cluster.SimulatedCluster;
import io.membership.simulation.cluster.SimulatedMember;
import io.membership.testing.Property;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any bytes as the request for a connection that stays open. */
class SocketFailureDetectorFuzzTests {

	private final SimulatedCluster cluster = Memberlists.cluster(3, Memberlists::quiet);

	private final SimulatedMember member = this.cluster.start("a");

	private final ScriptedPeer watcher = ScriptedPeer.joined(this.cluster, "watcher", this.member);

	private final Deque<Connection> open = new ArrayDeque<>();

	static Stream<byte[]> requests() {
		return Stream.of("watcher", "a", "stranger").map((name) -> name.getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("requests")
	@Property
	void onlyMembersKeepConnectionsAndOnlyAFew(byte[] request) {
		SocketFailureDetector exits = ((DefaultMemberlist) this.member.memberlist()).core().parts().exits;
		String name = new String(request, StandardCharsets.UTF_8);
		InetSocketAddress stranger = new InetSocketAddress("10.250.0.1", 7946);
		assertThat(exits.hold(stranger, request, new Connection())).isFalse();
		boolean held = exits.hold(this.watcher.address, request, new Connection());
		assertThat(held).isEqualTo(name.equals("watcher"));
		assertThat(this.open).hasSizeLessThanOrEqualTo(SocketFailureDetector.MAX_HELD);
	}

	private final class Connection implements FrameReply {

		@Override
		public void hold() {
			SocketFailureDetectorFuzzTests.this.open.add(this);
		}

		@Override
		public void send(byte[] frame) {
			throw new AssertionError("a watcher expects no answer");
		}

		@Override
		public void close() {
			SocketFailureDetectorFuzzTests.this.open.remove(this);
		}

	}

}
