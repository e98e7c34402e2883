package io.membership.internal.wire;

import java.nio.ByteBuffer;

import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.RefusalTrailer;
import io.membership.internal.spi.WireException;
import io.membership.internal.spi.msgpack.MsgpackReader;
import io.membership.internal.spi.msgpack.MsgpackScanner;
import io.membership.internal.spi.msgpack.MsgpackType;
import org.jspecify.annotations.Nullable;

/**
 * Finds the end of a stream frame. It scans the parts of a frame one after the other, and
 * remembers the current part; inside a part, {@link MsgpackScanner} does the same.
 */
final class StreamScanner implements FrameScanner {

	/** Limit for a body or header that has no reason to be large. */
	private static final int MAX_SMALL_VALUE_BYTES = 64 * 1024;

	private final CodecSettings settings;

	private final @Nullable Label label;

	private Part currentPart = Part.LABEL;

	/** Offset of the current part; after the last part, the end of the frame. */
	private int position;

	private int remainingNodes;

	private int userStateLength;

	private MsgpackScanner valueScanner = new MsgpackScanner(0);

	/**
	 * Creates a scanner.
	 * @param label the label for a frame of the connecting side, otherwise {@code null}
	 */
	StreamScanner(CodecSettings settings, @Nullable Label label) {
		this.settings = settings;
		this.label = label;
	}

	@Override
	public int scan(byte[] buffer, int length) throws WireException {
		boolean progress = true;
		while (progress) {
			progress = switch (this.currentPart) {
				case LABEL -> scanLabel(buffer, length);
				case TYPE -> scanType(buffer, length);
				case ENCRYPTED_RECORD -> scanEncryptedRecord(buffer, length);
				case BODY -> scanValue(buffer, length, Part.DONE);
				case USER_HEADER -> scanUserHeader(buffer, length);
				case PUSH_PULL_HEADER -> scanPushPullHeader(buffer, length);
				case NODES -> scanNodes(buffer, length);
				case DONE -> false;
			};
		}
		if (this.currentPart != Part.DONE || length < this.position) {
			return NEED_MORE;
		}
		boolean hasTrailer = this.label == null && RefusalTrailer.read(ByteBuffer.wrap(buffer, 0, length)) != 0;
		return hasTrailer ? length : this.position;
	}

	@Override
	public int declaredLength() {
		return (this.currentPart == Part.DONE) ? this.position : Integer.MAX_VALUE;
	}

	private boolean scanLabel(byte[] buffer, int length) throws WireException {
		int header;
		try {
			header = (this.label != null) ? this.label.scanHeaderLength(buffer, length) : 0;
		}
		catch (WireException ex) {
			if (ex.reason() != WireDrop.LABEL_MISMATCH) {
				throw ex;
			}
			boolean labeled = (buffer[0] & 0xff) == MessageType.LABEL;
			if (!labeled && !scanUnlabeledStart(buffer, length)) {
				return false;
			}
			// Report the frame as complete. Decoding then fails for the same reason, at a
			// point where the handler can send the peer a refusal.
			return endFrameAt(labeled ? Label.PREFIX_BYTES + (buffer[1] & 0xff) : 1);
		}
		if (header == NEED_MORE) {
			return false;
		}
		this.position = header;
		this.currentPart = Part.TYPE;
		return true;
	}

	/**
	 * Refuses a client of another protocol, such as SSH, which sends no label either but
	 * is not in another cluster. Many protocols start with a length, whose leading zero
	 * is also the type of a ping, so a ping must continue with a map.
	 */
	private boolean scanUnlabeledStart(byte[] buffer, int length) throws WireException {
		if (requireFrameType(buffer[0]) != MessageType.PING) {
			return true;
		}
		if (length > 1 && MsgpackType.of(buffer[1]) != MsgpackType.MAP) {
			throw StreamCodec.unknownType(buffer[0]);
		}
		return length > 1;
	}

