package io.membership.internal.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;
import io.membership.testing.Allocations;
import io.membership.testing.Draw;
import io.membership.testing.Property;
import org.junit.jupiter.api.Tag;

import static org.assertj.core.api.Assertions.assertThat;

/** What holds for any message and for any bytes. */
class WirePropertyTests {

	@Property
	void everyMessageSurvivesARoundTrip(FuzzedDataProvider data) throws WireException {
		DrawnMessages drawn = new DrawnMessages(new Draw(data));
		Message message = drawn.packetMessage();
		byte[] encoded = MessageCodec.encode(message);
		Message decoded = MessageCodec.decode(encoded, 0, encoded.length);
		assertThat(decoded).usingRecursiveComparison().isEqualTo(normalised(message));
		assertThat(MessageCodec.encode(decoded)).isEqualTo(encoded);
	}

	@Property(tries = 300)
	void everyStreamMessageSurvivesARoundTrip(FuzzedDataProvider data) throws FrameRefusedException {
		DrawnMessages drawn = new DrawnMessages(new Draw(data));
		CodecSettings settings = drawn.settings();
		Message message = drawn.streamMessage();
		StreamCodec codec = new StreamCodec(settings);
		if (message instanceof Message.Ack || message instanceof Message.ErrorReply) {
			byte[] frame = codec.encodeReply(message);
			assertThat(codec.replyScanner().scan(frame, frame.length)).isEqualTo(frame.length);
			assertThat(codec.decodeReply(frame)).usingRecursiveComparison().isEqualTo(message);
			return;
		}
		CodecSettings sender = settings;
		byte[] frame = new StreamCodec(sender).encodeRequest(message);
		if (settings.skipInboundLabelCheck()) {
			frame = Arrays.copyOfRange(frame, 7, frame.length);
		}
		assertThat(codec.requestScanner().scan(frame, frame.length)).isEqualTo(frame.length);
		assertThat(codec.decodeRequest(frame)).usingRecursiveComparison().isEqualTo(normalised(message));
	}

	@Property(tries = 300)
	void everyListOfMessagesSurvivesARoundTrip(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		DrawnMessages drawn = new DrawnMessages(draw);
		CodecSettings settings = drawn.settings();
		boolean crc = draw.bool();
		List<Message> messages = drawn.packetMessages();
		List<byte[]> parts = messages.stream().map(MessageCodec::encode).toList();
		Received received = new Received();
		PacketCodec codec = new PacketCodec(settings);
		for (byte[] packet : codec.encode(parts, crc)) {
			codec.decode(settings.skipInboundLabelCheck() ? Arrays.copyOfRange(packet, 7, packet.length) : packet,
					received);
		}
		assertThat(received.dropped).isEmpty();
		assertThat(received.messages.stream().map(MessageCodec::encode).toList())
			.usingElementComparator(Arrays::compare)
			.isEqualTo(parts);
	}

	@Property
	void garbageNeverThrowsAndIsCounted(FuzzedDataProvider data) {
		DrawnMessages drawn = new DrawnMessages(new Draw(data));
		CodecSettings settings = drawn.settings();
		byte[] packet = drawn.garbage();
		Received received = Received.of(settings, packet);
		assertThat(received.dropped.size() + received.messages.size()).isPositive();
	}

	@Property
	void garbageWithinTheEncryptionNeverThrowsAndIsCounted(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		DrawnMessages drawn = new DrawnMessages(draw);
		int version = draw.between(0, 1);
		byte[] inner = drawn.garbage();
		byte[] record = new byte[AesGcm.recordLength(version, inner.length)];
		new AesGcm(DrawnMessages.KEYRING, Nonces.random(1)).encrypt(version, inner, 0, inner.length,
				new byte[][] { {} }, record, 0);
		Received received = Received.of(Settings.encrypted(), record);
		assertThat(received.dropped.size() + received.messages.size()).isPositive();
		assertThat(received.dropped).doesNotContain(WireDrop.DECRYPTION_FAILED, WireDrop.NOT_ENCRYPTED);
		// The same, with padding by someone who has the key and does not care.
		record[0] = 0;
		received = Received.of(Settings.encrypted(), record);
		assertThat(received.dropped.size() + received.messages.size()).isPositive();
	}

	@Property
	void garbageWithinTheCompressionNeverThrowsAndIsCounted(FuzzedDataProvider data) {
		DrawnMessages drawn = new DrawnMessages(new Draw(data));
		byte[] inner = drawn.garbage();
		Received received = Received.of(Settings.plain(), new Compression().compress(inner));
		assertThat(received.dropped.size() + received.messages.size()).isPositive();
	}

	@Property
	void garbageCodesCauseAnErrorOrStayWithinTheLimit(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		int limit = draw.between(0, 5_000);
		byte[] codes = draw.bytes(300);
		try {
			assertThat(LzwCodec.decompress(codes, 0, codes.length, limit)).hasSizeLessThanOrEqualTo(limit);
		}
		catch (WireException ex) {
			assertThat(ex.reason()).isIn(WireDrop.COMPRESSION_INVALID, WireDrop.TOO_LARGE);
		}
	}

