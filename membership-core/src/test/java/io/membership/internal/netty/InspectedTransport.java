package io.membership.internal.netty;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.runtime.stream.ByteBudget;
import io.membership.internal.spi.TransportFactory;
import io.membership.testing.Eventually;
import io.membership.testing.PrivateFields;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoopGroup;
import org.assertj.core.util.introspection.FieldSupport;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.eventually;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Creates one transport, shows what it holds, and can hold back its blocking tasks, which
 * decode frames and perform handshakes.
 */
final class InspectedTransport implements TransportFactory, AutoCloseable {

	private final NettyTransportFactory factory;

	private final Sockets sockets;

	private final List<Runnable> heldTasks = new ArrayList<>();

	private final List<Socket> peers = new ArrayList<>();

	private boolean holding;

	private TransportOptions options;

	private NettyTransport transport;

	InspectedTransport(NettyTransportFactory factory, Sockets sockets) {
		this.factory = factory;
		this.sockets = sockets;
	}

	@Override
	public Transport bind(TransportOptions options) throws IOException {
		EventLoopGroup loops = (EventLoopGroup) PrivateFields.get(this.factory, "loops");
		this.options = options;
		this.transport = new NettyTransport(loops.next(), this.sockets, options, this::execute);
		return this.transport;
	}

	private synchronized void execute(Runnable task) {
		if (this.holding) {
			this.heldTasks.add(task);
		}
		else {
			((Executor) PrivateFields.get(this.factory, "workers")).execute(task);
		}
	}

	synchronized void holdTasks() {
		this.holding = true;
	}

	synchronized int heldTasks() {
		return this.heldTasks.size();
	}

	/** Runs the tasks that are held now, but holds the following ones. */
	void runHeldTasks() {
		List<Runnable> tasks;
		synchronized (this) {
			tasks = List.copyOf(this.heldTasks);
			this.heldTasks.clear();
		}
		tasks.forEach(Runnable::run);
	}

	void releaseTasks() {
		synchronized (this) {
			this.holding = false;
		}
		runHeldTasks();
	}

	/** Opens a connection to the transport, and writes to it. */
	Socket send(byte[] bytes) throws IOException {
		Socket peer = new Socket(TestNode.LOOPBACK.getAddress(), this.transport.boundAddress().getPort());
		this.peers.add(peer);
		peer.setSoTimeout((int) Eventually.TIMEOUT.toMillis());
		try {
			peer.getOutputStream().write(bytes);
		}
		catch (SocketException ex) {
			// The transport has refused it.
		}
		return peer;
	}

	void resetConnections() throws IOException {
		for (Socket peer : this.peers) {
			try (peer) {
				peer.setSoLinger(true, 0);
			}
			catch (SocketException ex) {
				// It has already ended.
			}
		}
		this.peers.clear();
	}

	List<Channel> inboundChannels() {
		return onLoop(() -> ((Collection<?>) field("inboundChannels")).stream().map(Channel.class::cast).toList());
	}

	Channel awaitInboundChannel() {
		return await("the connection").until(this::inboundChannels, (channels) -> channels.size() == 1).get(0);
	}

	long streamBytes() {
		return usedBytes("streamContext", "budget");
	}

	long handshakeBufferBytes() {
		return usedBytes("tls", "handshakeBudget");
	}

	long unsentPacketBytes() {
		return usedBytes("packetOutput", "sendBudget");
	}

	int handshakePermits() {
		return onLoop(() -> (int) field("tls", "inboundLimiter", "usedPermits")
				+ (int) field("tls", "outboundLimiter", "usedPermits"));
	}

	int streamPermits() {
		return onLoop(() -> (int) field("streams", "limits", "total"));
	}

	int sizeOf(String... collection) {
		return onLoop(() -> ((Collection<?>) field(collection)).size());
	}

	/** Returns the capacity of the buffer in one of Netty's decoders. */
	static int bufferBytes(ChannelHandler decoder) {
		ByteBuf buffer = FieldSupport.EXTRACTION.fieldValue("cumulation", ByteBuf.class, decoder);
		return (buffer != null) ? buffer.capacity() : 0;
	}

	/** Runs a timer in a field now. Must be called on the loop. */
	static void fireTimer(Object owner, String field) {
		TimerQueue.Timer timer = (TimerQueue.Timer) PrivateFields.get(owner, field);
		Runnable task = (Runnable) PrivateFields.get(timer, "task");
		timer.cancel();
		task.run();
	}

	void awaitEverythingReturned() {
		eventually(() -> {
			assertThat(streamBytes()).as("bytes of streams").isZero();
			assertThat(usedBytes("streams", "linkBudget")).as("bytes of links").isZero();
			assertThat(streamPermits()).as("streams").isZero();
			assertThat(onLoop(() -> field("streams", "persistentLimits", "total"))).as("connections").isEqualTo(0);
			assertThat(handshakeBufferBytes()).as("buffers of handshakes").isZero();
			assertThat(handshakePermits()).as("permits of handshakes").isZero();
			assertThat(sizeOf("tls", "inboundLimiter", "waiting")).as("waiting handshakes").isZero();
		});
	}

	<T> T onLoop(Supplier<T> task) {
		return result(CompletableFuture.supplyAsync(task, this.transport.runtime()::execute), "a task on the loop");
	}

	private long usedBytes(String... budget) {
		return this.options.inboundByteBudget() - onLoop(((ByteBudget) field(budget))::availableBytes);
	}

	private Object field(String... names) {
		return PrivateFields.get(this.transport, names);
	}

	@Override
	public void close() throws IOException {
		releaseTasks();
		resetConnections();
		result(this.transport.close().toCompletableFuture(), "the close");
	}

}
