package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.membership.Addresses;
import io.membership.Keyring;
import io.membership.PacketProtocol;
import io.membership.gossip.Delegates;
import io.membership.gossip.MemberlistConfig;
import io.membership.gossip.ScriptedPeer;
import io.membership.gossip.UserDelegate;
import io.membership.gossip.internal.MemberlistMetrics;
import io.membership.gossip.internal.node.DefaultMemberlist;
import io.membership.gossip.internal.send.Streams;
import io.membership.gossip.internal.sync.PushPull;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.InternalMemberlist;
import io.membership.internal.spi.MailboxMetrics;
import io.membership.internal.spi.MemoryBudget;
import io.membership.internal.wire.CodecSettings;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageType;
import io.membership.internal.wire.StreamCodec;
import io.membership.internal.wire.WireDrop;
import io.membership.testing.Eventually;
import io.membership.testing.PrivateFields;
import io.membership.testing.Verifies;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** What a member with a key holds for a peer without it, while its decoders are busy. */
class UnauthenticatedStreamTests extends AllSockets {

	private static final int FRAME_BYTES = 500_000;

	private static final int MAX_STREAMS = 4;

	private static final int STATE_BYTES = 250_000;

	private final Keyring keyring = Keyring.ofBase64(List.of(Base64.getEncoder().encodeToString(new byte[16])));

