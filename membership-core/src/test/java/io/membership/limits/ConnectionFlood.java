package io.membership.limits;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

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
				// A reset discards what the sender's buffer still holds.
				this.sockets[i].setOption(StandardSocketOptions.SO_SNDBUF, 64 * 1024);
				this.unsent[i] = ByteBuffer.wrap(this.inputs.get(i % this.inputs.size()));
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
			int bytes = Math.min(input.remaining(), 128 * 1024);
			input.position(input.position() + socket.write(input.slice(input.position(), bytes)));
			return;
		}
		switch (this.ending) {
			case CLOSE -> socket.close();
			case RESET -> socket.setOption(StandardSocketOptions.SO_LINGER, 0).close();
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

		RESET(4), ENDLESS_DATA(200), SILENCE(400), CLOSE(20);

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
				case UDP_WITH_KEY -> List.of(stream());
				case TCP_WITH_KEY -> List.of(packets(), HostileInput.concat(HostileInput.streamHeader(), stream()));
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

		private byte[] packets() {
			byte[] large = HostileInput.packetFrame(new byte[60_000]);
			return switch (this) {
				case GARBAGE -> HostileInput.repeat(large, 50);
				case RECORDING -> HostileInput.repeat(HostileInput.packetFrame(new PacketCodec(codecSettings())
					.encode(List.of(MessageCodec.encode(new Message.Ack(1, new byte[1000]))), false)
					.get(0)), 100);
				case START_OF_AN_EXCHANGE -> Arrays.copyOf(large, large.length - 1);
			};
		}

		private List<byte[]> handshakes() throws IOException {
			return switch (this) {
				case GARBAGE -> List.of(new byte[100_000], HostileInput.helloWithEmptyMessages(), HostileInput
					.concat(HostileInput.clientHello("TLSv1.2", 0), HostileInput.warningAlerts(2_000_000)));
				case RECORDING ->
					List.of(HostileInput.recordedTlsClient("TLSv1.2"), HostileInput.recordedTlsClient("TLSv1.3"));
				case START_OF_AN_EXCHANGE ->
					List.of(HostileInput.clientHello("TLSv1.3", 0), HostileInput.clientHello("TLSv1.3", 15_000));
			};
		}

		/** Returns what a member with the key has sent. */
		private static byte[] pushPull(int bytes) {
			byte[] state = new byte[bytes];
			new Random(1).nextBytes(state);
			return new StreamCodec(codecSettings()).encodeRequest(new Message.PushPull(true, List.of(), state));
		}

		private static CodecSettings codecSettings() {
			return new CodecSettings("", false, ProtectedSetup.KEYRING, true, true, true, 2, 1 << 20, 1 << 20);
		}

	}

}
