package io.membership.internal.netty;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import io.membership.Addresses;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportDrop;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

/**
 * Framing for packets over TCP, as Prometheus Alertmanager defines it in {@code
 * cluster/tls_connection.go}: a four-byte little-endian length followed by a Protocol
 * Buffers message. A frame carries one packet, or says that what follows on the
 * connection is an ordinary stream.
 */
final class PacketFrames {

	/** The largest frame: the largest packet and the fields around it. */
	static final int MAX_BYTES = PacketBufferAllocator.MAX_PACKET_BYTES + 512;

	static final int LENGTH_BYTES = 4;

	private static final byte[] VERSION = "v0.1.0".getBytes(StandardCharsets.US_ASCII);

	/** Numbers of the fields. */
	private static final int VERSION_FIELD = 1;

	private static final int KIND_FIELD = 2;

	private static final int FROM_FIELD = 3;

	private static final int PACKET_FIELD = 4;

	/** An extension that Alertmanager skips: asks the receiver to write one byte back. */
	private static final int ACK_FIELD = 15;

	/** The value of the field "kind"; a stream has none, because its value is zero. */
	private static final int PACKET_KIND = 1;

	/** Wire types of Protocol Buffers. */
	private static final int VARINT = 0;

	private static final int FIXED_64 = 1;

	private static final int LENGTH_DELIMITED = 2;

	private static final int FIXED_32 = 5;

	private PacketFrames() {
	}

	/**
	 * Returns the frame that begins a stream.
	 * @return a new buffer
	 */
	static ByteBuf encodeStreamHeader() {
		ByteBuf frame = Unpooled.buffer().writeIntLE(0);
		writeBytes(frame, VERSION_FIELD, VERSION);
		return fillInLength(frame);
	}

	/**
	 * Returns the frame of a packet.
	 * @param from the address that the sender is bound to
	 * @param packet the packet
	 * @param wantsAck whether to request an acknowledgment
	 * @return a new buffer
	 */
	static ByteBuf encodePacket(InetSocketAddress from, byte[] packet, boolean wantsAck) {
		ByteBuf frame = Unpooled.buffer(packet.length + 64).writeIntLE(0);
		writeBytes(frame, VERSION_FIELD, VERSION);
		frame.writeByte(KIND_FIELD << 3 | VARINT).writeByte(PACKET_KIND);
		writeBytes(frame, FROM_FIELD, Addresses.formatWithoutScope(from).getBytes(StandardCharsets.US_ASCII));
		writeBytes(frame, PACKET_FIELD, packet);
		if (wantsAck) {
			frame.writeByte(ACK_FIELD << 3 | VARINT).writeByte(1);
		}
		return fillInLength(frame);
	}

	private static ByteBuf fillInLength(ByteBuf frame) {
		return frame.setIntLE(0, frame.readableBytes() - LENGTH_BYTES);
	}

	private static void writeBytes(ByteBuf frame, int field, byte[] value) {
		frame.writeByte(field << 3 | LENGTH_DELIMITED);
		int length = value.length;
		while (length > 0x7f) {
			frame.writeByte(length & 0x7f | 0x80);
			length >>>= 7;
		}
		frame.writeByte(length).writeBytes(value);
	}

	/**
	 * Reads a frame.
	 * @param message the frame without its length; the caller releases it
	 * @return the content
	 * @throws FrameRefusedException if it is malformed or of another version
	 */
	static Frame read(ByteBuf message) throws FrameRefusedException {
		byte[] version = {};
		byte[] from = {};
		byte[] packet = {};
		long kind = 0;
		boolean wantsAck = false;
		try {
			while (message.isReadable()) {
				long tag = readVarint(message);
				int type = (int) (tag & 7);
				int field = (int) (tag >>> 3);
				switch (type) {
					case VARINT -> {
						long value = readVarint(message);
						kind = (field == KIND_FIELD) ? value : kind;
						wantsAck |= field == ACK_FIELD && value == 1;
					}
					case LENGTH_DELIMITED -> {
						ByteBuf value = message.readSlice(Math.toIntExact(readVarint(message)));
						switch (field) {
							case VERSION_FIELD -> version = ByteBufUtil.getBytes(value);
							case FROM_FIELD -> from = ByteBufUtil.getBytes(value);
							case PACKET_FIELD -> packet = ByteBufUtil.getBytes(value);
							default -> {
								// Skip unknown fields, which a later version may add.
							}
						}
					}
					case FIXED_64 -> message.skipBytes(Long.BYTES);
					case FIXED_32 -> message.skipBytes(Integer.BYTES);
					default -> throw malformed("unknown wire type " + type);
				}
			}
		}
		catch (IndexOutOfBoundsException | IllegalArgumentException | ArithmeticException ex) {
			throw malformed("it ends within a field");
		}
		if (!Arrays.equals(version, VERSION) || kind > PACKET_KIND) {
			throw malformed("unknown version or kind");
		}
		return new Frame(kind != PACKET_KIND, parsePort(from), packet, wantsAck);
	}

	private static long readVarint(ByteBuf message) throws FrameRefusedException {
		long value = 0;
		for (int shift = 0; shift < Long.SIZE; shift += 7) {
			byte next = message.readByte();
			value |= (long) (next & 0x7f) << shift;
			if (next >= 0) {
				return value;
			}
		}
		throw malformed("a number is too long");
	}

	/** Returns the port at the end of an address; 0 if there is none. */
	private static int parsePort(byte[] address) {
		int port = 0;
		int factor = 1;
		for (int i = address.length - 1; i >= 0 && address[i] >= '0' && address[i] <= '9' && factor <= 10_000; i--) {
			port += factor * (address[i] - '0');
			factor *= 10;
		}
		return (port <= 65535) ? port : 0;
	}

	private static FrameRefusedException malformed(String problem) {
		return new FrameRefusedException(TransportDrop.MALFORMED, "the frame of a packet is malformed: " + problem);
	}

	/**
	 * The content of a frame.
	 *
	 * @param isStream whether an ordinary stream follows on the connection
	 * @param port the port that the sender is bound to; 0 if it names none
	 * @param packet the packet; empty for a stream
	 * @param wantsAck whether the sender requests an acknowledgment
	 */
	record Frame(boolean isStream, int port, byte[] packet, boolean wantsAck) {
	}

}
