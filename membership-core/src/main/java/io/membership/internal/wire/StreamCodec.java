package io.membership.internal.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Supplier;

import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.spi.ExtensionMessage;
import io.membership.internal.spi.WireException;
import io.membership.internal.spi.msgpack.MsgpackWriter;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the stream frames of one member: one message, and the layers around
 * it. From the outside to the inside the layers are label header, encryption and
 * compression. Only the connecting side sends the label header; on both sides encryption
 * authenticates the label. Thread-safe.
 * <p>
 * An encrypted frame for a member without a key, or a plaintext frame for one that
 * requires encryption, is not read to its end: the scanners report it as complete after
 * its type byte, and decoding it fails with the text that memberlist answers with.
 */
public final class StreamCodec {

	/** Maximum size of an encrypted record. */
	static final int MAX_ENCRYPTED_BYTES = 20 * 1024 * 1024;

	/** Type byte and length in front of an encrypted record. */
	static final int ENCRYPT_HEADER_BYTES = 5;

	private static final int MAX_SMALL_MESSAGE_BYTES = 1024;

	/** A state without pages must arrive within one timeout, even on a slow network. */
	private static final int MAX_UNCOMPRESSED_STATE_BYTES = 4 * 1024 * 1024;

	private static final String ENCRYPTED_ERROR = "remote state is encrypted and encryption is not configured";

	private static final String PLAINTEXT_ERROR = "encryption is configured but remote state is not encrypted";

	private final CodecSettings settings;

	private final Label label;

	private final Supplier<Nonces> nonces;

	public StreamCodec(CodecSettings settings) {
		this(settings, () -> Nonces.random(1));
	}

	StreamCodec(CodecSettings settings, Supplier<Nonces> nonces) {
		this.settings = settings;
		this.nonces = nonces;
		this.label = new Label(settings);
	}

	/**
	 * Encodes a frame of the connecting side.
	 * @param message a ping, user, extension or push/pull message
	 * @return the frame, with the label header
	 * @throws IllegalArgumentException if the message has no stream form, or exceeds a
	 * limit of the receiver
	 */
	public byte[] encodeRequest(Message message) {
		return encode(message, this.label.header());
	}

	/**
	 * Encodes a frame of the accepting side.
	 * @param message an ack, user, extension, push/pull or error message
	 * @return the frame, without label header
	 * @throws IllegalArgumentException if the message has no stream form, or exceeds a
	 * limit of the receiver
	 */
	public byte[] encodeReply(Message message) {
		return encode(message, new byte[0]);
	}

	/**
	 * Encodes the reply to a frame with another label: an empty label header. An error
	 * message would not do, because the peer cannot decrypt it without this label.
	 * @return the frame, which does not reveal the label
	 */
	public static byte[] encodeLabelRefusal() {
		return new byte[] { (byte) MessageType.LABEL, 0 };
	}

	/**
	 * Decodes a frame of the connecting side.
	 * @param frame the whole frame
	 * @return a ping, user, extension or push/pull message
	 * @throws WireException if it cannot be used. memberlist closes the stream without an
	 * answer if the label is wrong or the type is unknown; otherwise it answers with the
	 * text of the exception
	 */
	public Message decodeRequest(byte[] frame) throws WireException {
		return decode(frame, this.label.requireHeaderLength(frame, frame.length), false);
	}

	/**
	 * Decodes a frame of the accepting side.
	 * @param frame the whole frame
	 * @return an ack, user, extension, push/pull or error message
	 * @throws WireException if it cannot be used
	 */
	public Message decodeReply(byte[] frame) throws WireException {
		return decode(frame, 0, true);
	}

	/**
	 * Recognizes the errors with which memberlist and this library refuse a peer's
	 * encryption settings.
	 * @return the mismatch as this member would report it; {@code null} for other errors
	 */
	public static @Nullable WireDrop mismatchOf(Message.ErrorReply reply) {
		return switch (reply.error().toLowerCase(Locale.ROOT)) {
			case AesGcm.NO_KEY_ERROR -> WireDrop.DECRYPTION_FAILED;
			case ENCRYPTED_ERROR -> WireDrop.NOT_ENCRYPTED;
			case PLAINTEXT_ERROR -> WireDrop.UNEXPECTED_ENCRYPTION;
			default -> null;
		};
	}

	/**
	 * Creates a scanner for frames of the connecting side.
	 * @return a new scanner
	 */
	public FrameScanner requestScanner() {
		return new StreamScanner(this.settings, this.label);
	}

	/**
	 * Creates a scanner for frames of the accepting side.
	 * @return a new scanner
	 */
	public FrameScanner replyScanner() {
		return new StreamScanner(this.settings, null);
	}

	/** Returns whether a message type can be the innermost one of a frame. */
	static boolean isAllowedType(int type, boolean reply) {
		return type == MessageType.PUSH_PULL.code() || type == MessageType.USER.code()
				|| (type & 0xff) == MessageType.EXTENSION.code()
				|| (reply ? type == MessageType.ACK.code() || type == MessageType.ERROR.code()
						: type == MessageType.PING.code());
	}

