package io.membership.benchmarks.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * The limit for a program on the JVM: UDP sockets of the JDK on one thread, without a
 * protocol. Each member sends a ping a second, answers pings, and sends a broadcast or a
 * leave to each other member. The members know each other from the start and detect no
 * failures, so only the figures of rest, broadcasts and leaves have a meaning.
 */
final class BareSockets implements Peer {

	private static final byte PING = 0;

	private static final byte ACK = 1;

	private static final byte BROADCAST = 2;

	private static final byte LEAVE = 3;

	/** About as much as a ping or an ack of memberlist has. */
	private static final byte[] FILLER = new byte[46];

	private final int size;

	private final List<Member> members = new CopyOnWriteArrayList<>();

	private final Selector selector;

	private final ByteBuffer received = ByteBuffer.allocateDirect(1400);

	private final LongAdder packets = new LongAdder();

	private final LongAdder bytes = new LongAdder();

	BareSockets(ClusterOptions options) {
		this.size = options.n;
		try {
			this.selector = Selector.open();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		Thread loop = new Thread(this::run, "bare-sockets");
		loop.setDaemon(true);
		loop.start();
	}

	@Override
	public String name() {
		return "bare-sockets";
	}

	@Override
	public BenchmarkMember member(Reports cluster, int index) {
		try {
			return new Member(cluster, index);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public Traffic traffic() {
		return new Traffic(this.packets.sum(), this.bytes.sum(), 0, 0);
	}

	@Override
	public void close() {
		try {
			this.selector.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Lets the members take turns, as their timers would. */
	private void run() {
		long pause = TimeUnit.SECONDS.toNanos(1) / this.size;
		long due = System.nanoTime();
		try {
			for (int turn = 0;; turn++) {
				due += pause;
				for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
					this.selector.select((key) -> ((Member) key.attachment()).receive(),
							1 + TimeUnit.NANOSECONDS.toMillis(left));
				}
				if (this.members.size() == this.size) {
					this.members.get(turn % this.size)
						.send(PING, FILLER, this.members.get((turn + 1) % this.size).address);
				}
			}
		}
		catch (IOException | ClosedSelectorException ex) {
			Recorder.note("bare sockets end: " + ex);
		}
	}

	private final class Member extends BenchmarkMember {

		private final DatagramChannel socket = DatagramChannel.open();

		private final SocketAddress address;

		private Member(Reports cluster, int index) throws IOException {
			super(cluster, index, Integer.toString(index));
			this.socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).configureBlocking(false);
			this.address = this.socket.getLocalAddress();
		}

		@Override
		protected void start() throws IOException {
			this.socket.register(BareSockets.this.selector, SelectionKey.OP_READ, this);
			BareSockets.this.selector.wakeup();
			BareSockets.this.members.add(this);
			for (int known = 0; known < BareSockets.this.size; known++) {
				joined();
			}
		}

		@Override
		protected String address() {
			return this.address.toString();
		}

		@Override
		protected CompletableFuture<?> join(String seed) {
			return CompletableFuture.completedFuture(true);
		}

		@Override
		protected CompletableFuture<?> leave() {
			sendToAll(LEAVE, name().getBytes(StandardCharsets.US_ASCII));
			return CompletableFuture.completedFuture(true);
		}

		@Override
		protected void shutdown() {
			try {
				this.socket.close();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		@Override
		protected void broadcast(long id, byte[] message) {
			sendToAll(BROADCAST, message);
		}

		private void sendToAll(byte type, byte[] content) {
			for (Member other : BareSockets.this.members) {
				if (other != this) {
					send(type, content, other.address);
				}
			}
		}

		private void send(byte type, byte[] content, SocketAddress to) {
			try {
				BareSockets.this.bytes
					.add(this.socket.send(ByteBuffer.allocate(1 + content.length).put(type).put(content).flip(), to));
				BareSockets.this.packets.increment();
			}
			catch (IOException ex) {
				// this member has stopped
			}
		}

		private void receive() {
			ByteBuffer packet = BareSockets.this.received.clear();
			try {
				SocketAddress from = this.socket.receive(packet);
				if (from != null) {
					byte type = packet.flip().get();
					byte[] content = new byte[packet.remaining()];
					packet.get(content);
					handle(type, content, from);
				}
			}
			catch (IOException ex) {
				// this member has stopped
			}
		}

		private void handle(byte type, byte[] content, SocketAddress from) {
			switch (type) {
				case PING -> send(ACK, FILLER, from);
				case BROADCAST -> arrived(content);
				case LEAVE -> gone(new String(content, StandardCharsets.US_ASCII));
				default -> {
					// an ack needs no answer
				}
			}
		}

	}

}
