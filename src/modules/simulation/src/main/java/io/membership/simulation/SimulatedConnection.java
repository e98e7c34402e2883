package io.membership.simulation;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.membership.internal.runtime.stream.Connection;
import io.membership.internal.runtime.stream.Permit;
import org.jspecify.annotations.Nullable;

/**
 * One end of a TCP connection, as its kernel and its process see it. Segments can
 * overtake each other on the wire, so the receiving end puts them back in order.
 */
final class SimulatedConnection implements Connection {

	private static final int SEND_BUFFER_BYTES = 4 * 1024 * 1024;

	private static final long HANDSHAKE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

	/** The segments that have arrived ahead of an earlier one, by sequence number. */
	private final Map<Long, Runnable> earlySegments = new HashMap<>();

	private final SimulatedTransport transport;

	private final SimulatedStream stream;

	private final boolean client;

	private @Nullable SimulatedConnection peer;

	private @Nullable Listener listener;

	private @Nullable Permit permit;

	private long nextSent;

	private long nextReceived;

	private long bytesInFlight;

	private boolean established;

	private boolean outputEnded;

	private boolean resetOnClose;

	private boolean resetOnCrash;

	private boolean closed;

	SimulatedConnection(SimulatedTransport transport, SimulatedStream stream, boolean client) {
		this.transport = transport;
		this.stream = stream;
		this.client = client;
		this.established = client;
		// The kernel resets a connection whose input has not been read.
		this.resetOnCrash = !client;
	}

	void connect() {
		this.transport.onConnectionOpened(this);
		if (this.stream.conditionsToServer().unreachable()) {
			this.transport.node()
				.execute(() -> fail(new NoRouteToHostException("no route to " + this.stream.serverAddress)));
		}
		else {
			this.stream.sendSyn(() -> !this.closed, this::tryAnswerSyn);
		}
	}

	/** The SYN arrives at the server's host. Returns whether there is any answer. */
	private boolean tryAnswerSyn() {
		Network network = this.stream.simulation.network();
		InetSocketAddress to = this.stream.serverAddress;
		SimulatedTransport server = this.stream.simulation.transportAt(to);
		if (network.middleboxes().rejects(this.transport.boundAddress(), to)
				|| (server == null && network.refusesWhenUnbound(to))) {
			this.stream.sendSegment(false, () -> fail(new ConnectException("connection refused by " + to)));
			return true;
		}
		if (server == null || !server.tryQueueConnection()) {
			return false;
		}
		SimulatedConnection accepted = new SimulatedConnection(server, this.stream, false);
		accepted.peer = this;
		this.stream.server = server;
		this.stream.timeline.schedule(this.stream.timeline.timeAfter(HANDSHAKE_TIMEOUT_NANOS), Timeline.INBOUND_PHASE,
				accepted::onHandshakeTimeout);
		this.stream.sendSegment(false, () -> onSynAck(accepted));
		return true;
	}

	private void onSynAck(SimulatedConnection server) {
		this.peer = server;
		if (this.closed) {
			shutdownOutput();
		}
		else {
			this.stream.sendSegment(true, server::tryEstablish);
			notifyListener(TraceHash.NO_BYTES, Listener::onConnected);
		}
	}

	/** Frees the slot in the accept queue if the handshake is incomplete. */
	private void onHandshakeTimeout() {
		if (!this.established) {
			this.established = true;
			this.closed = true;
			this.transport.removeQueuedConnection();
		}
	}

	/**
	 * A segment after the SYN arrives. If the server's process is gone, its host replies
	 * with a reset, unless the host is silent.
	 * @return whether the process is still there to receive the segment
	 */
	private boolean tryEstablish() {
		if (this.transport.node().isDead()) {
			if (!this.client && this.stream.simulation.network().refusesWhenUnbound(this.stream.serverAddress)) {
				this.stream.sendSegment(false, peer()::onReset);
			}
			return false;
		}
		if (!this.established) {
			this.established = true;
			this.transport.onConnectionOpened(this);
			this.transport.node().dispatchEvent(new StreamEvent(TraceHash.NO_BYTES, this::accept));
		}
		return true;
	}

	private void accept() {
		this.transport.removeQueuedConnection();
		this.permit = this.transport.streams().tryAdmit(this.stream.clientAddress);
		if (this.permit == null) {
			close();
		}
		else {
			this.transport.streams().accept(this, this.stream.clientAddress, this.permit);
		}
	}

