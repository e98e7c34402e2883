package io.membership.internal.netty;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.PacketProtocol;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.stream.StreamEngine;
import io.membership.testing.Eventually;
import io.membership.testing.TestCertificates;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

class PacketsByTcpTests extends AllSockets {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void packetsArriveInOrderFromTheAddressThatTheSenderIsBoundTo(boolean tls) throws IOException {
		TestNode a = node(tls);
		TestNode b = node(tls);
		for (int i = 0; i < 100; i++) {
			a.send(b.address(), new byte[] { (byte) i });
		}
		a.send(b.address(), new byte[65_000]);
		await("the packets").until(() -> b.packets.size() == 101);
		for (int i = 0; i < 100; i++) {
			assertThat(b.packets.get(i).bytes()).containsExactly(i);
			assertThat(b.packets.get(i).from()).isEqualTo(a.address());
			assertThat(b.packets.get(i).onLoop()).isTrue();
		}
		assertThat(b.packets.get(100).bytes()).hasSize(65_000);
		assertThat(b.drops).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("ci")
	void streamsWorkAlongsidePackets(boolean tls) throws IOException {
		TestNode a = node(tls);
		TestNode b = node(tls);
		a.send(b.address(), new byte[] { 1 });
		for (int size : List.of(0, 100, 300_000)) {
			assertThat(a.exchange(b.address(), TestFrames.frame(size), TestNode.TIMEOUT).reply())
				.isEqualTo(TestFrames.frame(size));
		}
		assertThat(a.sendFrame(b.address(), TestFrames.frame(5), TestNode.TIMEOUT).reply()).isEmpty();
		await("the frames").until(() -> b.frames.size() == 4 && b.packets.size() == 1);
		assertThat(b.drops).isEmpty();
	}

	@Test
	void noUdpSocketIsBound() throws IOException {
		TestNode a = nodeAtReservedPort();
		try (DatagramSocket free = new DatagramSocket(a.address())) {
			assertThat(free.isBound()).isTrue();
		}
	}

	@Test
	void aPeerThatReturnsGetsPacketsAgain() throws IOException {
		TestNode a = node(false);
		TestNode b = nodeAtReservedPort();
		a.send(b.address(), new byte[] { 1 });
		await("the packet").until(() -> b.packets.size() == 1);
		b.close();
		List<Throwable> failures = new CopyOnWriteArrayList<>();
		await("a failure").until(() -> {
			a.onLoop(() -> a.transport.sendPacket(b.address(), new byte[] { 2 }, failures::add));
			return !failures.isEmpty();
		});
		assertThat(failures.get(0)).isInstanceOf(IOException.class);
		TestNode again = new TestNode(this.factory, TestTls.at(b.address(), TestTls.options(null, PacketProtocol.TCP)))
			.start();
		await("a packet").until(() -> {
			a.send(again.address(), new byte[] { 3 });
			return !again.packets.isEmpty();
		});
	}

	@Test
	void theOldestPacketsAreDroppedWhileAPeerDoesNotRead() throws IOException {
		TestNode a = node(false);
		try (ServerSocket mute = new ServerSocket(0, 1, TestNode.LOOPBACK.getAddress())) {
			List<Throwable> failures = new CopyOnWriteArrayList<>();
			InetSocketAddress to = (InetSocketAddress) mute.getLocalSocketAddress();
			await("a drop").until(() -> {
				for (int i = 0; i < 20; i++) {
					a.onLoop(() -> a.transport.sendPacket(to, new byte[60_000], failures::add));
				}
				return !failures.isEmpty();
			});
			assertThat(failures.get(0)).hasMessageStartingWith("too many packets are queued for 127.0.0.1");
		}
	}