	private MsgpackWriter writeBody(Message message) {
		MsgpackWriter body = MessageCodec.writeStream(message);
		boolean large = body.size() > MAX_SMALL_MESSAGE_BYTES;
		// Do not compress a large payload, such as a direct query or the page of a state.
		// LZW would take several times as long as all the rest of its processing.
		boolean payload = message instanceof Message.User
				|| (message instanceof ExtensionMessage && body.size() <= MAX_UNCOMPRESSED_STATE_BYTES);
		if (!this.settings.compression() || (large && payload)) {
			return body;
		}
		byte[] plain = body.toByteArray();
		// LZW makes dense data a third longer, which could exceed the receiver's limit.
		byte[] compressed = large ? new Compression().compressIfShorter(plain) : new Compression().compress(plain);
		return (compressed != null) ? new MsgpackWriter().raw(compressed) : body;
	}

	/** Copies the body into the frame once, and encrypts it there. */
	private byte[] encode(Message message, byte[] header) {
		MsgpackWriter body = writeBody(message);
		int at = header.length;
		if (!this.settings.encryptsOutgoing()) {
			return ByteBuffer.wrap(body.toByteArray(at, at + body.size())).put(header).array();
		}
		int version = this.settings.encryptionVersion();
		int length = AesGcm.recordLength(version, body.size());
		if (length > MAX_ENCRYPTED_BYTES) {
			throw new IllegalArgumentException(
					"Encrypted message of " + length + " bytes exceeds the limit of " + MAX_ENCRYPTED_BYTES);
		}
		int bodyAt = at + ENCRYPT_HEADER_BYTES + AesGcm.HEADER_BYTES;
		byte[] frame = body.toByteArray(bodyAt, at + ENCRYPT_HEADER_BYTES + length);
		ByteBuffer.wrap(frame).put(header).put((byte) MessageType.ENCRYPT.code()).putInt(length);
		new AesGcm(this.settings.keyring(), this.nonces.get()).encrypt(version, frame, bodyAt, body.size(),
				associatedData(frame, at), frame, at + ENCRYPT_HEADER_BYTES);
		return frame;
	}

	private Message decode(byte[] frame, int off, boolean reply) throws WireException {
		if (off >= frame.length) {
			throw emptyMessageException();
		}
		byte[] buf = frame;
		int at = off;
		int end = frame.length;
		checkEncryption(this.settings, frame[off]);
		if (frame[off] == MessageType.ENCRYPT.code()) {
			buf = new byte[end - off];
			end = decrypt(frame, off, buf);
			at = 0;
		}
		if (at < end && buf[at] == MessageType.COMPRESS.code()) {
			buf = new Compression().decompress(buf, at, end - at, this.settings.maxStreamDecompressedBytes());
			at = 0;
			end = buf.length;
		}
		if (at >= end) {
			throw emptyMessageException();
		}
		if (buf[at] == MessageType.COMPRESS.code() || buf[at] == MessageType.ENCRYPT.code()) {
			throw new WireException(WireDrop.NESTING, "layers are nested in a way that no sender produces");
		}
		if (!isAllowedType(buf[at], reply)) {
			throw unknownType(buf[at]);
		}
		return MessageCodec.decodeStream(buf, at, end - at);
	}

	private int decrypt(byte[] frame, int off, byte[] out) throws WireException {
		if (frame.length - off < ENCRYPT_HEADER_BYTES) {
			throw new WireException(WireDrop.MALFORMED, "encrypted frame is truncated");
		}
		int length = encryptedLength(frame, off);
		if (length > frame.length - off - ENCRYPT_HEADER_BYTES) {
			throw new WireException(WireDrop.MALFORMED, "encrypted frame is truncated");
		}
		return new AesGcm(this.settings.keyring(), this.nonces.get()).decrypt(frame, off + ENCRYPT_HEADER_BYTES, length,
				associatedData(frame, off), out);
	}

	/**
	 * Returns the data that encryption authenticates: the header of the encrypted frame,
	 * and the label.
	 */
	private byte[][] associatedData(byte[] frame, int off) {
		return new byte[][] { Arrays.copyOfRange(frame, off, off + ENCRYPT_HEADER_BYTES), this.label.bytes() };
	}

	/**
	 * Refuses plaintext if encryption is on, and encrypted frames if it is off.
	 * @param type first byte after the label header
	 */
	static void checkEncryption(CodecSettings settings, byte type) throws WireException {
		boolean encrypted = type == MessageType.ENCRYPT.code();
		boolean configured = !settings.keyring().isEmpty();
		if (encrypted && !configured) {
			throw new WireException(WireDrop.UNEXPECTED_ENCRYPTION, ENCRYPTED_ERROR);
		}
		if (!encrypted && configured && settings.verifyIncoming()) {
			throw new WireException(WireDrop.NOT_ENCRYPTED, PLAINTEXT_ERROR);
		}
	}

	/** Returns the length of the encrypted record, from its header. */
	static int encryptedLength(byte[] frame, int off) throws WireException {
		long length = Integer.toUnsignedLong(ByteBuffer.wrap(frame).getInt(off + 1));
		if (length > MAX_ENCRYPTED_BYTES) {
			throw new WireException(WireDrop.TOO_LARGE,
					"encrypted frame declares " + length + " bytes, but may have at most " + MAX_ENCRYPTED_BYTES);
		}
		return (int) length;
	}

	static WireException unknownType(byte type) {
		return new WireException(WireDrop.UNKNOWN_TYPE, "message type " + (type & 0xff) + " is not legal here");
	}

	private static WireException emptyMessageException() {
		return new WireException(WireDrop.EMPTY, "empty message");
	}

}
