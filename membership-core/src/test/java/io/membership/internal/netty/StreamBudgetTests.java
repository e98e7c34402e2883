package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;

import io.membership.PacketProtocol;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportHandler.FrameReply;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.runtime.stream.Permit;
import io.membership.internal.runtime.stream.StreamEngine;
import io.membership.testing.Eventually;
import io.membership.testing.PrivateFields;
import io.membership.testing.Verifies;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * However a connection ends, it returns its permit, its bytes, and its timers. No test
 * reaches the stream timeout, which would hide a missing return.
 */
class StreamBudgetTests extends AllSockets {

	private static final int BUDGET = 100_000;

	private static final byte[] FRAME = TestFrames.frame(1000);

	private final BlockingQueue<FrameReply> requests = new LinkedBlockingQueue<>();

	private InspectedTransport transport;

	private TestNode node;

	@AfterEach
	void stop() throws IOException {
		if (this.transport != null) {
			this.transport.close();
		}
	}

	@ParameterizedTest
	@EnumSource
	@Verifies("bound-frames")
	void anIncompleteRequestReturnsItsBytesWhenItsStreamEnds(Ending ending) throws IOException {
		start(PacketProtocol.UDP);
		Socket peer = this.transport.send(Arrays.copyOf(FRAME, 10));
		eventually(() -> assertThat(this.transport.streamBytes()).isPositive());
		end(peer, ending, PrivateFields.get(this.transport.awaitInboundChannel().pipeline().get(NettyConnection.class),
				"listener"), "timeoutTimer");
		awaitEverythingReturned();
	}

	@Test
	void aCompleteRequestKeepsOnlyItsOwnBytesUntilItIsAnswered() throws IOException {
		start(PacketProtocol.UDP);
		this.transport.send(new byte[0]);
		Channel stream = this.transport.awaitInboundChannel();
		read(stream, HostileInput.repeat(FRAME, 2));
		read(stream, FRAME);
		assertThat(this.transport.streamBytes()).isEqualTo(FRAME.length);
		awaitRequest().close();
		awaitEverythingReturned();
	}

	@Test
	void aRequestWhoseHandlerThrowsReturnsItsBytes() throws IOException {
		start(PacketProtocol.UDP);
		this.node.onFrame = (frame, reply) -> {
			throw new IllegalStateException("provoked");
		};
		InboundStreamTests.expectClosed(this.transport.send(FRAME));
		awaitEverythingReturned();
	}

	@ParameterizedTest
	@EnumSource
	@Verifies("bound-frames")
	void aReplyReturnsItsBytesWhenItsStreamEnds(Ending ending) throws IOException {
		start(PacketProtocol.UDP);
		Socket peer = this.transport.send(FRAME);
		FrameReply reply = awaitRequest();
		this.node.onLoop(() -> {
			reply.send(new byte[7]);
			((TimerQueue.Timer) PrivateFields.get(reply, "lingerTimer")).cancel();
		});
		assertThat(this.transport.streamBytes()).isEqualTo(7);
		end(peer, ending, reply, "timeoutTimer");
		awaitEverythingReturned();
	}

	@Test
	void aReplyDoesNotWaitForTheStreamTimeoutIfItsPeerDoesNotClose() throws IOException {
		start(PacketProtocol.UDP);
		this.transport.send(FRAME);
		FrameReply reply = awaitRequest();
		this.node.onLoop(() -> {
			reply.send(new byte[7]);
			InspectedTransport.fireTimer(reply, "lingerTimer");
		});
		awaitEverythingReturned();
	}