	@EnabledOnOs(OS.LINUX)
	@Test
	void theConnectionToAHostThatHasBecomeSilentIsNotUsedAgain() throws IOException {
		TestNode a = node(false);
		try (ServerSocket server = new ServerSocket(0, 1, TestNode.LOOPBACK.getAddress())) {
			InetSocketAddress to = (InetSocketAddress) server.getLocalSocketAddress();
			a.send(to, new byte[] { 1 });
			try (Socket packets = server.accept()) {
				assertThat(packets.getInputStream().readNBytes(4)).hasSize(4);
				// with its queue full, the kernel ignores further attempts to connect
				for (int i = 0; i < 4; i++) {
					a.exchange(to, TestFrames.frame(1), Duration.ofMillis(300));
				}
				packets.setSoTimeout((int) Eventually.TIMEOUT.toMillis());
				assertThat(packets.getInputStream().readAllBytes()).isNotEmpty();
			}
		}
	}

	@Test
	@Tag("slow")
	void aConnectionIsReplacedWhenItsAcknowledgmentsStop() throws IOException {
		TestNode a = node(false);
		try (ServerSocket server = new ServerSocket(0, 50, TestNode.LOOPBACK.getAddress())) {
			server.setSoTimeout((int) Eventually.TIMEOUT.toMillis());
			InetSocketAddress to = (InetSocketAddress) server.getLocalSocketAddress();
			a.send(to, new byte[] { 1 });
			try (Socket first = server.accept()) {
				assertThat(first.getInputStream().readNBytes(4)).hasSize(4);
				first.getOutputStream().write(1);
				await("the stall").until(() -> {
					a.send(to, new byte[] { 2 });
					return a.drops.contains(TransportDrop.CONNECTION_STALLED);
				});
				a.send(to, new byte[] { 3 });
				try (Socket second = server.accept()) {
					assertThat(second.getInputStream().readNBytes(4)).hasSize(4);
				}
			}
		}
	}

	@Test
	void onlyAPacketThatRequestsItIsAcknowledged() throws IOException {
		try (Socket peer = node(false).connect()) {
			peer.getOutputStream().write(bytes(packet()));
			peer.getOutputStream().write(bytes(PacketFrames.encodePacket(TestNode.LOOPBACK, new byte[] { 1 }, true)));
			assertThat(peer.getInputStream().read()).isOne();
			peer.shutdownOutput();
			assertThat(peer.getInputStream().readAllBytes()).isEmpty();
		}
	}

	@Test
	void aConnectionWithoutAcknowledgmentsIsReplacedAfterAFailedProbe() throws IOException {
		TestNode a = node(false);
		try (ServerSocket server = new ServerSocket(0, 50, TestNode.LOOPBACK.getAddress())) {
			InetSocketAddress to = (InetSocketAddress) server.getLocalSocketAddress();
			a.send(to, new byte[] { 1 });
			try (Socket packets = server.accept()) {
				packets.setSoTimeout((int) Eventually.TIMEOUT.toMillis());
				assertThat(packets.getInputStream().readNBytes(4)).hasSize(4);
				a.onLoop(() -> a.transport.reconnectIfStalled(to));
				assertThat(packets.getInputStream().readAllBytes()).isNotEmpty();
				assertThat(a.drops).containsExactly(TransportDrop.CONNECTION_STALLED);
			}
		}
	}

	@Test
	void connectionsWithPacketsDoNotUseUpTheStreams() throws IOException {
		TestNode b = node(false);
		List<TestNode> many = new ArrayList<>();
		for (int i = 0; i < 80; i++) {
			TestNode each = node(false);
			each.send(b.address(), new byte[] { 1 });
			many.add(each);
		}
		await("the packets").until(() -> b.packets.size() == many.size());
		assertThat(many.get(0).exchange(b.address(), TestFrames.frame(5), TestNode.TIMEOUT).reply()).hasSize(9);
		assertThat(b.drops).isEmpty();
	}

	@Test
	void aMemberThatSendsPacketsOverUdpIsReportedOnBothSides() throws IOException {
		TestNode tcp = node(false);
		TestNode udp = new TestNode(this.factory).start();
		udp.exchange(tcp.address(), new byte[] { 9, 9, 9, 9, 9 }, TestNode.TIMEOUT).failure();
		await("the drop").until(() -> tcp.drops.contains(TransportDrop.VERSION_INVALID));
		tcp.exchange(udp.address(), TestFrames.frame(5), TestNode.TIMEOUT).failure();
		await("the drop").until(() -> udp.drops.contains(TransportDrop.VERSION_INVALID));
	}

