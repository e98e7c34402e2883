package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.Keyring;
import io.membership.PacketProtocol;
import io.membership.gossip.Delegates;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.UserDelegate;
import io.membership.gossip.internal.InternalMemberlist;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.MemoryBudget;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.wire.CodecSettings;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageType;
import io.membership.internal.wire.StreamCodec;
import io.membership.internal.wire.WireDrop;
import io.membership.testing.Eventually;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** What a member with a key holds for a peer without it, while its decoders are busy. */
class UnauthenticatedStreamTests extends AllSockets {

	private static final int FRAME_BYTES = 500_000;

	private static final int MAX_STREAMS = 4;

	private static final int STATE_BYTES = 250_000;

	private final Keyring keyring = Keyring.ofBase64(List.of(Base64.getEncoder().encodeToString(new byte[16])));

	private InspectedTransport transport;

	private InternalMemberlist member;

	@AfterEach
	void stop() throws IOException {
		if (this.member != null) {
			this.transport.releaseTasks();
			this.member.close();
		}
		if (this.transport != null) {
			this.transport.close();
		}
	}

	@Test
	void aRequestKeepsItsBytesAfterAResetUntilItIsDecoded() throws IOException {
		start(PacketProtocol.UDP);
		this.transport.holdTasks();
		sendAndReset(HostileInput.undecryptableFrame(FRAME_BYTES));
		sendAndReset(HostileInput.undecryptableFrame(FRAME_BYTES));
		assertThat(this.transport.streamBytes()).isEqualTo(2 * FRAME_BYTES);
		InboundStreamTests.expectClosed(this.transport.send(HostileInput.undecryptableFrame(FRAME_BYTES)));
		assertThat(drops(TransportDrop.BYTE_BUDGET)).isOne();
		this.transport.releaseTasks();
		this.transport.awaitEverythingReturned();
		assertThat(drops(WireDrop.DECRYPTION_FAILED)).isEqualTo(2);
	}

	@Test
	void aReplayedRequestCountsAsAStreamAfterAResetUntilItIsAnswered() throws IOException {
		start(PacketProtocol.UDP);
		this.transport.holdTasks();
		for (int i = 0; i < MAX_STREAMS; i++) {
			sendAndReset(recordedPushPull());
		}
		assertThat(this.transport.streamPermits()).isEqualTo(MAX_STREAMS);
		InboundStreamTests.expectClosed(this.transport.send(recordedPushPull()));
		assertThat(drops(TransportDrop.STREAM_LIMIT)).isOne();
		this.transport.releaseTasks();
		this.transport.awaitEverythingReturned();
		assertThat(this.member.metrics().messagesReceived(MessageType.PUSH_PULL)).isEqualTo(MAX_STREAMS);
	}

	@Test
	void theStateForAReplayedRequestCountsAgainstTheBudgetUntilItIsEncoded() throws IOException {
		start(PacketProtocol.UDP);
		MemoryBudget.Share memory = this.member.memory().share(MemoryBudget.Use.STREAMS);
		this.transport.holdTasks();
		sendAndReset(recordedPushPull());
		eventually(() -> {
			this.transport.runHeldTasks();
			assertThat(this.transport.onLoop(memory::used)).isGreaterThan(STATE_BYTES);
		});
		this.transport.releaseTasks();
		this.transport.awaitEverythingReturned();
		eventually(() -> assertThat(memory.used()).isZero());
	}

