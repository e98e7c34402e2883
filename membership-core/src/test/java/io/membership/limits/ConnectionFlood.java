package io.membership.limits;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.membership.gossip.internal.send.Recipient;
import io.membership.internal.netty.HostileInput;
import io.membership.internal.wire.CodecSettings;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.PacketCodec;
import io.membership.internal.wire.StreamCodec;

/** Many connections of a peer that has neither the key nor a certificate. */
final class ConnectionFlood implements AutoCloseable {

	private final InetSocketAddress target;

	private final List<byte[]> inputs;

	private final Ending ending;

	private final SocketChannel[] sockets;

	private final ByteBuffer[] unsent;

	private int connections;

	ConnectionFlood(InetSocketAddress target, List<byte[]> inputs, Ending ending) {
		this.target = target;
		this.inputs = inputs;
		this.ending = ending;
		this.sockets = new SocketChannel[ending.connections];
		this.unsent = new ByteBuffer[ending.connections];
	}

	/** Sends for a while, and replaces each connection that ends. */
	void run(Duration duration) throws IOException {
		long end = System.nanoTime() + duration.toNanos();
		for (int i = 0; System.nanoTime() - end < 0; i = (i + 1) % this.sockets.length) {
			if (this.sockets[i] == null || !this.sockets[i].isOpen()) {
				this.sockets[i] = SocketChannel.open();
				this.sockets[i].configureBlocking(false);
				if (this.ending == Ending.RESET) {
					this.sockets[i].setOption(StandardSocketOptions.SO_SNDBUF, 64 * 1024);
				}
				this.unsent[i] = ByteBuffer.wrap(this.inputs.get(this.connections++ % this.inputs.size()));
			}
			try {
				advance(this.sockets[i], this.unsent[i]);
			}
			catch (IOException ex) {
				// The member has refused it.
				this.sockets[i].close();
			}
		}
	}

	private void advance(SocketChannel socket, ByteBuffer input) throws IOException {
		boolean started = socket.isConnected() || socket.isConnectionPending();
		if (!(started ? socket.finishConnect() : socket.connect(this.target))) {
			return;
		}
		if (input.hasRemaining()) {
			int bytes = Math.min(input.remaining(), 1024 * 1024);
			input.position(input.position() + socket.write(input.slice(input.position(), bytes)));
			return;
		}
		switch (this.ending) {
			case CLOSE -> socket.close();
			case RESET -> {
				// Let the last bytes leave, because a reset discards them.
				LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
				socket.setOption(StandardSocketOptions.SO_LINGER, 0).close();
			}
			case SILENCE -> Thread.yield();
			case ENDLESS_DATA -> input.rewind();
		}
	}

	@Override
	public void close() throws IOException {
		for (SocketChannel socket : this.sockets) {
			if (socket != null) {
				socket.close();
			}
		}
	}

	/** What a connection does after its input. */
	enum Ending {

		RESET(2), ENDLESS_DATA(200), SILENCE(400), CLOSE(20);

		private final int connections;

		Ending(int connections) {
			this.connections = connections;
		}

	}

	/** What the connections send. */
	enum Content {

		GARBAGE, RECORDING, START_OF_AN_EXCHANGE;

		List<byte[]> inputs(ProtectedSetup setup) throws IOException {
			return switch (setup) {
				case UDP_WITH_KEY -> List.of(stream(), link());
				case TCP_WITH_KEY -> List.of(packets(), HostileInput.concat(HostileInput.streamHeader(), stream()),
						HostileInput.concat(HostileInput.streamHeader(), link()));
				case TLS -> handshakes();
			};
		}

		private byte[] stream() {
			return switch (this) {
				case GARBAGE -> HostileInput.undecryptableFrame(2_000_000);
				case RECORDING -> pushPull(100_000);
				case START_OF_AN_EXCHANGE -> Arrays.copyOf(pushPull(1_000_000), 900_000);
			};
		}

		private byte[] link() {
			byte[] message = encrypted(new Message.User(new byte[60_000]));
			return switch (this) {
				case GARBAGE -> HostileInput.link(new byte[100], new byte[2_000_000]);
				case RECORDING -> HostileInput.link(greeting(), message, message, message);
				case START_OF_AN_EXCHANGE -> Arrays.copyOf(HostileInput.link(greeting(), new byte[1_000_000]), 900_000);
			};
		}

		/** Returns a recorded packet that has opened a link. */
		static byte[] greeting() {
			return greeting(new byte[16]);
		}

		/** Returns what a member with the key answers to a challenge. */
		static byte[] greeting(byte[] challenge) {
			return encrypted(Recipient.greeting("poor", challenge));
		}

		private static byte[] encrypted(Message message) {
			return new PacketCodec(codecSettings()).encodeForLink(MessageCodec.encode(message));
		}

		private byte[] packets() {
			// An unknown encryption version is rejected quickly, so more of these get in.
			byte[] large = HostileInput.packetFrame(HostileInput.repeat(new byte[] { 2 }, 60_000));
			return switch (this) {
				case GARBAGE -> Arrays.copyOf(HostileInput.repeat(large, 51), 50 * large.length + 10);
				case RECORDING -> HostileInput.repeat(HostileInput.packetFrame(indirectPing()), 2000);
				case START_OF_AN_EXCHANGE -> Arrays.copyOf(large, large.length - 1);
			};
		}

		private List<byte[]> handshakes() throws IOException {
			return switch (this) {
				case GARBAGE -> List.of(new byte[100_000], HostileInput.helloWithEmptyMessages(), HostileInput
					.concat(HostileInput.clientHello("TLSv1.2"), HostileInput.warningAlerts(2_000_000)));
				case RECORDING ->
					List.of(HostileInput.recordedTlsClient("TLSv1.2"), HostileInput.recordedTlsClient("TLSv1.3"));
				case START_OF_AN_EXCHANGE -> List.of(HostileInput.helloWithManyAuthorities());
			};
		}

		private static byte[] indirectPing() {
			byte[] loopback = { 127, 0, 0, 1 };
			Message ping = new Message.IndirectPing(1, loopback, 1, "gone", true, loopback, 1, "prober");
			return new PacketCodec(codecSettings()).encode(List.of(MessageCodec.encode(ping)), false).get(0);
		}

		/** Returns what a member with the key has sent. */
		private static byte[] pushPull(int bytes) {
			Random random = new Random(1);
			List<Message.NodeState> departed = new ArrayList<>();
			for (int i = 0; i < bytes / 500; i++) {
				byte[] metadata = new byte[500];
				random.nextBytes(metadata);
				departed.add(new Message.NodeState("departed-" + i, new byte[] { 127, 0, 0, 1 }, 1, metadata, 1, 3,
						new byte[] { 1, 5, 2, 2, 5, 5 }));
			}
			return new StreamCodec(codecSettings()).encodeRequest(new Message.PushPull(true, departed, new byte[0]));
		}

		private static CodecSettings codecSettings() {
			return new CodecSettings("", false, ProtectedSetup.KEYRING, true, true, true, 2, 1 << 20, 1 << 20);
		}

	}

}