	private boolean scanType(byte[] buffer, int length) throws WireException {
		if (length <= this.position) {
			return false;
		}
		byte type = buffer[this.position];
		if ((type & 0xff) == MessageType.LABEL) {
			throw (this.label != null) ? Label.duplicateHeaderException()
					: new WireException(WireDrop.LABEL_MISMATCH, "the peer rejects the label");
		}
		MessageType known = requireFrameType(type);
		try {
			StreamCodec.checkEncryption(this.settings, type);
		}
		catch (WireException ex) {
			// Report the frame as complete. Decoding then fails for the same reason, at a
			// point where the handler can answer a request with an error.
			return endFrameAt(this.position + 1);
		}
		if (known == MessageType.ENCRYPT) {
			this.currentPart = Part.ENCRYPTED_RECORD;
			return true;
		}
		this.position++;
		boolean large = known == MessageType.COMPRESS;
		startValue(large ? this.settings.maxStreamDecompressedBytes() : MAX_SMALL_VALUE_BYTES);
		this.currentPart = switch (known) {
			case USER, EXTENSION -> Part.USER_HEADER;
			case PUSH_PULL -> Part.PUSH_PULL_HEADER;
			default -> Part.BODY;
		};
		return true;
	}

	private MessageType requireFrameType(byte type) throws WireException {
		MessageType known = MessageType.ofCode(type & 0xff);
		boolean layer = known == MessageType.ENCRYPT || known == MessageType.COMPRESS;
		if (known == null || !(layer || StreamCodec.isAllowedType(type, this.label == null))) {
			throw StreamCodec.unknownType(type);
		}
		return known;
	}

	private boolean scanEncryptedRecord(byte[] buffer, int length) throws WireException {
		if (length < this.position + StreamCodec.ENCRYPT_HEADER_BYTES) {
			return false;
		}
		return endFrameAt(
				this.position + StreamCodec.ENCRYPT_HEADER_BYTES + StreamCodec.encryptedLength(buffer, this.position));
	}

	private boolean scanUserHeader(byte[] buffer, int length) throws WireException {
		int from = this.position;
		if (!scanValue(buffer, length, Part.DONE)) {
			return false;
		}
		return endFrameAt(
				this.position + MessageCodec.readPayloadLength(new MsgpackReader(buffer, from, this.position)));
	}

	private boolean scanPushPullHeader(byte[] buffer, int length) throws WireException {
		int from = this.position;
		if (!scanValue(buffer, length, Part.NODES)) {
			return false;
		}
		PushPullHeader header = PushPullHeader.read(new MsgpackReader(buffer, from, this.position));
		this.remainingNodes = header.nodes();
		this.userStateLength = header.userStateLength();
		startValue(this.settings.maxStreamDecompressedBytes());
		return true;
	}

	private boolean scanNodes(byte[] buffer, int length) throws WireException {
		while (this.remainingNodes > 0) {
			if (!scanValue(buffer, length, Part.NODES)) {
				return false;
			}
			this.valueScanner.start(this.position);
			this.remainingNodes--;
		}
		return endFrameAt(this.position + this.userStateLength);
	}

	private void startValue(int limit) {
		this.valueScanner = new MsgpackScanner((long) this.position + limit);
		this.valueScanner.start(this.position);
	}

	private boolean scanValue(byte[] buffer, int length, Part next) throws WireException {
		int end = this.valueScanner.scan(buffer, length);
		if (end == MsgpackScanner.NEED_MORE) {
			return false;
		}
		this.position = end;
		this.currentPart = next;
		return true;
	}

	private boolean endFrameAt(int end) {
		this.position = end;
		this.currentPart = Part.DONE;
		return true;
	}

	private enum Part {

		LABEL, TYPE, ENCRYPTED_RECORD, BODY, USER_HEADER, PUSH_PULL_HEADER, NODES, DONE

	}

}