	@Test
	@Tag("ci")
	void aConnectionWithoutAFrameIsClosedAtTheStreamTimeout() throws IOException {
		TestNode b = impatientNode();
		try (Socket silent = b.connect()) {
			assertThat(silent.getInputStream().read()).isEqualTo(-1);
		}
		assertThat(b.drops).containsExactly(TransportDrop.STREAM_TIMEOUT);
	}

	@Test
	void badConnectionsDoNotCrowdOutOthers() throws IOException {
		TestNode b = node(false);
		byte[] frames = bytes(Unpooled.buffer().writeIntLE(1).writeByte(7).writeBytes(packet()));
		for (int i = 0; i < StreamEngine.MAX_PERSISTENT_CONNECTIONS_PER_ADDRESS + 5; i++) {
			try (Socket bad = b.connect()) {
				bad.getOutputStream().write(frames);
				assertThat(bad.getInputStream().read()).isEqualTo(-1);
			}
		}
		assertThat(b.packets).as("packets behind a malformed frame").isEmpty();
		node(false).send(b.address(), new byte[] { 1 });
		await("the packet").until(() -> b.packets.size() == 1);
	}

	@Test
	@Tag("slow")
	void aFrameMustEndWithinTheStreamTimeout() throws IOException {
		TestNode b = impatientNode();
		try (Socket slow = b.connect()) {
			byte[] packet = bytes(packet());
			slow.getOutputStream().write(packet);
			slow.getOutputStream().write(packet, 0, packet.length - 1);
			assertThat(slow.getInputStream().read()).isEqualTo(-1);
		}
		assertThat(b.packets).hasSize(1);
		assertThat(b.drops).containsExactly(TransportDrop.STREAM_TIMEOUT);
	}

	@Test
	void aPeerThatClosesImmediatelyDoesNotCauseAReconnectForEachPacket() throws IOException {
		TestNode a = node(false);
		try (ServerSocket server = new ServerSocket(0, 50, TestNode.LOOPBACK.getAddress())) {
			InetSocketAddress to = (InetSocketAddress) server.getLocalSocketAddress();
			server.setSoTimeout(10);
			List<Throwable> failures = new CopyOnWriteArrayList<>();
			await("packets that fail for the same closed connection").until(() -> {
				a.send(to, new byte[] { 1 });
				try {
					server.accept().close();
				}
				catch (SocketTimeoutException ex) {
					// the earlier connection is still in place
				}
				failures.clear();
				for (int i = 0; i < 20; i++) {
					a.onLoop(() -> a.transport.sendPacket(to, new byte[] { 2 }, failures::add));
				}
				return failures.size() >= 10 && Set.copyOf(failures).size() == 1;
			});
			assertThat(failures.get(0)).isInstanceOf(IOException.class);
		}
	}

	private static ByteBuf packet() {
		return PacketFrames.encodePacket(TestNode.LOOPBACK, new byte[] { 1 }, false);
	}

	private static byte[] bytes(ByteBuf buffer) {
		byte[] bytes = ByteBufUtil.getBytes(buffer);
		buffer.release();
		return bytes;
	}

	private TestNode nodeAtReservedPort() throws IOException {
		return new TestNode(this.factory,
				TestTls.at(TestNode.atReservedPort().bindAddress(), TestTls.options(null, PacketProtocol.TCP)))
			.start();
	}

	private TestNode impatientNode() throws IOException {
		return new TestNode(this.factory,
				TestTls.withStreamTimeout(Duration.ofSeconds(1), TestTls.options(null, PacketProtocol.TCP)))
			.start();
	}

	private TestNode node(boolean tls) throws IOException {
		return new TestNode(this.factory,
				TestTls.options(tls ? TestTls.engines(TestCertificates.MEMBER) : null, PacketProtocol.TCP))
			.start();
	}

}