	private int stateBytes = STATE_BYTES;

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
	@Verifies("bound-frames")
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
	@Verifies("bound-streams")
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
	@Verifies("bound-requests")
	void theStateForAReplayedRequestCountsAgainstTheBudgetUntilItIsEncoded() throws IOException {
		start(PacketProtocol.UDP);
		this.transport.holdTasks();
		sendAndReset(recordedPushPull());
		eventually(() -> {
			this.transport.runHeldTasks();
			assertThat(this.transport.onLoop(requestMemory()::used)).isGreaterThan(STATE_BYTES);
		});
		this.transport.releaseTasks();
		awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-requests")
	void aStateThatCannotBeEncodedReturnsItsBytesAndThoseOfItsRequest() throws IOException {
		// Encryption takes it beyond the largest frame.
		this.stateBytes = 20 << 20;
		start((config) -> config.withTransport((transport) -> transport.withCompression(false)));
		InboundStreamTests.expectClosed(this.transport.send(recordedPushPull()));
		awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-streams")
	void everyKindOfRequestReturnsItsPermitAndItsBytes() throws IOException {
		start(UnaryOperator.identity());
		for (Message request : List.of(new Message.Ping(1, "member", null, 0, ""),
				new Message.Ping(1, "another", null, 0, ""), new Message.User(new byte[1]),
				new ExtensionMessage(ExtensionMessage.Kind.CHANNEL, new byte[1]),
				new ExtensionMessage(ExtensionMessage.Kind.SEGMENT, new byte[1]), watchRequest("member"),
				watchRequest("another"), stateOfAStranger(false, ScriptedPeer.VSN),
				stateOfAStranger(true, new byte[] { 9, 9, 9, 0, 0, 0 }))) {
			sendAndReset(recorded(request));
		}
		// Unlike the others, this frame ends after its label.
		this.transport.send(codec("another").encodeRequest(new Message.User(new byte[1])));
		await("the refusal").until(() -> drops(WireDrop.LABEL_MISMATCH) == 1);
		this.transport.resetConnections();
		awaitEverythingReturned();
		result(this.member.leave(Eventually.TIMEOUT), "the leave");
		sendAndReset(recorded(watchRequest("member")));
		awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-requests")
	void aDecodedRequestOfAnyKindIsDroppedIfItExceedsTheBudget() throws IOException {
		start(UnaryOperator.identity());
		long taken = requestMemory().limit() - 99;
		requestMemory().adjustUsed(taken);
		for (Message request : List.of(new Message.User(new byte[100]),
				new ExtensionMessage(ExtensionMessage.Kind.CHANNEL, new byte[100]),
				new Message.PushPull(true, List.of(), new byte[100]))) {
			InboundStreamTests.expectClosed(this.transport.send(recorded(request)));
		}
		assertThat(drops(TransportDrop.BYTE_BUDGET)).isEqualTo(3);
		requestMemory().adjustUsed(-taken);
		awaitEverythingReturned();
	}

	@Test
	void anExchangeOverTheLimitIsRefusedAndReleasedImmediately() throws IOException {
		start(PacketProtocol.UDP);
		PushPull pushPull = (PushPull) PrivateFields.get(parts(), "pushPull");
		assertThat(this.transport.onLoop(() -> {
			List<String> calls = new ArrayList<>();
			for (int i = 0; i < 129; i++) {
				pushPull.respond(TestNode.LOOPBACK, new Message.PushPull(true, List.of(), new byte[0]), (state) -> {
				}, () -> calls.add("refused"), () -> calls.add("released"));
			}
			return List.copyOf(calls);
		})).containsExactly("refused", "released");
	}

	@Test
	@Verifies("bound-streams")
	void streamsAreLimitedByDefaultAndTheirBytesAndCopiesByAFifthOfTheMemory() throws IOException {
		start((config) -> config.withLimits((limits) -> limits.withMemory(4_500_000)));
		assertThat((TransportOptions) PrivateFields.get(this.transport, "options"))
			.returns(512, TransportOptions::maxInboundStreams)
			.returns(64, TransportOptions::maxInboundStreamsPerAddress)
			.returns(900_000L, TransportOptions::inboundByteBudget);
		InboundStreamTests
			.expectClosed(this.transport.send(recorded(new Message.PushPull(true, List.of(), new byte[900_001]))));
		assertThat(drops(WireDrop.TOO_LARGE)).isOne();
	}

	@Test
	@Verifies("bound-decoding")
	void twoRequestsAreDecodedAtATime() throws IOException {
		start(PacketProtocol.UDP);
		this.transport.holdTasks();
		for (int i = 0; i < 3; i++) {
			sendAndReset(HostileInput.undecryptableFrame(100));
		}
		assertThat((Collection<?>) PrivateFields.get(parts(), "inbound", "requests", "codecExecutor", "queuedTasks"))
			.hasSize(1);
		this.transport.releaseTasks();
		awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-decoding")
	void fourRepliesAreDecodedAtATime() throws IOException {
		this.transport = new InspectedTransport(this.factory, this.sockets);
		TestNode node = new TestNode(this.transport).start();
		List<TransportHandler.FrameReply> replies = new CopyOnWriteArrayList<>();
		Transport seed = this.factory.bind(TestNode.options());
		seed.start(new Seed(replies));
		Streams streams = new Streams(node.transport, codec(""), new MemberlistMetrics(0, new MailboxMetrics()));
		for (int i = 0; i < 5; i++) {
			node.onLoop(() -> streams.exchange(seed.boundAddress(), new Message.User(new byte[1]), TestNode.TIMEOUT,
					Streams.ReplyHandler.of((reply) -> {
					}, (cause) -> {
					})));
		}
		await("the requests").until(() -> replies.size() == 5);
		this.transport.holdTasks();
		replies.forEach((reply) -> reply.send(TestFrames.frame(1)));
		await("the replies").until(() -> this.transport.sizeOf("streams", "outboundStreams") == 0);
		eventually(() -> assertThat(this.transport.heldTasks()).isEqualTo(4));
	}

	@Test
	@Verifies("bound-frames")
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
			await("the reply").until(() -> this.transport.sizeOf("streams", "outboundStreams") == open);
		}
		assertThat(this.transport.streamBytes()).isEqualTo(2 * FRAME_BYTES);
		assertThat(drops(TransportDrop.BYTE_BUDGET)).isOne();
		this.transport.releaseTasks();
		this.transport.awaitEverythingReturned();
		assertThat(drops(WireDrop.DECRYPTION_FAILED)).isEqualTo(2);
	}

	@Test
	@Verifies("bound-partial-packets")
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
	@Verifies("bound-partial-packets")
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
	@Verifies("bound-timers")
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
	@Verifies("bound-acknowledgments")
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
	@Verifies("bound-packet-responses")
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
	@Verifies("bound-packet-tasks")
	void packetsAreDroppedWhileTheTasksOfEarlierOnesPileUp() throws IOException {
		this.transport = new InspectedTransport(this.factory, this.sockets);
		TestNode node = new TestNode(this.transport, TestTls.options(null, PacketProtocol.TCP)).start();
		// A replayed call has its response repeated in a task.
		node.onPacket = (packet) -> node.transport.runtime().execute(() -> {
		});
		this.transport.send(new byte[0]);
		Channel connection = this.transport.awaitInboundChannel();
		feedAllButTheLastByte(connection,
				HostileInput.repeat(HostileInput.packetFrame(new byte[1]), StreamContext.MAX_FOLLOW_UP_TASKS + 11));
		assertThat(node.packets.size()).isEqualTo(StreamContext.MAX_FOLLOW_UP_TASKS);
		assertThat(node.drops).hasSize(10).containsOnly(TransportDrop.BYTE_BUDGET);
		feedAllButTheLastByte(connection, new byte[] { 1, 0 });
		assertThat(node.packets.size()).isEqualTo(StreamContext.MAX_FOLLOW_UP_TASKS + 1);
	}

	@Test
	@Verifies("bound-link-frames")
	void aLinkSurvivesTheTasksOfPacketsButNotManyMore() throws IOException {
		this.transport = new InspectedTransport(this.factory, this.sockets);
		TestNode node = new TestNode(this.transport, TestTls.options(null, PacketProtocol.UDP)).start();
		this.transport.send(new byte[0]);
		Channel link = this.transport.awaitInboundChannel();
		node.onLoop(() -> {
			link.pipeline().fireChannelRead(Unpooled.wrappedBuffer(HostileInput.link(LinkOutcome.GREETING)));
			for (int tasks : List.of(StreamContext.MAX_FOLLOW_UP_TASKS, StreamContext.MAX_TASKS_FOR_LINKS)) {
				for (int i = 0; i < tasks; i++) {
					node.transport.runtime().execute(() -> {
					});
				}
				link.pipeline().fireChannelRead(Unpooled.wrappedBuffer(new byte[] { 1, 0, 0, 0, 1 }));
			}
		});
		assertThat(node.linkPackets).as("the greeting and one packet").hasSize(2);
		assertThat(node.drops).containsExactly(TransportDrop.BYTE_BUDGET);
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
		return recorded(new Message.PushPull(true, List.of(), new byte[0]));
	}

	private byte[] recorded(Message request) {
		return codec("").encodeRequest(request);
	}

	private StreamCodec codec(String label) {
		return new StreamCodec(new CodecSettings(label, false, this.keyring, true, true, true, 2, 1 << 20, 1 << 20));
	}

	private Message stateOfAStranger(boolean join, byte[] versions) {
		InetSocketAddress address = this.member.localMember().address();
		return new Message.PushPull(join, List.of(new Message.NodeState("stranger", address.getAddress().getAddress(),
				address.getPort(), null, 1, 0, versions)), new byte[0]);
	}

	private static Message watchRequest(String name) {
		return new ExtensionMessage(ExtensionMessage.Kind.WATCH, ("\0" + name).getBytes(StandardCharsets.UTF_8));
	}

	private Object parts() {
		return ((DefaultMemberlist) this.member).core().parts();
	}

	private MemoryBudget.Share requestMemory() {
		return this.member.memory().share(MemoryBudget.Use.STREAMS);
	}

	private void awaitEverythingReturned() {
		this.transport.awaitEverythingReturned();
		eventually(() -> assertThat(requestMemory().used()).as("bytes of decoded requests").isZero());
	}

	private long drops(DropReason reason) {
		return this.member.metrics().drops(reason);
	}

	private void start(PacketProtocol packets) throws IOException {
		start((config) -> config.withTransport((transport) -> transport.withPackets(packets)
			.withMaxInboundStreamsPerAddress(MAX_STREAMS)
			.withInboundByteBudget(2 * FRAME_BYTES + 100_000)));
	}

	private void start(UnaryOperator<MemberlistConfig> settings) throws IOException {
		MemberlistConfig config = MemberlistConfig.lan("member")
			.withEncryption((encryption) -> encryption.withKeyring(this.keyring))
			.withNetwork((network) -> network.withBindAddress(InetAddress.getLoopbackAddress()).withBindPort(0))
			.withPushPull((pushPull) -> pushPull.withUserStateTimeout(TestNode.TIMEOUT))
			.withTransport((transport) -> transport.withTcpTimeout(Eventually.TIMEOUT));
		this.transport = new InspectedTransport(this.factory, this.sockets);
		this.member = InternalMemberlist.create(settings.apply(config), Delegates.none().withUser(new UserDelegate() {
			@Override
			public byte[] localState(boolean join) {
				return new byte[UnauthenticatedStreamTests.this.stateBytes];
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