	@Test
	void aReplyThatCannotBeWrittenReturnsItsBytes() throws IOException {
		start(PacketProtocol.UDP);
		this.transport.send(FRAME);
		FrameReply reply = awaitRequest();
		this.transport.awaitInboundChannel().pipeline().addFirst(new FailingWrites());
		this.node.onLoop(() -> reply.send(FRAME));
		awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-frames")
	void aReplyOverTheBudgetIsNotSent() throws IOException {
		start(PacketProtocol.UDP);
		Socket peer = this.transport.send(FRAME);
		awaitRequest().send(new byte[BUDGET + 1]);
		InboundStreamTests.expectClosed(peer);
		assertThat(this.node.drops).containsExactly(TransportDrop.BYTE_BUDGET);
		awaitEverythingReturned();
	}

	@ParameterizedTest
	@EnumSource(mode = Mode.EXCLUDE, names = "TIMEOUT")
	@Verifies("bound-persistent-connections")
	void aStreamThatIsKeptOpenHoldsOnlyAPersistentPermitUntilItEnds(Ending ending) throws IOException {
		start(PacketProtocol.UDP);
		Socket peer = this.transport.send(FRAME);
		FrameReply reply = awaitRequest();
		this.node.onLoop(() -> reply.sendAndKeepOpen(new byte[1], false));
		assertThat(peer.getInputStream().read()).isZero();
		assertThat(this.transport.streamBytes()).isZero();
		assertThat(this.transport.streamPermits()).isZero();
		end(peer, ending, reply, "timeoutTimer");
		awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-persistent-connections")
	void persistentConnectionsAreLimitedPerAddressAndInTotal() throws IOException {
		start(PacketProtocol.TCP);
		assertThat(takePersistentPermits(TestNode.LOOPBACK.getAddress())).isEqualTo(1024);
		InboundStreamTests.expectClosed(this.transport.send(HostileInput.packetFrame(new byte[1])));
		Socket watcher = this.transport.send(HostileInput.concat(HostileInput.streamHeader(), FRAME));
		FrameReply reply = awaitRequest();
		this.node.onLoop(() -> reply.sendAndKeepOpen(new byte[1], false));
		InboundStreamTests.expectClosed(watcher);
		assertThat(this.node.drops).containsExactly(TransportDrop.STREAM_LIMIT, TransportDrop.STREAM_LIMIT);
		eventually(() -> assertThat(this.transport.streamPermits()).isZero());
		int total = 1024;
		for (byte host = 0; host < 8; host++) {
			total += takePersistentPermits(InetAddress.getByAddress(new byte[] { 10, 0, 0, host }));
		}
		assertThat(total).isEqualTo(8192);
	}

	@Test
	@Verifies("bound-persistent-connections")
	void packetsWithoutTheKeyLeaveTheirConnectionThePermitAndTheDeadlineOfAStream() throws IOException {
		start(PacketProtocol.TCP);
		this.node.acceptsKey = false;
		Socket peer = openPacketConnection();
		assertThat(this.transport.streamPermits()).isOne();
		end(peer, Ending.TIMEOUT, this.transport.awaitInboundChannel().pipeline().get(FramedConnection.class),
				"timeoutTimer");
		awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-persistent-connections")
	void anIdleConnectionForPacketsReturnsItsPermit() throws IOException {
		start(PacketProtocol.TCP);
		openPacketConnection();
		FramedConnection handler = this.transport.awaitInboundChannel().pipeline().get(FramedConnection.class);
		this.node.onLoop(() -> {
			InspectedTransport.fireTimer(handler, "timeoutTimer");
			InspectedTransport.fireTimer(handler, "timeoutTimer");
		});
		awaitEverythingReturned();
	}

	@ParameterizedTest
	@EnumSource
	@Verifies("bound-partial-packets")
	void anIncompletePacketReturnsItsBytesWhenItsConnectionEnds(Ending ending) throws IOException {
		start(PacketProtocol.TCP);
		Socket peer = openPacketConnection();
		Channel connection = this.transport.awaitInboundChannel();
		read(connection, new byte[1]);
		assertThat(this.transport.streamBytes()).isEqualTo(PacketFrames.MAX_BYTES);
		end(peer, ending, connection.pipeline().get(FramedConnection.class), "partialFrameTimer");
		awaitEverythingReturned();
	}

	@Test
	void aFrameThatIsIgnoredAmongPacketsReturnsItsBytes() throws IOException {
		start(PacketProtocol.TCP);
		openPacketConnection();
		Channel connection = this.transport.awaitInboundChannel();
		byte[] header = HostileInput.streamHeader();
		read(connection, Arrays.copyOf(header, 1));
		read(connection, Arrays.copyOfRange(header, 1, header.length));
		assertThat(this.transport.streamBytes()).isZero();
	}

	@Test
	@Verifies("bound-partial-packets")
	void aPacketThatIsLongerThanItsReservationIsRefusedAtItsHeader() throws IOException {
		start(PacketProtocol.TCP);
		openPacketConnection();
		read(this.transport.awaitInboundChannel(),
				ByteBuffer.allocate(4).order(ByteOrder.LITTLE_ENDIAN).putInt(PacketFrames.MAX_BYTES).array());
		assertThat(this.node.drops).containsExactly(TransportDrop.TOO_LARGE);
		awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-acknowledgments")
	void anAcknowledgmentThatWasSentMakesRoomForTheNext() throws IOException {
		start(PacketProtocol.TCP);
		Socket peer = openPacketConnection();
		peer.getOutputStream().write(HostileInput.packetFrame(new byte[1]));
		assertThat(peer.getInputStream().read()).isOne();
	}

	@Test
	@Verifies("bound-frames")
	void anIncompleteReplyReturnsItsBytesWhenItsStreamEnds() throws IOException {
		start(PacketProtocol.UDP);
		TestNode seed = new TestNode(this.factory).start();
		seed.onFrame = (frame, reply) -> reply.send(Arrays.copyOf(FRAME, 10));
		assertThat(this.node.exchange(seed.address(), FRAME, TestNode.TIMEOUT).failure())
			.hasMessageContaining("10 bytes received");
		awaitEverythingReturned();
	}

	@Test
	@Verifies("bound-replies")
	void onlyOneReplyIsReadEvenIfTheStreamStaysOpen() throws IOException {
		start(PacketProtocol.UDP);
		TestNode seed = new TestNode(this.factory).start();
		seed.onFrame = (frame, reply) -> reply.sendAndKeepOpen(FRAME, false);
		CompletableFuture<byte[]> first = new CompletableFuture<>();
		this.node.onLoop(() -> this.node.transport.exchange(seed.address(), FRAME, TestNode.TIMEOUT,
				new Transport.ExchangeCallback() {
					@Override
					public boolean keepOpen(Runnable close) {
						return true;
					}

					@Override
					public void completed(byte[] reply) {
						first.complete(reply);
					}

					@Override
					public void failed(Throwable cause) {
						first.completeExceptionally(cause);
					}
				}));
		assertThat(result(first, "the reply")).isEqualTo(FRAME);
		read(this.transport.onLoop(() -> (Channel) PrivateFields
			.get(((Collection<?>) field("streams", "outboundStreams")).iterator().next(), "connection", "channel")),
				FRAME);
		assertThat(this.transport.streamBytes()).isZero();
	}

	private void start(PacketProtocol packets) throws IOException {
		this.transport = new InspectedTransport(this.factory, this.sockets);
		this.node = new TestNode(this.transport, new TransportOptions(TestNode.LOOPBACK,
				Eventually.TIMEOUT.multipliedBy(100), BUDGET, 10, 10, BUDGET, 65536, null, packets))
			.start();
		this.node.onFrame = (frame, reply) -> this.requests.add(reply);
	}

	private FrameReply awaitRequest() {
		await("the request").until(() -> !this.requests.isEmpty());
		return this.requests.remove();
	}

	private Socket openPacketConnection() throws IOException {
		Socket peer = this.transport.send(HostileInput.packetFrame(new byte[1]));
		assertThat(peer.getInputStream().read()).as("the acknowledgment").isOne();
		return peer;
	}

	/** Feeds bytes to a connection directly, because TCP could split or merge reads. */
	private void read(Channel connection, byte[] bytes) {
		this.node.onLoop(
				() -> connection.pipeline().fireChannelRead(Unpooled.copiedBuffer(bytes)).fireChannelReadComplete());
	}

	private void end(Socket peer, Ending ending, Object handler, String timer) throws IOException {
		switch (ending) {
			case CLOSE -> peer.shutdownOutput();
			case RESET -> this.transport.resetConnections();
			case ERROR ->
				this.transport.awaitInboundChannel().pipeline().fireExceptionCaught(new IOException("provoked"));
			case LOCAL_CLOSE -> this.transport.awaitInboundChannel().close();
			case TIMEOUT -> this.node.onLoop(() -> InspectedTransport.fireTimer(handler, timer));
		}
	}

	private int takePersistentPermits(InetAddress address) {
		return this.transport.onLoop(() -> (int) IntStream.range(0, 2000).filter((i) -> {
			Permit permit = ((StreamEngine) field("streams")).tryAdmit(new InetSocketAddress(address, 1));
			boolean persistent = permit.tryMakePersistent();
			if (!persistent) {
				permit.release();
			}
			return persistent;
		}).count());
	}

	private void awaitEverythingReturned() {
		this.transport.awaitEverythingReturned();
		// A closed channel notifies its handlers in a later task.
		eventually(() -> assertThat(
				this.transport.onLoop(() -> ((Collection<?>) field("runtime", "timers", "timers")).stream()
					.filter((timer) -> PrivateFields.get(timer, "task") != null)
					.count()))
			.as("active timers")
			.isZero());
		assertThat(this.transport.inboundChannels()).isEmpty();
		assertThat(List.of(field("acceptor", "permitsByChannel"), field("streams", "limits", "countByAddress"),
				field("streams", "persistentLimits", "countByAddress")))
			.containsOnly(Map.of());
	}

	private Object field(String... names) {
		return PrivateFields.get(this.node.transport, names);
	}

	enum Ending {

		CLOSE, RESET, ERROR, LOCAL_CLOSE, TIMEOUT

	}

	/** Fails each write, but leaves the connection open. */
	static final class FailingWrites extends ChannelOutboundHandlerAdapter {

		@Override
		public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
			ReferenceCountUtil.release(message);
			promise.setFailure(new IOException("provoked"));
		}

	}

}