	@Test
	void theReplyOfASeedKeepsItsBytesUntilItIsDecoded() throws IOException {
		start(PacketProtocol.UDP);
		List<TransportHandler.FrameReply> replies = new CopyOnWriteArrayList<>();
		List<String> seeds = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			Transport seed = this.factory.bind(TestNode.options());
			seed.start(new Seed(replies));
			seeds.add(Addresses.format(seed.boundAddress()));
		}
		this.member.join(seeds);
		await("the requests").until(() -> replies.size() == 3);
		this.transport.holdTasks();
		for (int i = 0; i < 3; i++) {
			replies.get(i).send(HostileInput.undecryptableFrame(FRAME_BYTES));
			int open = 2 - i;
			await("the reply").until(() -> this.transport.sizeOf("outboundStreams") == open);
		}
		assertThat(this.transport.streamBytes()).isEqualTo(2 * FRAME_BYTES);
		assertThat(drops(TransportDrop.BYTE_BUDGET)).isOne();
		this.transport.releaseTasks();
		this.transport.awaitEverythingReturned();
		assertThat(drops(WireDrop.DECRYPTION_FAILED)).isEqualTo(2);
	}

	@Test
	void aBurstOfPacketsLeavesNoLargerBufferThanIsReserved() throws IOException {
		start(PacketProtocol.TCP);
		this.transport.send(new byte[0]);
		byte[] burst = HostileInput.repeat(HostileInput.packetFrame(new byte[60_000]), 16);
		assertThat(feedAllButTheLastByte(this.transport.awaitInboundChannel(), burst))
			.isEqualTo(PacketFrames.MAX_BYTES);
		assertThat(this.transport.streamBytes()).isEqualTo(PacketFrames.MAX_BYTES);
		this.transport.resetConnections();
		this.transport.awaitEverythingReturned();
	}

	@Test
	void anIncompleteFirstFrameIsReservedOrDiscardedImmediately() throws IOException {
		start(PacketProtocol.TCP);
		this.transport.holdTasks();
		this.transport
			.send(HostileInput.concat(HostileInput.streamHeader(), HostileInput.undecryptableFrame(2 * FRAME_BYTES)));
		await("the frame that takes most of the budget")
			.until(() -> this.member.metrics().bytes(MemberlistMetrics.Direction.IN) > 0);
		this.transport.resetConnections();
		await("the reset").until(() -> this.transport.inboundChannels().isEmpty());
		this.transport.send(new byte[0]);
		this.transport.send(new byte[0]);
		List<Channel> connections = await("the connections").until(this.transport::inboundChannels,
				(channels) -> channels.size() == 2);
		byte[] frame = HostileInput.packetFrame(new byte[60_000]);
		feedAllButTheLastByte(connections.get(0), frame);
		assertThat(this.transport.streamBytes()).isEqualTo(2 * FRAME_BYTES + PacketFrames.MAX_BYTES);
		assertThat(feedAllButTheLastByte(connections.get(1), frame)).isZero();
		assertThat(drops(TransportDrop.BYTE_BUDGET)).isOne();
		this.transport.releaseTasks();
		this.transport.resetConnections();
		this.transport.awaitEverythingReturned();
	}

	@Test
	void aStreamWhoseHeaderArrivesInTwoPartsKeepsNoReservationForIt() throws IOException {
		start(PacketProtocol.TCP);
		byte[] header = HostileInput.streamHeader();
		Socket peer = this.transport.send(Arrays.copyOf(header, 1));
		eventually(() -> assertThat(this.transport.streamBytes()).isEqualTo(PacketFrames.MAX_BYTES));
		peer.getOutputStream().write(header, 1, header.length - 1);
		eventually(() -> assertThat(this.transport.streamBytes()).isZero());
		assertThat(drops(TransportDrop.STREAM_TIMEOUT)).isZero();
	}

	@Test
	@Tag("ci")
	void theTimersOfClosedConnectionsDoNotAccumulate() throws IOException {
		start(PacketProtocol.TCP);
		for (int i = 0; i < 1500; i++) {
			assertThat(this.transport.send(HostileInput.packetFrame(new byte[1])).getInputStream().read()).isOne();
			this.transport.resetConnections();
		}
		assertThat(this.transport.sizeOf("runtime", "timers", "timers")).isLessThanOrEqualTo(1024);
		this.transport.awaitEverythingReturned();
	}

	@Test
	void oneAcknowledgmentIsQueuedForAPeerThatDoesNotRead() throws IOException {
		start(PacketProtocol.TCP);
		this.transport.send(new byte[0]);
		Channel connection = this.transport.awaitInboundChannel();
		connection.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
			@Override
			public void flush(ChannelHandlerContext context) {
				// Nothing leaves the queue, as when the socket's buffer is full.
			}
		});
		byte[] requests = HostileInput.repeat(HostileInput.packetFrame(new byte[1]), 100);
		feedAllButTheLastByte(connection, requests);
		assertThat(this.transport.onLoop(() -> {
			connection.unsafe().outboundBuffer().addFlush();
			return connection.unsafe().outboundBuffer().size();
		})).isOne();
	}

	@Test
	void unsentPacketsShareOneBudgetButLeaveRoomForAPeerWithoutABacklog() throws IOException {
		TransportOptions options = new TransportOptions(TestNode.LOOPBACK, TestNode.TIMEOUT, 1000, 10, 10,
				10 * (1 + PacketConnection.PACKET_OVERHEAD_BYTES), 65536, null, PacketProtocol.TCP);
		this.transport = new InspectedTransport(this.factory, this.sockets);
		TestNode node = new TestNode(this.transport, options).start();
		TestNode first = new TestNode(this.factory, TestTls.options(null, PacketProtocol.TCP)).start();
		TestNode second = new TestNode(this.factory, TestTls.options(null, PacketProtocol.TCP)).start();
		// Neither connection can be established before this task ends.
		node.onLoop(() -> Stream.of(first, second).forEach((peer) -> {
			for (int i = 0; i < 12; i++) {
				node.transport.sendPacket(peer.address(), new byte[1], null);
			}
		}));
		assertThat(node.drops).hasSize(2 + 11).containsOnly(TransportDrop.BYTE_BUDGET);
		await("the packets").until(() -> first.packets.size() == 10 && second.packets.size() == 1);
		assertThat(this.transport.unsentPacketBytes()).isZero();
	}

	@Test
	void packetsAreDroppedWhileTheTasksOfEarlierOnesPileUp() throws IOException {
		this.transport = new InspectedTransport(this.factory, this.sockets);
		TestNode node = new TestNode(this.transport, TestTls.options(null, PacketProtocol.TCP)).start();
		// A replayed call has its response repeated in a task.
		node.onPacket = (packet) -> node.transport.runtime().execute(() -> {
		});
		this.transport.send(new byte[0]);
		Channel connection = this.transport.awaitInboundChannel();
		feedAllButTheLastByte(connection,
				HostileInput.repeat(HostileInput.packetFrame(new byte[1]), FramedConnection.MAX_FOLLOW_UP_TASKS + 11));
		assertThat(node.packets.size()).isEqualTo(FramedConnection.MAX_FOLLOW_UP_TASKS);
		assertThat(node.drops).hasSize(10).containsOnly(TransportDrop.BYTE_BUDGET);
		feedAllButTheLastByte(connection, new byte[] { 1, 0 });
		assertThat(node.packets.size()).isEqualTo(FramedConnection.MAX_FOLLOW_UP_TASKS + 1);
	}

	/**
	 * Feeds one read to a connection, and returns the size of the buffer that remains.
	 */
	private int feedAllButTheLastByte(Channel connection, byte[] bytes) {
		return this.transport.onLoop(() -> {
			PacketFrameDecoder decoder = connection.pipeline().get(PacketFrameDecoder.class);
			connection.pipeline()
				.fireChannelRead(Unpooled.copiedBuffer(bytes, 0, bytes.length - 1))
				.fireChannelReadComplete();
			return InspectedTransport.bufferBytes(decoder);
		});
	}

	private void sendAndReset(byte[] frame) throws IOException {
		long expected = this.member.metrics().bytes(MemberlistMetrics.Direction.IN) + frame.length;
		this.transport.send(frame);
		await("the frame").until(() -> this.member.metrics().bytes(MemberlistMetrics.Direction.IN) == expected);
		this.transport.resetConnections();
		await("the reset").until(() -> this.transport.inboundChannels().isEmpty());
	}

	private byte[] recordedPushPull() {
		return new StreamCodec(new CodecSettings("", false, this.keyring, true, true, true, 2, 1 << 20, 1 << 20))
			.encodeRequest(new Message.PushPull(true, List.of(), new byte[0]));
	}

	private long drops(DropReason reason) {
		return this.member.metrics().drops(reason);
	}

	private void start(PacketProtocol packets) throws IOException {
		MemberlistConfig config = MemberlistConfig.lan("member")
			.withEncryption((encryption) -> encryption.withKeyring(this.keyring))
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))
			.withPushPull((pushPull) -> pushPull.withUserStateTimeout(TestNode.TIMEOUT))
			.withTransport((transport) -> transport.withPackets(packets)
				.withTcpTimeout(Eventually.TIMEOUT)
				.withMaxInboundStreamsPerAddress(MAX_STREAMS)
				.withInboundByteBudget(2 * FRAME_BYTES + 100_000));
		this.transport = new InspectedTransport(this.factory, this.sockets);
		this.member = InternalMemberlist.create(config, Delegates.none().withUser(new UserDelegate() {
			@Override
			public byte[] localState(boolean join) {
				return new byte[STATE_BYTES];
			}
		}), this.transport);
		this.member.start();
	}

	/** Takes any bytes for a request, and leaves the answer to the test. */
	private record Seed(List<TransportHandler.FrameReply> replies) implements TransportHandler {

		@Override
		public void onFrame(InetSocketAddress from, byte[] frame, TransportHandler.FrameReply reply) {
			this.replies.add(reply);
		}

		@Override
		public void onPacket(InetSocketAddress from, byte[] packet) {
		}

		@Override
		public void onDropped(DropReason reason, InetSocketAddress from) {
		}

		@Override
		public FrameScanner requestScanner() {
			return (buffer, length) -> length;
		}

		@Override
		public FrameScanner replyScanner() {
			return requestScanner();
		}

	}

}
