package io.membership.internal.wire;

import java.nio.charset.StandardCharsets;
import java.util.Set;

import io.membership.internal.runtime.DropReason;
import io.membership.internal.spi.WireException;
import io.membership.internal.spi.msgpack.MsgpackType;
import io.membership.internal.wire.PacketCodec.PacketSink;

/**
 * The decoding half of {@link PacketCodec}, with one method for each layer, from the
 * outside to the inside. Each method can only continue with a layer further inside.
 */
final class PacketDecoder {

	/**
	 * The reasons that advise an operator to change a setting. That advice would be wrong
	 * for the datagram of a port scanner, which also lacks our label and key.
	 */
	private static final Set<DropReason> MISCONFIGURATIONS = Set.of(WireDrop.LABEL_MISMATCH, WireDrop.NOT_ENCRYPTED,
			WireDrop.DECRYPTION_FAILED);

	/** The buffer for a message of more than a datagram's size is not reused. */
	private static final int MAX_RETAINED_BYTES = 64 * 1024;

	private final CodecSettings settings;

	private final Label label;

	private final AesGcm cipher;

	private final byte[][] associatedData;

	private final Compression compression;

	private final Checksum checksum = new Checksum();

	private byte[] plaintextBuffer = {};

	PacketDecoder(CodecSettings settings, Label label, AesGcm cipher, Compression compression) {
		this.settings = settings;
		this.label = label;
		this.cipher = cipher;
		this.compression = compression;
		this.associatedData = new byte[][] { label.bytes() };
	}

	void decode(byte[] packet, PacketSink sink) {
		try {
			int off = this.label.requireHeaderLength(packet, packet.length);
			if (off == packet.length) {
				throw new WireException(WireDrop.EMPTY, "empty packet");
			}
			decodeEncryptionLayer(packet, off, sink);
		}
		catch (WireException ex) {
			boolean foreign = MISCONFIGURATIONS.contains(ex.reason()) && !couldBeGossip(packet);
			sink.onDropped(foreign ? WireDrop.UNKNOWN_TYPE : ex.reason());
		}
	}

	/**
	 * Returns whether a member with another label or key could have sent a packet. It
	 * inspects only the outermost layer, so that an outsider causes little work.
	 */
	private boolean couldBeGossip(byte[] packet) {
		int off = ((packet[0] & 0xff) == MessageType.LABEL) ? Label.PREFIX_BYTES + (packet[1] & 0xff) : 0;
		int length = packet.length - off;
		MessageType type = (length > 1) ? MessageType.ofCode(packet[off] & 0xff) : null;
		return type != null && switch (type) {
			case USER, EXTENSION -> true;
			case HAS_CRC -> length > Checksum.HEADER_BYTES && this.checksum.matches(packet, off, packet.length);
			case COMPOUND -> Compound.split(packet, off, length, (partOff, partLen) -> {
			});
			default -> startsLikeCiphertext(packet, off) || MsgpackType.of(packet[off + 1]) == MsgpackType.MAP;
		};
	}

	private static boolean startsLikeCiphertext(byte[] packet, int off) {
		byte version = packet[off];
		return (version == 0 || version == 1) && packet.length - off >= AesGcm.overhead(version);
	}

	private void decodeEncryptionLayer(byte[] packet, int off, PacketSink sink) throws WireException {
		if (this.settings.keyring().isEmpty()) {
			if (looksEncrypted(packet, off)) {
				throw new WireException(WireDrop.UNEXPECTED_ENCRYPTION, "encrypted");
			}
			decodeChecksumLayer(packet, off, packet.length, sink);
			return;
		}
		int length = packet.length - off;
		byte[] plaintext = (length <= this.plaintextBuffer.length) ? this.plaintextBuffer
				: new byte[Math.max(length, 2048)];
		if (length <= MAX_RETAINED_BYTES) {
			this.plaintextBuffer = plaintext;
		}
		int plainLength;
		try {
			plainLength = this.cipher.decrypt(packet, off, length, this.associatedData, plaintext);
		}
		catch (WireException ex) {
			if (this.settings.verifyIncoming()) {
				throw looksLikePlaintext(packet, off) ? new WireException(WireDrop.NOT_ENCRYPTED, "not encrypted") : ex;
			}
			decodeChecksumLayer(packet, off, packet.length, sink);
			return;
		}
		decodeChecksumLayer(plaintext, 0, plainLength, sink);
	}

