package io.membership.internal.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The encoding half of {@link PacketCodec}. */
final class PacketEncoder {

	private static final byte[] NO_HEADER = {};

	private final CodecSettings settings;

	private final Label label;

	private final AesGcm cipher;

	private final byte[][] associatedData;

	private final Compression compression;

	private final Checksum checksum = new Checksum();

	PacketEncoder(CodecSettings settings, Label label, AesGcm cipher, Compression compression) {
		this.settings = settings;
		this.label = label;
		this.cipher = cipher;
		this.compression = compression;
		this.associatedData = new byte[][] { label.bytes() };
	}

	List<byte[]> encode(List<byte[]> parts, boolean crc) {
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

	private byte[] encodePacket(byte[] message, boolean crc) {
		byte[] body = message;
		if (this.settings.compression()) {
			byte[] compressed = this.compression.compressIfShorter(message);
			body = (compressed != null) ? compressed : message;
		}
		return addOuterLayers(body, crc);
	}

	/** Adds the CRC, the encryption and the label. */
	byte[] addOuterLayers(byte[] body, boolean crc) {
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

}
