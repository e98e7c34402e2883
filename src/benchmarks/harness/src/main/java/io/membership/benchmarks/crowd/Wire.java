package io.membership.benchmarks.crowd;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.membership.Keyring;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.wire.CodecSettings;
import io.membership.internal.wire.Message;
import io.membership.internal.wire.MessageCodec;
import io.membership.internal.wire.PacketCodec;
import io.membership.internal.wire.SerfCodec;
import io.membership.internal.wire.SerfMessage;

/** A UDP socket that exchanges messages with the real member. Thread-safe. */
final class Wire implements AutoCloseable {

	/** The defaults of a member: compression, but no encryption. */
	static final CodecSettings SETTINGS = new CodecSettings("", false, Keyring.empty(), true, true, true, 2,
			CodecSettings.DEFAULT_MAX_PACKET_DECOMPRESSED_BYTES, CodecSettings.DEFAULT_MAX_STREAM_DECOMPRESSED_BYTES);

	private static final int MAX_PACKET_BYTES = 1200;

	private final PacketCodec encoder = new PacketCodec(SETTINGS);

	private final AtomicLong packets = new AtomicLong();

	private final AtomicLong bytes = new AtomicLong();

	private final DatagramSocket socket;

	Wire(int port) throws IOException {
		this.socket = new DatagramSocket(port);
		this.socket.setReceiveBufferSize(4 << 20);
	}

	static Message wrap(SerfMessage message) {
		return new Message.User(SerfCodec.encode(message));
	}

	/** Passes all messages that arrive to a handler, on a new thread. */
	void listen(Consumer<Message> handler) {
		PacketCodec.PacketSink sink = new PacketCodec.PacketSink() {

			@Override
			public void onMessage(Message message) {
				handler.accept(message);
			}

			@Override
			public void onDropped(DropReason reason) {
				System.err.println("Could not decode a packet: " + reason);
			}

		};
		new Thread(() -> receive(sink), "crowd-packets").start();
	}

	private void receive(PacketCodec.PacketSink sink) {
		PacketCodec decoder = new PacketCodec(SETTINGS);
		byte[] buffer = new byte[65_536];
		try {
			while (true) {
				DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
				this.socket.receive(packet);
				this.packets.incrementAndGet();
				this.bytes.addAndGet(packet.getLength());
				decoder.decode(Arrays.copyOf(buffer, packet.getLength()), sink);
			}
		}
		catch (IOException ex) {
			throwUnlessClosed(ex);
		}
	}

	/**
	 * Sends messages in as few packets as possible, each of which starts with a header.
	 */
	synchronized void send(List<Message> header, List<Message> messages) {
		List<byte[]> parts = new ArrayList<>();
		int size = 0;
		for (Message message : messages) {
			byte[] part = MessageCodec.encode(message);
			if (size + part.length > MAX_PACKET_BYTES) {
				flush(parts);
				size = 0;
			}
			if (parts.isEmpty()) {
				header.forEach((first) -> parts.add(MessageCodec.encode(first)));
			}
			parts.add(part);
			size += part.length + Short.BYTES;
		}
		flush(parts);
	}

	/** Sends a message that is too short to compress. */
	synchronized void send(Message message) {
		transmit(this.encoder.encodeUncompressed(MessageCodec.encode(message)));
	}

	private void flush(List<byte[]> parts) {
		this.encoder.encode(parts, true).forEach(this::transmit);
		parts.clear();
	}

	private void transmit(byte[] packet) {
		try {
			this.socket.send(new DatagramPacket(packet, packet.length, Subject.ADDRESS));
		}
		catch (IOException ex) {
			throwUnlessClosed(ex);
		}
	}

	private void throwUnlessClosed(IOException ex) {
		if (!this.socket.isClosed()) {
			throw new UncheckedIOException(ex);
		}
	}

	long receivedPackets() {
		return this.packets.get();
	}

	long receivedBytes() {
		return this.bytes.get();
	}

	@Override
	public void close() {
		this.socket.close();
	}

}