	@Override
	public void setListener(Listener listener) {
		this.listener = listener;
	}

	/** The kernel takes all bytes at once, and sends them even if this end is closed. */
	@Override
	public void write(byte[] bytes, Runnable written) {
		this.transport.node().traffic.recordFrameSent(bytes.length);
		this.bytesInFlight += bytes.length;
		List<byte[]> chunks = this.stream.splitAtRandom(bytes);
		for (int index = 0; index < chunks.size(); index++) {
			sendChunk(chunks.get(index), index == chunks.size() - 1, bytes.length);
		}
		this.transport.node().execute(() -> {
			if (!this.closed) {
				written.run();
			}
		});
	}

	/** As in TCP, a chunk does not wait for the previous one to arrive. */
	private void sendChunk(byte[] chunk, boolean last, int totalBytes) {
		long sequence = this.nextSent++;
		this.stream.sendSegment(this.client, () -> {
			peer().onSegment(sequence, chunk, (reader) -> {
				if (last) {
					peer().transport.node().traffic.recordFrameReceived(totalBytes);
				}
				if (chunk.length > 0) {
					reader.onData(ByteBuffer.wrap(chunk));
				}
			});
			boolean wasWritable = isWritable();
			this.bytesInFlight -= chunk.length;
			if (!wasWritable && isWritable()) {
				notifyListener(TraceHash.NO_BYTES, Listener::onWritable);
			}
		});
	}

	private void onSegment(long sequence, byte[] data, Consumer<Listener> event) {
		if (tryEstablish()) {
			this.earlySegments.put(sequence, () -> notifyListener(data, event));
			while (this.earlySegments.containsKey(this.nextReceived)) {
				Objects.requireNonNull(this.earlySegments.remove(this.nextReceived++)).run();
			}
		}
	}

	@Override
	public void flush() {
	}

	@Override
	public boolean isWritable() {
		return this.bytesInFlight < SEND_BUFFER_BYTES;
	}

	@Override
	public void shutdownOutput() {
		if (this.peer != null && !this.outputEnded) {
			this.outputEnded = true;
			long sequence = this.nextSent++;
			this.stream.sendSegment(this.client,
					() -> peer().onSegment(sequence, TraceHash.NO_BYTES, Listener::onEndOfInput));
		}
	}

	@Override
	public void setResetOnExit(boolean reset) {
		this.resetOnClose = reset;
		this.resetOnCrash = reset;
	}

	@Override
	public void close() {
		end(false);
	}

	@Override
	public void reset() {
		end(true);
	}

	void onTransportClosed() {
		end(this.resetOnClose);
	}

	void onProcessCrash() {
		end(this.resetOnCrash && !this.outputEnded);
	}

	private void end(boolean reset) {
		if (this.closed) {
			return;
		}
		this.closed = true;
		this.listener = null;
		this.transport.onConnectionClosed(this);
		if (this.permit != null) {
			this.permit.release();
		}
		if (reset && this.peer != null) {
			this.stream.sendSegment(this.client, this.peer::onReset);
		}
		else {
			shutdownOutput();
		}
	}

	/** A middlebox ends the connection. The server learns of it from the client. */
	void onTerminatedByMiddlebox(boolean reset) {
		SimulatedConnection end = this.client ? this : peer();
		if (reset) {
			end.onReset();
		}
		else {
			end.notifyListener(TraceHash.NO_BYTES, Listener::onEndOfInput);
		}
	}

	private void onReset() {
		InetSocketAddress other = this.client ? this.stream.serverAddress : this.stream.clientAddress;
		SocketException reset = new SocketException("connection reset by " + other);
		// As on real sockets, the cause is the error of the operating system.
		reset.initCause(new IOException("ECONNRESET"));
		fail(reset);
	}

	private void fail(IOException cause) {
		notifyListener(TraceHash.NO_BYTES, (current) -> current.onClosed(cause));
	}

	private void notifyListener(byte[] data, Consumer<Listener> event) {
		if (!this.closed) {
			this.transport.node().dispatchEvent(new StreamEvent(data, () -> {
				if (this.listener != null) {
					event.accept(this.listener);
				}
			}));
		}
	}

	private SimulatedConnection peer() {
		return Objects.requireNonNull(this.peer);
	}

}