	@Property
	void garbageOnAStreamCausesOnlyADecodingError(FuzzedDataProvider data) {
		DrawnMessages drawn = new DrawnMessages(new Draw(data));
		CodecSettings settings = drawn.settings();
		byte[] frame = drawn.garbage();
		StreamCodec codec = new StreamCodec(settings);
		for (boolean reply : new boolean[] { false, true }) {
			try {
				assertThat(reply ? codec.decodeReply(frame) : codec.decodeRequest(frame)).isNotNull();
			}
			catch (WireException ex) {
				assertThat(ex.getMessage()).isEqualTo(SafeText.of(ex.getMessage()));
			}
		}
	}

	@Property
	void theScannerAndTheDecoderAgreeOnWhatIsAFrame(FuzzedDataProvider data) {
		DrawnMessages drawn = new DrawnMessages(new Draw(data));
		byte[] bytes = drawn.garbage();
		StreamCodec codec = new StreamCodec(Settings.plain());
		int end = scan(codec.requestScanner(), bytes, bytes.length);
		if (end < 0) {
			return;
		}
		assertThat(end).isBetween(1, bytes.length);
		Object whole = outcome(codec, bytes);
		assertThat(outcome(codec, Arrays.copyOf(bytes, end))).isEqualTo(whole);
	}

	@Property
	void theScannerFindsTheSameEndHoweverTheBytesArrive(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		DrawnMessages drawn = new DrawnMessages(draw);
		List<Integer> cuts = draw.list(20, () -> draw.between(0, 300));
		CodecSettings settings = drawn.settings();
		byte[] bytes = drawn.garbage();
		StreamCodec codec = new StreamCodec(settings);
		int atOnce = scan(codec.requestScanner(), bytes, bytes.length);
		FrameScanner scanner = codec.requestScanner();
		int piecewise = FrameScanner.NEED_MORE;
		List<Integer> ends = new ArrayList<>(cuts);
		ends.add(bytes.length);
		ends.sort(null);
		for (int end : ends) {
			piecewise = scan(scanner, bytes, Math.min(end, bytes.length));
			if (piecewise != FrameScanner.NEED_MORE) {
				break;
			}
		}
		assertThat(piecewise).isEqualTo(atOnce);
	}

	@Property
	void aTruncatedPacketNeverThrows(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		DrawnMessages drawn = new DrawnMessages(draw);
		CodecSettings settings = drawn.settings();
		int cut = draw.between(0, 10_000);
		List<Message> messages = drawn.packetMessages();
		for (byte[] packet : new PacketCodec(settings).encode(messages.stream().map(MessageCodec::encode).toList(),
				true)) {
			Received received = Received.of(settings, Arrays.copyOf(packet, cut % packet.length));
			// Without verification, one in a hundred foreign records passes for a ping.
			assertThat(received.dropped.size() + (settings.verifyIncoming() ? 0 : received.messages.size()))
				.isPositive();
		}
	}

	@Property
	void aPacketWithAByteChangedNeverThrows(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		DrawnMessages drawn = new DrawnMessages(draw);
		CodecSettings settings = drawn.settings();
		int at = draw.between(0, 10_000);
		byte value = (byte) draw.between(0, 255);
		List<Message> messages = drawn.packetMessages();
		for (byte[] packet : new PacketCodec(settings).encode(messages.stream().map(MessageCodec::encode).toList(),
				false)) {
			packet = packet.clone();
			packet[at % packet.length] = value;
			Received received = Received.of(settings, packet);
			assertThat(received.dropped.size() + received.messages.size()).isPositive();
		}
	}

	@Property
	@Tag("ci")
	void aMessageCostsNoMoreThan64TimesItsBytes(FuzzedDataProvider data) {
		Draw draw = new Draw(data);
		DrawnMessages drawn = new DrawnMessages(draw);
		int type = draw.between(0, 13);
		byte[] body = drawn.msgpackish();
		byte[] message = new byte[body.length + 1];
		message[0] = (byte) ((type == MessageType.COMPRESS.code()) ? 4 : type);
		System.arraycopy(body, 0, message, 1, body.length);
		PacketCodec codec = new PacketCodec(Settings.plain());
		StreamCodec streams = new StreamCodec(Settings.plain());
		assertThat(Allocations.of(() -> codec.decode(message, new Received())))
			.isLessThan(64L * message.length + 64 * 1024);
		assertThat(Allocations.of(() -> outcome(streams, message))).isLessThan(64L * message.length + 64 * 1024);
	}

	private static int scan(FrameScanner scanner, byte[] bytes, int length) {
		try {
			return scanner.scan(bytes, length);
		}
		catch (FrameRefusedException ex) {
			return -2;
		}
	}

	private static Object outcome(StreamCodec codec, byte[] frame) {
		try {
			return Fields.of(codec.decodeRequest(frame));
		}
		catch (WireException ex) {
			return ex.reason();
		}
	}

	/** An address that is empty and one that is absent are the same in a ping. */
	private static Message normalised(Message message) {
		if (message instanceof Message.Ping ping && ping.sourceAddr() != null && ping.sourceAddr().length == 0) {
			return new Message.Ping(ping.seqNo(), ping.node(), null, ping.sourcePort(), ping.sourceNode());
		}
		if (message instanceof Message.IndirectPing ping && ping.sourceAddr() != null
				&& ping.sourceAddr().length == 0) {
			return new Message.IndirectPing(ping.seqNo(), ping.target(), ping.port(), ping.node(), ping.nack(), null,
					ping.sourcePort(), ping.sourceNode());
		}
		return message;
	}

}
