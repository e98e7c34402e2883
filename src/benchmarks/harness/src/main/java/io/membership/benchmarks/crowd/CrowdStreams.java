package io.membership.benchmarks.crowd;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

import io.membership.gossip.Memberlist;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.StreamCodec;

/** The TCP side of the played members: push/pulls, fallback pings and exit watches. */
public final class CrowdStreams implements AutoCloseable {

	/** Any larger request is a push/pull, which is not worth the CPU time to decode. */
	private static final int MAX_DECODED_BYTES = 2048;

	private static final int WATCHERS = 5;

	private static final int TIMEOUT_MILLIS = 60_000;

	private final StreamCodec codec = new StreamCodec(Wire.SETTINGS);

	private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

	private final AtomicLong pushPulls = new AtomicLong();

	private final AtomicLong watches = new AtomicLong();

	private final Roster roster;

	private final ServerSocket server;

	/** Encoded in advance, so that a join does not wait for this process. */
	private final byte[] initialState;

	private volatile List<Message.NodeState> realMembers = List.of();

	CrowdStreams(Roster roster, ServerSocket server) {
		this.roster = roster;
		this.server = server;
		this.initialState = this.codec.encodeReply(roster.state(List.of()));
		new Thread(this::accept, "crowd-acceptor").start();
	}

	/**
	 * Lets a member of this process join played members, which then disappear.
	 * @param member the member
	 * @param factory creates the played member with an index
	 * @param count the number of played members
	 * @throws Exception if the join fails
	 */
	public static void introduce(Memberlist member, IntFunction<Message.NodeState> factory, int count)
			throws Exception {
		try (CrowdStreams seed = new CrowdStreams(new Roster(factory, count),
				new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))) {
			member.join(List.of("127.0.0.1:" + seed.server.getLocalPort())).get();
		}
	}

	private void accept() {
		try {
			while (true) {
				Socket socket = this.server.accept();
				this.connections.add(socket);
				new Thread(() -> serve(socket), "crowd-stream").start();
			}
		}
		catch (IOException ex) {
			if (!this.server.isClosed()) {
				throw new UncheckedIOException(ex);
			}
		}
	}

	private void serve(Socket socket) {
		try (socket) {
			Message.NodeState member = this.roster.runningAt(socket.getLocalAddress());
			if (member != null) {
				socket.getOutputStream().write(reply(member, readFrame(socket, this.codec.requestScanner())));
				// the real member ends the connection, which keeps an exit watch open
				socket.getInputStream().transferTo(OutputStream.nullOutputStream());
			}
		}
		catch (FrameRefusedException ex) {
			System.err.println("Could not decode a request: " + ex);
		}
		catch (IOException ignored) {
			// the real member has given up, or has exited
		}
		finally {
			this.connections.remove(socket);
		}
	}

	private byte[] reply(Message.NodeState member, byte[] frame) throws IOException {
		Message request = (frame.length <= MAX_DECODED_BYTES) ? this.codec.decodeRequest(frame) : null;
		if (request instanceof Message.Ping ping) {
			return this.codec.encodeReply(new Message.Ack(ping.seqNo(), null));
		}
		if (request instanceof ExtensionMessage extension && extension.kind() == ExtensionMessage.Kind.WATCH) {
			this.watches.incrementAndGet();
			return this.codec.encodeReply(watch(ByteBuffer.allocate(Long.BYTES).putLong(member.run()).array()));
		}
		if (request != null && !(request instanceof Message.PushPull)) {
			return new byte[0];
		}
		if (this.pushPulls.getAndIncrement() == 0 && request instanceof Message.PushPull join) {
			this.realMembers = join.nodes();
			return this.initialState;
		}
		return this.codec.encodeReply(this.roster.state(this.realMembers));
	}

	/** Opens the exit watches that the real member's neighbors hold on it. */
	void watchSubject() throws IOException {
		byte[] name = Subject.NAME.getBytes(StandardCharsets.UTF_8);
		for (int i = 0; i < 2 * WATCHERS; i++) {
			Socket socket = new Socket();
			this.connections.add(socket);
			request(socket, watch(ByteBuffer.allocate(1 + name.length).put((byte) (i % 2)).put(name).array()));
		}
	}

	/** Starts a push/pull, and returns the bytes of the real member's state. */
	int exchange() throws IOException {
		try (Socket socket = new Socket()) {
			return request(socket, this.roster.state(this.realMembers)).length;
		}
	}

	private byte[] request(Socket socket, Message message) throws IOException {
		byte[] frame = this.codec.encodeRequest(message);
		socket.connect(Subject.ADDRESS);
		socket.setSoTimeout(TIMEOUT_MILLIS);
		socket.getOutputStream().write(frame);
		return readFrame(socket, this.codec.replyScanner());
	}

	private static Message watch(byte[] body) {
		return new ExtensionMessage(ExtensionMessage.Kind.WATCH, body);
	}

	private static byte[] readFrame(Socket socket, FrameScanner scanner) throws IOException {
		byte[] buffer = new byte[MAX_DECODED_BYTES];
		int length = 0;
		do {
			if (length == buffer.length) {
				buffer = Arrays.copyOf(buffer, 2 * length);
			}
			int read = socket.getInputStream().read(buffer, length, buffer.length - length);
			if (read < 0) {
				throw new EOFException("The member closed a connection after " + length + " bytes");
			}
			length += read;
		}
		while (scanner.scan(buffer, length) == FrameScanner.NEED_MORE);
		return Arrays.copyOf(buffer, length);
	}

	long requestedPushPulls() {
		return this.pushPulls.get();
	}

	long watchConnections() {
		return this.watches.get();
	}

	@Override
	public void close() throws IOException {
		this.server.close();
		for (Socket socket : this.connections) {
			socket.close();
		}
	}

}
