package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;

import io.membership.PacketProtocol;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.runtime.stream.ByteBudget;
import io.membership.testing.PrivateFields;
import io.membership.testing.Verifies;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * However a packet over TCP fails, it returns its share of the send budget. Each test
 * acts within one task of the event loop, so that no timer or socket interferes.
 */
class SendBudgetTests extends AllSockets {

	private static final int BUDGET = 1_000_000;

	private static final int PACKET_BYTES = 30_000;

	private static final int SHARE = PACKET_BYTES + PacketConnection.PACKET_OVERHEAD_BYTES;

	private InspectedTransport transport;

	private TestNode node;

	private TestNode peer;

	@BeforeEach
	void start() throws IOException {
		this.transport = new InspectedTransport(this.factory, this.sockets);
		this.node = new TestNode(this.transport, new TransportOptions(TestNode.LOOPBACK, TestNode.TIMEOUT, 1000, 10, 10,
				BUDGET, 65536, null, PacketProtocol.TCP))
			.start();
		this.peer = new TestNode(this.factory, TestTls.options(null, PacketProtocol.TCP)).start();
	}

	@AfterEach
	void stop() throws IOException {
		if (this.transport != null) {
			this.transport.close();
		}
	}

	@Test
	@Verifies("bound-packet-responses")
	void packetsReturnTheirSharesWhenTheyAreDisplacedOrTheirConnectionTimesOut() {
		this.node.onLoop(() -> {
			send(3);
			assertThat(usedBytes()).isEqualTo(2 * SHARE);
			InspectedTransport.fireTimer(connection(), "closeTimer");
			assertThat(usedBytes()).isZero();
			assertThat(connections()).isEmpty();
		});
	}

	@Test
	@Verifies("bound-packet-responses")
	void packetsReturnTheirSharesWhenTheirConnectionIsRejected() {
		connect();
		this.node.onLoop(() -> {
			channel().unsafe().outboundBuffer().setUserDefinedWritability(1, false);
			send(2);
			assertThat(usedBytes()).isEqualTo(2 * SHARE);
			// A connection counts as rejected if it is lost soon after this time.
			PrivateFields.set(connection(), "connectedAtNanos",
					this.node.transport.runtime().nanoTime() + TestNode.TIMEOUT.toNanos());
			channel().pipeline().fireExceptionCaught(new IOException("provoked"));
			assertThat(usedBytes()).isZero();
			send(1);
			assertThat(usedBytes()).as("before the next attempt to connect").isZero();
		});
	}

	@Test
	@Verifies("bound-packet-responses")
	void aPacketThatCannotBeWrittenReturnsItsShare() {
		connect();
		this.node.onLoop(() -> {
			channel().pipeline().addFirst(new StreamBudgetTests.FailingWrites());
			send(1);
			assertThat(usedBytes()).isZero();
		});
	}

	@Test
	void packetsInNettysQueueReturnTheirSharesWhenTheirConnectionIsClosed() {
		connect();
		this.node.onLoop(() -> {
			channel().pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
				@Override
				public void flush(ChannelHandlerContext context) {
					// Nothing leaves the queue, as when the socket's buffer is full.
				}
			});
			send(1);
			assertThat(usedBytes()).isEqualTo(SHARE);
			output().onPeerUnreachable(this.peer.address());
		});
		eventually(() -> assertThat(this.transport.unsentPacketBytes()).isZero());
	}

	@Test
	void aConnectionMaySendOnePacketBeyondTheBudgetAfterEarlierOnesWereSentOrRefused() {
		this.node.onLoop(() -> {
			assertThat(budget().tryReserve(BUDGET)).isTrue();
			send(2);
		});
		await("the first packet").until(() -> this.peer.packets.size() == 1);
		this.node.onLoop(() -> send(1));
		assertThat(this.node.drops).hasSize(1);
		await("the next packet").until(() -> this.peer.packets.size() == 2);
	}

	@Test
	@Verifies("bound-packet-responses")
	void theLeastRecentlyUsedConnectionIsEvictedWithItsPackets() {
		this.node.onLoop(() -> {
			// These never connect.
			for (int port = 1; port <= 2048; port++) {
				InetSocketAddress address = InetSocketAddress.createUnresolved("peer", port);
				PacketConnection idle = new PacketConnection(address, this.node.address(),
						(StreamContext) PrivateFields.get(output(), "streamContext"), budget(), (closed) -> {
						});
				idle.send(new byte[(port == 1) ? PACKET_BYTES : 0], null);
				connections().put(address, idle);
			}
			long before = usedBytes();
			send(1);
			assertThat(connections().size()).isEqualTo(2048);
			assertThat(usedBytes()).isEqualTo(before);
		});
	}

	private void connect() {
		this.node.onLoop(() -> send(1));
		await("the packet").until(() -> this.peer.packets.size() == 1);
	}

	private void send(int packets) {
		for (int i = 0; i < packets; i++) {
			this.node.transport.sendPacket(this.peer.address(), new byte[PACKET_BYTES], null);
		}
	}

	private long usedBytes() {
		return BUDGET - budget().availableBytes();
	}

	private ByteBudget budget() {
		return (ByteBudget) PrivateFields.get(output(), "sendBudget");
	}

	private Channel channel() {
		return (Channel) PrivateFields.get(connection(), "channel");
	}

	private PacketConnection connection() {
		return connections().get(this.peer.address());
	}

	@SuppressWarnings("unchecked")
	private Map<InetSocketAddress, PacketConnection> connections() {
		return (Map<InetSocketAddress, PacketConnection>) PrivateFields.get(output(), "connectionsByPeer");
	}

	private PacketConnections output() {
		return (PacketConnections) PrivateFields.get(this.node.transport, "packetOutput");
	}

}
