package io.membership.simulation;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.TransportOptions;
import io.membership.internal.runtime.stream.ByteBudget;
import io.membership.internal.runtime.stream.Connection;
import io.membership.internal.runtime.stream.StreamEngine;
import io.membership.internal.runtime.stream.StreamErrors;
import io.membership.internal.spi.NodeRuntime;
import org.jspecify.annotations.Nullable;

/** The sockets of one simulated node. */
final class SimulatedTransport implements Transport, StreamErrors {

	private static final int FIRST_EPHEMERAL_PORT = 32768;

	private final DefaultSimulation simulation;

	private final Timeline timeline;

	private final SimulatedNode node;

	private final StreamEngine streams;

	/** Keeps insertion order, so that they are closed in a reproducible order. */
	private final Set<SimulatedConnection> openConnections = new LinkedHashSet<>();

	private final CompletableFuture<Void> closeFuture = new CompletableFuture<>();

	private boolean hostVanished;

	private int streamsStarted;

	private boolean closing;

	private int waitingConnections;

	SimulatedTransport(DefaultSimulation simulation, SimulatedNode node, TransportOptions options) {
		this.simulation = simulation;
		this.timeline = simulation.timeline();
		this.node = node;
		node.failure().thenRun(this::close);
		this.streams = new StreamEngine(options, node, this, new ByteBudget(options.inboundByteBudget()), this::connect,
				() -> false);
	}

	@Override
	public NodeRuntime runtime() {
		return this.node;
	}

	@Override
	public InetSocketAddress boundAddress() {
		return this.node.address;
	}

	@Override
	public void start(TransportHandler handler) {
		this.streams.start(Objects.requireNonNull(handler, "handler"));
		this.node.startReadingSockets();
	}

	@Override
	public void sendPacket(InetSocketAddress to, byte[] packet, @Nullable FailureCallback onFailure) {
		requireEventLoop("sendPacket");
		if (!this.node.isDead()) {
			this.simulation.network().send(this.node, to, packet, onFailure);
		}
	}

	@Override
	public void sendFrame(InetSocketAddress to, byte[] frame, Duration timeout, ExchangeCallback callback) {
		requireEventLoop("sendFrame");
		this.streams.sendFrame(to, frame, timeout, callback);
	}

	@Override
	public void exchange(InetSocketAddress to, byte[] request, Duration timeout, ExchangeCallback callback) {
		requireEventLoop("exchange");
		this.streams.exchange(to, request, timeout, callback);
	}

	@Override
	public void sendOnLink(String member, InetSocketAddress to, LinkTransfer transfer) {
		requireEventLoop("sendOnLink");
		this.streams.sendOnLink(member, to, transfer);
	}

	private Connection connect(InetSocketAddress to, Connection.Listener listener) {
		InetSocketAddress local = new InetSocketAddress(
				this.simulation.network().middleboxes().translateSource(this.node.address).getAddress(),
				FIRST_EPHEMERAL_PORT + this.streamsStarted++ % (1 << 14));
		SimulatedConnection connection = new SimulatedConnection(this,
				new SimulatedStream(this.simulation, this, local, to), true);
		connection.setListener(listener);
		connection.connect();
		return connection;
	}

	private void requireEventLoop(String method) {
		if (!this.node.inEventLoop()) {
			throw new IllegalStateException(method + " of " + this.node + " is called off its event loop");
		}
	}

	void receivePacket(InetSocketAddress from, byte[] packet) {
		this.node.traffic.recordPacketReceived(packet.length);
		try {
			this.streams.handler().onPacket(from, packet);
		}
		catch (Throwable ex) {
			onDecodingException(ex);
		}
	}

	/** Drops the current input, as production does. Here it also fails the simulation. */
	@Override
	public void onDecodingException(Throwable thrown) {
		this.timeline.recordFailure(thrown);
		reportDrop(TransportDrop.INTERNAL_ERROR, null);
	}

	@Override
	public void runCatching(Runnable task) {
		try {
			task.run();
		}
		catch (Throwable ex) {
			this.node.fail(ex);
		}
	}

	@Override
	public void reportDrop(DropReason reason, @Nullable InetSocketAddress from) {
		try {
			this.streams.handler().onDropped(reason, from);
		}
		catch (Throwable ex) {
			this.timeline.recordFailure(ex);
		}
	}

	SimulatedNode node() {
		return this.node;
	}

	StreamEngine streams() {
		return this.streams;
	}

	/** Returns whether the host has crashed silently, and so does not retransmit. */
	boolean hasHostVanished() {
		return this.hostVanished;
	}

	/** Adds a connection to the accept queue, unless the queue is full. */
	boolean tryQueueConnection() {
		if (this.node.isBacklogged() && this.waitingConnections >= Backlog.MAX_PENDING_CONNECTIONS) {
			return false;
		}
		this.waitingConnections++;
		return true;
	}

	/** Removes a connection from the accept queue. */
	void removeQueuedConnection() {
		this.waitingConnections--;
	}

	void onConnectionOpened(SimulatedConnection end) {
		this.openConnections.add(end);
	}

	void onConnectionClosed(SimulatedConnection end) {
		this.openConnections.remove(end);
	}

	void terminateStreams(boolean reset) {
		List.copyOf(this.openConnections).forEach((end) -> end.onTerminatedByMiddlebox(reset));
	}

	/** Returns whether all streams have ended and released their slots and memory. */
	boolean hasNoStreams() {
		return this.openConnections.isEmpty() && this.waitingConnections == 0 && this.streams.isIdle();
	}

	@Override
	public CompletionStage<Void> close() {
		if (!this.closing) {
			this.closing = true;
			this.node.execute(this::closeNow);
		}
		return this.closeFuture.minimalCompletionStage();
	}

	private void closeNow() {
		this.streams.close();
		List.copyOf(this.openConnections).forEach(SimulatedConnection::onTransportClosed);
		terminateAndUnbind(false);
	}

	/** Kills the process: no callback runs, and none of its code runs again. */
	void crash() {
		this.closing = true;
		List<SimulatedConnection> ends = List.copyOf(this.openConnections);
		this.hostVanished = !this.simulation.network().refusesWhenUnbound(boundAddress());
		terminateAndUnbind(true);
		ends.forEach(SimulatedConnection::onProcessCrash);
	}

	private void terminateAndUnbind(boolean crash) {
		this.node.terminate(crash);
		this.simulation.unbind(this);
		this.timeline.schedule(this.timeline.now(), Timeline.TASK_PHASE, () -> this.closeFuture.complete(null));
	}

	@Override
	public String toString() {
		return "transport of " + this.node;
	}

}