	/** Checks the CRC, which can only be directly inside the encryption. */
	private void decodeChecksumLayer(byte[] buf, int off, int end, PacketSink sink) throws WireException {
		if (end - off < Checksum.HEADER_BYTES || buf[off] != MessageType.HAS_CRC.code()) {
			decodeCompressionLayer(buf, off, end, sink);
			return;
		}
		if (!this.checksum.matches(buf, off, end)) {
			throw new WireException(WireDrop.CRC_MISMATCH, "CRC does not match");
		}
		decodeCompressionLayer(buf, off + Checksum.HEADER_BYTES, end, sink);
	}

	private void decodeCompressionLayer(byte[] buf, int off, int end, PacketSink sink) throws WireException {
		if (end > off && buf[off] == MessageType.COMPRESS.code()) {
			byte[] inner = this.compression.decompress(buf, off, end - off, this.settings.maxPacketDecompressedBytes());
			decodeCompoundLayer(inner, 0, inner.length, sink);
			return;
		}
		decodeCompoundLayer(buf, off, end, sink);
	}

	private void decodeCompoundLayer(byte[] buf, int off, int end, PacketSink sink) {
		if (end <= off || buf[off] != MessageType.COMPOUND.code()) {
			decodeMessage(buf, off, end - off, sink);
			return;
		}
		if (end - off >= 2 && buf[off + 1] == 0) {
			sink.onDropped(WireDrop.EMPTY);
			return;
		}
		if (!Compound.split(buf, off, end - off, (partOff, partLen) -> decodeMessage(buf, partOff, partLen, sink))) {
			sink.onDropped(WireDrop.COMPOUND_TRUNCATED);
		}
	}

	private void decodeMessage(byte[] buf, int off, int len, PacketSink sink) {
		Message message;
		try {
			if (len > 0 && isWrapperType(buf[off])) {
				throw illegalNesting();
			}
			message = MessageCodec.decode(buf, off, len);
		}
		catch (WireException ex) {
			sink.onDropped(ex.reason());
			return;
		}
		sink.onMessage(message);
	}

	private static boolean isWrapperType(byte type) {
		return type == MessageType.COMPOUND.code() || type == MessageType.COMPRESS.code()
				|| type == MessageType.HAS_CRC.code();
	}

	private static WireException illegalNesting() {
		return new WireException(WireDrop.NESTING, "layers are nested in a way that no sender produces");
	}

	/**
	 * Returns whether bytes that could not be decrypted are a plaintext message.
	 */
	private static boolean looksLikePlaintext(byte[] packet, int off) {
		if (packet[off] != MessageType.PING.code() && packet[off] != MessageType.INDIRECT_PING.code()) {
			return MessageType.ofCode(packet[off] & 0xff) != null;
		}
		// The version byte of an encrypted packet equals the type of a ping or indirect
		// ping, and its nonce may even decode as a ping without fields. Look for a field
		// name instead.
		return new String(packet, off, packet.length - off, StandardCharsets.ISO_8859_1).contains("SeqNo");
	}

	/**
	 * Returns whether a packet looks encrypted although this member has no key, to warn
	 * an operator who forgot to set it. An encrypted packet has no type byte, but a
	 * version byte that looks like the type of a ping, and then a nonce, which usually
	 * does not start like the body of a ping.
	 */
	private static boolean looksEncrypted(byte[] packet, int off) {
		return startsLikeCiphertext(packet, off) && switch (MsgpackType.of(packet[off + 1])) {
			case MAP, ARRAY, NIL -> false;
			default -> true;
		};
	}

}
