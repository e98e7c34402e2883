package io.membership.internal.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.membership.internal.runtime.DropReason;

/**
 * Encodes and decodes the packets of one member: messages, and the layers around them.
 * From the outside to the inside the layers are label, encryption, CRC, compression and
 * compound; each is optional and occurs at most once. Confined to one thread, the event
 * loop, because it reuses its ciphers and buffers.
 * <p>
 * memberlist removes layers recursively and in any order, so that a single packet can
 * make it recurse thousands of times. No sender produces such packets; this codec drops
 * them as {@link WireDrop#NESTING}.
 */
public final class PacketCodec {

	private static final int NONCE_BATCH_SIZE = 64;

	private static final byte[] NO_HEADER = {};

	private final CodecSettings settings;

	private final Label label;

	private final AesGcm cipher;

	private final byte[][] associatedData;

	private final Compression compression = new Compression();

	private final Checksum checksum = new Checksum();

	private final PacketDecoder decoder;

	public PacketCodec(CodecSettings settings) {
		this(settings, Nonces.random(NONCE_BATCH_SIZE));
	}

	PacketCodec(CodecSettings settings, Nonces nonces) {
		this.settings = settings;
		this.label = new Label(settings);
		this.cipher = new AesGcm(settings.keyring(), nonces);
		this.associatedData = new byte[][] { this.label.bytes() };
		this.decoder = new PacketDecoder(settings, this.label, this.cipher, this.compression);
	}

	/**
	 * Returns the maximum overhead that label and encryption add to a packet, as
	 * memberlist counts them.
	 * @return the current number of bytes; changes when encryption is enabled
	 */
	public int overhead() {
		return this.label.header().length
				+ (this.settings.encryptsOutgoing() ? AesGcm.overhead(this.settings.encryptionVersion()) : 0);
	}

	/**
	 * Encodes messages into packets. One message is sent as it is, several as a compound,
	 * and those that do not fit into one compound in additional packets.
	 * @param parts encoded messages: type byte and body each
	 * @param crc whether to add a CRC; receivers before protocol 5 do not know it
	 * @return the packets; none if there are no parts
	 * @throws IllegalArgumentException if a message is too long for a compound
	 */
	public List<byte[]> encode(List<byte[]> parts, boolean crc) {
		if (parts.size() == 1) {
			return List.of(encodePacket(parts.get(0), crc));
		}
		List<byte[]> packets = new ArrayList<>();
		for (int from = 0; from < parts.size(); from += Compound.MAX_PARTS) {
			List<byte[]> some = parts.subList(from, Math.min(from + Compound.MAX_PARTS, parts.size()));
			packets.add(encodePacket((some.size() == 1) ? some.get(0) : Compound.join(some), crc));
		}
		return packets;
	}

	/**
	 * Encodes one message into a packet with a CRC, without compression.
	 * @param message the encoded message: type byte and body
	 */
	public byte[] encodeUncompressed(byte[] message) {
		return addOuterLayers(message, true);
	}

	/**
	 * Encodes one message into a packet for a link. TCP needs no CRC, and compression
	 * would cost more than it saves.
	 * @param message the encoded message: type byte and body
	 */
	public byte[] encodeForLink(byte[] message) {
		return addOuterLayers(message, false);
	}

	/**
	 * Decodes a packet. Never throws because of its content: reports unusable parts as
	 * dropped, and still delivers the messages around them.
	 * @param packet the whole datagram
	 * @param sink receives the messages in the order of the packet
	 */
	public void decode(byte[] packet, PacketSink sink) {
		this.decoder.decode(packet, sink);
	}

	/** Returns whether at least one message of a packet can be decoded. */
	public boolean containsMessage(byte[] packet) {
		List<Message> messages = new ArrayList<>();
		decode(packet, new PacketSink() {

			@Override
			public void onMessage(Message message) {
				messages.add(message);
			}

			@Override
			public void onDropped(DropReason reason) {
				// It is counted when the packet is handled.
			}

		});
		return !messages.isEmpty();
	}

	private byte[] encodePacket(byte[] message, boolean crc) {
		byte[] body = message;
		if (this.settings.compression()) {
			byte[] compressed = this.compression.compressIfShorter(message);
			body = (compressed != null) ? compressed : message;
		}
		return addOuterLayers(body, crc);
	}

	/** Adds the CRC, the encryption and the label. */
	private byte[] addOuterLayers(byte[] body, boolean crc) {
		byte[] header = this.label.header();
		if (!this.settings.encryptsOutgoing()) {
			return (crc || header.length != 0) ? prependHeaderAndChecksum(header, body, crc) : body;
		}
		byte[] inner = crc ? prependHeaderAndChecksum(NO_HEADER, body, true) : body;
		int version = this.settings.encryptionVersion();
		byte[] packet = Arrays.copyOf(header, header.length + AesGcm.recordLength(version, inner.length));
		this.cipher.encrypt(version, inner, 0, inner.length, this.associatedData, packet, header.length);
		return packet;
	}

	private byte[] prependHeaderAndChecksum(byte[] header, byte[] body, boolean crc) {
		int at = header.length + (crc ? Checksum.HEADER_BYTES : 0);
		byte[] packet = Arrays.copyOf(header, at + body.length);
		if (crc) {
			this.checksum.writeHeader(body, packet, header.length);
		}
		System.arraycopy(body, 0, packet, at, body.length);
		return packet;
	}

	/** Receives the contents of a packet. */
	public interface PacketSink {

		/**
		 * Called for each message of the packet.
		 * @param message the message; keeps none of the packet's bytes alive
		 */
		void onMessage(Message message);

		/**
		 * Called when something was dropped: the packet, a message in it, or the rest of
		 * a truncated compound.
		 */
		void onDropped(DropReason reason);

	}

}
