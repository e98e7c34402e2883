package io.membership.internal.wire;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.spi.SafeText;
import io.membership.internal.spi.WireException;
import io.membership.testing.Allocations;
import io.membership.testing.Property;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each decoder of the wire with the bytes of real peers and their variations: it throws
 * nothing but a {@link WireException}, and allocates little.
 */
@Tag("ci")
class DecoderFuzzTests {

	private static final int DECOMPRESSED = 16 * 1024;

	private static final List<CodecSettings> RECEIVERS = Stream
		.of(Settings.plain(), Settings.encrypted(), Settings.labelled("label"), Settings.labelled("red"))
		.map(DecoderFuzzTests::limited)
		.toList();

	static Stream<byte[]> packets() {
		return Stream.concat(Vector.all(), Vector.serfTraffic())
			.filter((vector) -> !vector.isStream())
			.map(Vector::bytes);
	}

	static Stream<byte[]> frames() {
		return Stream.concat(Vector.all(), Vector.serfTraffic()).filter(Vector::isStream).map(Vector::bytes);
	}

	static Stream<byte[]> serfBodies() {
		return Vector.serfBodies().map(Vector::bytes);
	}

	static Stream<byte[]> texts() {
		return Stream.of("a", "to be or not to be, to be or not to be", "x".repeat(300))
			.map((text) -> LzwCodec.compress(text.getBytes(StandardCharsets.US_ASCII), 0, text.length()));
	}

	@MethodSource("packets")
	@Property
	@Verifies({ "security-decoding", "security-malformed-input" })
	void packet(byte[] packet) {
		for (CodecSettings receiver : RECEIVERS) {
			PacketCodec codec = new PacketCodec(receiver);
			Received received = new Received();
			assertCheap(packet, () -> codec.decode(packet, received));
			assertThat(received.dropped.size() + received.messages.size()).isPositive();
		}
	}

	@MethodSource("packets")
	@Property
	void encryptedPacketContent(byte[] plain) {
		byte[] record = new byte[AesGcm.recordLength(1, plain.length)];
		new AesGcm(DrawnMessages.KEYRING, Nonces.random(1)).encrypt(1, plain, 0, plain.length, new byte[][] { {} },
				record, 0);
		PacketCodec codec = new PacketCodec(limited(Settings.encrypted()));
		Received received = new Received();
		assertCheap(record, () -> codec.decode(record, received));
		assertThat(received.dropped).doesNotContain(WireDrop.DECRYPTION_FAILED, WireDrop.NOT_ENCRYPTED);
	}

	@MethodSource("frames")
	@Property
	@Verifies({ "security-decoding", "security-malformed-input" })
	void streamFrame(byte[] frame) {
		for (CodecSettings receiver : RECEIVERS) {
			StreamCodec codec = new StreamCodec(receiver);
			assertCheap(frame, () -> scan(codec.requestScanner(), frame));
			assertCheap(frame, () -> scan(codec.replyScanner(), frame));
			assertCheap(frame, () -> codec.decodeRequest(frame));
			assertCheap(frame, () -> codec.decodeReply(frame));
		}
	}

	@MethodSource("serfBodies")
	@Property
	void serfMessage(byte[] message) {
		assertCheap(message, () -> SerfCodec.encode(SerfCodec.decode(message)));
		assertCheap(message, () -> SerfCodec.decodeFilter(message));
		assertCheap(message, () -> Tags.decode(message));
		assertCheap(message, () -> CoordinatePayload.decode(message));
	}

	@MethodSource("texts")
	@Property
	void lzwCodes(byte[] codes) {
		assertCheap(codes, () -> assertThat(LzwCodec.decompress(codes, 0, codes.length, DECOMPRESSED).length)
			.isLessThanOrEqualTo(DECOMPRESSED));
	}

	private static void scan(FrameScanner scanner, byte[] frame) {
		try {
			assertThat(scanner.scan(frame, frame.length)).isLessThanOrEqualTo(frame.length);
		}
		catch (FrameRefusedException ex) {
			assertThat(ex.getMessage()).isEqualTo(SafeText.of(ex.getMessage()));
		}
	}

	private static void assertCheap(byte[] bytes, Allocations.Action decoding) {
		long allocated = Allocations.of(() -> {
			try {
				decoding.run();
			}
			catch (WireException ex) {
				assertThat(ex.getMessage()).isEqualTo(SafeText.of(ex.getMessage()));
			}
		});
		assertThat(allocated).isLessThan(64L * (bytes.length + DECOMPRESSED) + 64 * 1024);
	}

	private static CodecSettings limited(CodecSettings settings) {
		return new CodecSettings(settings.label(), settings.skipInboundLabelCheck(), settings.keyring(),
				settings.verifyIncoming(), settings.verifyOutgoing(), settings.compression(),
				settings.protocolVersion(), DECOMPRESSED, DECOMPRESSED);
	}

}
