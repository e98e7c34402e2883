package io.membership.internal.netty;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

import io.membership.PacketProtocol;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.runtime.stream.ByteBudget;
import io.membership.testing.PrivateFields;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A busy connection, on which every read ends within a frame. The transport has no
 * virtual time, so the tests fire its timers.
 */
class FramedConnectionTests extends AllSockets {

	/** Longer than any other timeout, which identifies its timers. */
	private static final Duration STREAM_TIMEOUT = Duration.ofDays(2);

	private static final int HEAD_BYTES = 10;

	private final TransportOptions options = TestTls.withStreamTimeout(STREAM_TIMEOUT,
			TestTls.options(null, PacketProtocol.TCP));

	private final byte[] frames = twoFrames();

	private final int frameBytes = this.frames.length / 2;

	private TestNode node;

	private Socket peer;

	private Channel connection;

	@BeforeEach
	void connect() throws IOException {
		this.node = new TestNode(this.factory, this.options).start();
		this.peer = this.node.connect();
		this.peer.getOutputStream().write(this.frames, 0, this.frameBytes);
		await("the first packet").until(() -> this.node.packets.size() == 1);
		Map<?, ?> accepted = (Map<?, ?>) PrivateFields.get(this.node.transport, "acceptor", "permitsByChannel");
		this.node.onLoop(() -> this.connection = (Channel) accepted.keySet().iterator().next());
	}

	@AfterEach
	void disconnect() throws IOException {
		if (this.peer != null) {
			this.peer.close();
		}
	}

	@Test
	void theTimeoutOfACompletedFrameDoesNotCloseTheConnection() {
		read(0, HEAD_BYTES);
		List<TimerQueue.Timer> earlier = streamTimers();
		read(HEAD_BYTES, this.frameBytes);
		fire(earlier);
		assertThat(this.node.drops).isEmpty();
		assertThat(reservedBytes()).isEqualTo(PacketFrames.MAX_BYTES);
		read(HEAD_BYTES, this.frameBytes - HEAD_BYTES);
		assertThat(this.node.packets).hasSize(3);
		assertThat(reservedBytes()).isZero();
		assertThat(streamTimers()).isEmpty();
	}

	@Test
	void aPeerThatDripsAFrameIsClosedAtItsTimeoutAndItsMemoryIsReleased() throws IOException {
		read(0, HEAD_BYTES);
		read(HEAD_BYTES, this.frameBytes);
		List<TimerQueue.Timer> timers = streamTimers();
		read(HEAD_BYTES, 1);
		fire(timers);
		assertThat(this.node.drops).containsExactly(TransportDrop.STREAM_TIMEOUT);
		assertThat(this.peer.getInputStream().read()).isEqualTo(-1);
		eventually(() -> assertThat(reservedBytes()).isZero());
	}

	/** Feeds bytes to the connection directly, because TCP could split or merge reads. */
	private void read(int offset, int length) {
		this.node.onLoop(() -> this.connection.pipeline()
			.fireChannelRead(Unpooled.copiedBuffer(this.frames, offset, length))
			.fireChannelReadComplete());
	}

	private long reservedBytes() {
		ByteBudget budget = (ByteBudget) PrivateFields.get(this.node.transport, "streamContext", "budget");
		AtomicLong available = new AtomicLong();
		this.node.onLoop(() -> available.set(budget.availableBytes()));
		return this.options.inboundByteBudget() - available.get();
	}

	private List<TimerQueue.Timer> streamTimers() {
		List<TimerQueue.Timer> found = new ArrayList<>();
		this.node.onLoop(() -> {
			for (Object timer : (Collection<?>) PrivateFields.get(this.node.transport.runtime(), "timers", "timers")) {
				long remaining = (long) PrivateFields.get(timer, "deadlineNanos") - System.nanoTime();
				if (remaining > STREAM_TIMEOUT.toNanos() / 2 && PrivateFields.get(timer, "task") != null) {
					found.add((TimerQueue.Timer) timer);
				}
			}
		});
		return found;
	}

	/** Runs the timers that have not been canceled. */
	private void fire(List<TimerQueue.Timer> timers) {
		assertThat(timers).hasSize(1);
		this.node.onLoop(() -> timers.forEach((timer) -> {
			if (PrivateFields.get(timer, "task") instanceof Runnable task) {
				task.run();
			}
		}));
	}

	private static byte[] twoFrames() {
		ByteBuf frame = PacketFrames.encodePacket(TestNode.LOOPBACK, new byte[] { 1 }, false);
		byte[] bytes = ByteBufUtil.getBytes(frame.writeBytes(ByteBufUtil.getBytes(frame)));
		frame.release();
		return bytes;
	}

}
