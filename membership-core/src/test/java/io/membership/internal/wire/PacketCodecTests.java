package io.membership.internal.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

import io.membership.Keyring;
import io.membership.testing.Allocations;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class PacketCodecTests {

	private static final byte[] NACK = MessageCodec.encode(new Message.Nack(7));

	private static final byte[] LONG = MessageCodec.encode(new Message.User(new byte[400]));

	@Test
	@Verifies("security-outsiders")
	void anEncryptedPacketWithAnyChangedBitIsDropped() {
		byte[] packet = encode(Settings.encrypted(), true,
				MessageCodec.encode(new Message.User(hex("07".repeat(20) + "01"))));
		for (int bit = 0; bit < 8 * packet.length; bit++) {
			byte[] changed = packet.clone();
			changed[bit / 8] ^= (byte) (1 << (bit % 8));
			assertThat(Received.of(Settings.encrypted(), changed).messages).as("bit %d", bit).isEmpty();
		}
	}

	/** The format of memberlist does not authenticate the version of the encryption. */
	@Test
	void withoutAChecksumAnOutsiderCanRemoveTrailingBytesThatLookLikePadding() {
		byte[] packet = encode(Settings.encrypted(), false,
				MessageCodec.encode(new Message.User(hex("07".repeat(20) + "01"))));
		packet[0] = 0;
		assertThat(Received.of(Settings.encrypted(), packet).messages)
			.map((message) -> ((Message.User) message).payload())
			.containsExactly(hex("07".repeat(20)));
	}

	@Test
	void aSingleMessageIsSentAsIs() {
		assertThat(encode(Settings.plain(), false, NACK)).isEqualTo(NACK);
	}

	@Test
	void nothingIsSentForNoMessages() {
		assertThat(new PacketCodec(Settings.plain()).encode(List.of(), true)).isEmpty();
	}

	@Test
	void severalMessagesAreReceivedInOrder() {
		byte[] packet = encode(Settings.plain(), false, nacks(5));
		assertThat(Received.of(Settings.plain(), packet).messages)
			.containsExactlyElementsOf(IntStream.range(0, 5).mapToObj(Message.Nack::new).toList());
	}

	@Test
	void aMessageKeepsItsBytesWhenTheNextPacketIsDecoded() {
		byte[] ack = MessageCodec.encode(new Message.Ack(1, new byte[] { 1, 2, 3 }));
		byte[] user = MessageCodec.encode(new Message.User(new byte[] { 4, 5, 6 }));
		for (CodecSettings settings : List.of(Settings.plain(), Settings.encrypted(), Settings.compressed())) {
			PacketCodec codec = new PacketCodec(settings);
			Received received = new Received();
			codec.decode(encode(settings, true, ack, user), received);
			codec.decode(encode(settings, false, user), received);
			codec.decode(encode(settings, true, LONG), new Received());
			assertThat(received.messages.stream().map(MessageCodec::encode)).containsExactly(ack, user, user);
		}
	}

	@ParameterizedTest
	@CsvSource({ "255, 1", "256, 2", "257, 2", "510, 2", "511, 3", "1000, 4" })
	void moreThan255MessagesBecomeSeveralPackets(int count, int expected) {
		List<byte[]> packets = new PacketCodec(Settings.plain()).encode(List.of(nacks(count)), false);
		assertThat(packets).hasSize(expected);
		List<Message> received = packets.stream()
			.flatMap((packet) -> Received.of(Settings.plain(), packet).messages.stream())
			.toList();
		assertThat(received).containsExactlyElementsOf(IntStream.range(0, count).mapToObj(Message.Nack::new).toList());
	}

	@Test
	void aPartThatDoesNotFitACompoundIsRefused() {
		byte[] large = new byte[65_536];
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new PacketCodec(Settings.plain()).encode(List.of(NACK, large), false))
			.withMessageContaining("65536");
	}

	@Test
	void aTruncatedTableOfLengthsDropsThePacket() {
		byte[] packet = encode(Settings.plain(), false, nacks(3));
		for (int length = 1; length < 2 + 2 * 3; length++) {
			Received received = Received.of(Settings.plain(), Arrays.copyOf(packet, length));
			assertThat(received.messages).isEmpty();
			assertThat(received.dropped).containsExactly(WireDrop.COMPOUND_TRUNCATED);
		}
	}

	@Test
	void aTruncatedPartIsDroppedWithTheFollowingPartsButNotTheEarlierOnes() {
		byte[] packet = encode(Settings.plain(), false, nacks(3));
		for (int length = 2 + 2 * 3; length < packet.length; length++) {
			Received received = Received.of(Settings.plain(), Arrays.copyOf(packet, length));
			assertThat(received.messages).hasSize((length - 8) / nacks(1)[0].length);
			assertThat(received.dropped).containsExactly(WireDrop.COMPOUND_TRUNCATED);
		}
	}

	@Test
	void moreThan127PartsAreUnderstood() {
		assertThat(Received.of(Settings.plain(), encode(Settings.plain(), false, nacks(200))).messages).hasSize(200);
	}

	@Test
	void aCompoundWithoutPartsHoldsNothing() {
		assertThat(Received.of(Settings.plain(), hex("0700")).dropped).containsExactly(WireDrop.EMPTY);
	}

	@Test
	void anEmptyPartIsDroppedAndTheOthersAreNot() {
		byte[] packet = encode(Settings.plain(), false, NACK, new byte[0], NACK);
		Received received = Received.of(Settings.plain(), packet);
		assertThat(received.messages).hasSize(2);
		assertThat(received.dropped).containsExactly(WireDrop.EMPTY);
	}

	@Test
	void aPartThatIsMalformedIsDroppedAndTheOthersAreNot() {
		byte[] packet = encode(Settings.plain(), false, NACK, hex("04c1"), hex("ff"), NACK);
		Received received = Received.of(Settings.plain(), packet);
		assertThat(received.messages).hasSize(2);
		assertThat(received.dropped).containsExactly(WireDrop.MALFORMED, WireDrop.UNKNOWN_TYPE);
	}

	@Test
	void anEmptyPacketIsDroppedRegardlessOfTheSettings() {
		for (CodecSettings settings : List.of(Settings.plain(), Settings.encrypted(),
				Settings.verifying(Settings.encrypted(), false, false))) {
			assertThat(Received.of(settings, new byte[0]).dropped).containsExactly(WireDrop.EMPTY);
		}
	}

	@Test
	void anEmptyPlaintextIsDropped() {
		for (int version : new int[] { 1, 2 }) {
			CodecSettings settings = Settings.of("", Keyring.of(List.of(Settings.KEY)), false, version);
			assertThat(Received.of(settings, encode(settings, false, new byte[0])).dropped)
				.containsExactly(WireDrop.EMPTY);
		}
		byte[] empty = new Compression().compress(new byte[0]);
		assertThat(Received.of(Settings.plain(), empty).dropped).containsExactly(WireDrop.EMPTY);
		assertThat(Received.of(Settings.plain(), encode(Settings.plain(), true, new byte[0])).dropped)
			.containsExactly(WireDrop.EMPTY);
	}

	@Test
	void anyPacketOfOneByteIsDroppedUnlessItIsAnEmptyUserMessage() {
		for (int type = 0; type < 256; type++) {
			Received received = Received.of(Settings.plain(), new byte[] { (byte) type });
			assertThat(received.dropped).hasSize((type == 8) ? 0 : 1);
			assertThat(received.messages).hasSize((type == 8) ? 1 : 0);
		}
	}

	@Test
	void aCrcIsAddedIfRequestedAndMustMatch() {
		byte[] packet = encode(Settings.plain(), true, NACK);
		assertThat(packet).hasSize(NACK.length + 5).startsWith(12);
		assertThat(Received.of(Settings.plain(), packet).messages).containsExactly(new Message.Nack(7));
		for (int bit = 8; bit < 8 * packet.length; bit++) {
			byte[] flipped = packet.clone();
			flipped[bit / 8] ^= (byte) (1 << bit % 8);
			assertThat(Received.of(Settings.plain(), flipped).dropped).containsExactly(WireDrop.CRC_MISMATCH);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "0c", "0c00", "0c0000", "0c000000" })
	void aTruncatedCrcIsDropped(String packet) {
		assertThat(Received.of(Settings.plain(), hex(packet)).dropped).hasSize(1);
	}

	@Test
	void layersInAnOrderThatNoSenderProducesAreDropped() {
		byte[] crc = encode(Settings.plain(), true, NACK);
		byte[] compound = encode(Settings.plain(), false, nacks(2));
		byte[] compressed = new Compression().compress(LONG);
		List<byte[]> nested = List.of(compound(crc), compound(compound), compound(compressed),
				new Compression().compress(crc), new Compression().compress(compressed),
				encode(Settings.plain(), true, crc));
		for (byte[] packet : nested) {
			Received received = Received.of(Settings.plain(), packet);
			assertThat(received.messages).isEmpty();
			assertThat(received.dropped).containsExactly(WireDrop.NESTING);
		}
	}

	@Test
	void aPacketThatIsNestedThousandsOfTimesIsDropped() {
		// Each compound of one part adds four bytes: this is what fits a datagram.
		byte[] packet = NACK;
		for (int depth = 0; depth < 16_376; depth++) {
			byte[] outer = new byte[packet.length + 4];
			outer[0] = 7;
			outer[1] = 1;
			outer[2] = (byte) (packet.length >>> 8);
			outer[3] = (byte) packet.length;
			System.arraycopy(packet, 0, outer, 4, packet.length);
			packet = outer;
		}
		assertThat(packet).hasSizeLessThan(65_535);
		PacketCodec codec = new PacketCodec(Settings.plain());
		assertThat(Received.of(codec, packet).dropped).containsExactly(WireDrop.NESTING);
		assertThat(Received.of(codec, NACK).messages).hasSize(1);
	}

	@Test
	void aCompoundInsideCompressionInsideACrcIsAccepted() {
		CodecSettings settings = Settings.of("label", Keyring.of(List.of(Settings.KEY)), true, 2);
		byte[] packet = encode(settings, true, nacks(50));
		assertThat(packet).hasSizeLessThan(2 + 50 * (2 + NACK.length));
		assertThat(Received.of(settings, packet).messages).hasSize(50);
	}

	@Test
	void compressionIsUsedOnlyIfItSavesSpace() {
		assertThat(encode(Settings.compressed(), false, NACK)).isEqualTo(NACK);
		assertThat(encode(Settings.compressed(), false, LONG)).hasSizeLessThan(LONG.length).startsWith(9);
		assertThat(encode(Settings.plain(), false, LONG)).isEqualTo(LONG);
	}

	@Test
	void aMemberThatDoesNotCompressStillDecompresses() {
		byte[] packet = encode(Settings.compressed(), false, LONG);
		assertThat(Received.of(Settings.plain(), packet).messages).hasSize(1);
	}

	@Test
	@Tag("ci")
	@Verifies("security-decoding")
	void droppingABombAllocatesLessThanTwiceThePacketLimit() {
		byte[] bomb = new Compression().compress(bombOf(40 * 1024 * 1024));
		assertThat(bomb).hasSizeLessThan(65_507);
		PacketCodec codec = new PacketCodec(Settings.plain());
		Received received = new Received();
		assertThat(Allocations.of(() -> codec.decode(bomb, received)))
			.isLessThan(2L * CodecSettings.DEFAULT_MAX_PACKET_DECOMPRESSED_BYTES);
		assertThat(received.dropped).containsOnly(WireDrop.TOO_LARGE);
		assertThat(received.messages).isEmpty();
	}

	@Test
	void theDecompressionLimitCanBeSet() {
		CodecSettings settings = new CodecSettings("", false, Keyring.empty(), true, true, true, 2, 1_000, 1_000);
		byte[] fits = new Compression().compress(bombOf(1_000));
		byte[] tooLarge = new Compression().compress(bombOf(1_001));
		assertThat(Received.of(settings, fits).messages).hasSize(1);
		assertThat(Received.of(settings, tooLarge).dropped).containsExactly(WireDrop.TOO_LARGE);
	}

	@ParameterizedTest
	@ValueSource(strings = { "09", "09c0", "0980", "0982a4416c676f00a3427566c0", "0982a4416c676f00a3427566a0",
			"0982a4416c676f01a3427566a3000302", "0982a4416c676f00a3427566a3000300",
			"0982a4416c676f00a3427566dbffffffff" })
	void aCompressMessageThatIsBrokenIsDropped(String packet) {
		assertThat(Received.of(Settings.plain(), hex(packet)).dropped).hasSize(1)
			.containsAnyOf(WireDrop.COMPRESSION_INVALID, WireDrop.MALFORMED);
	}

	@Test
	@Verifies({ "encryption-no-plaintext", "security-outsiders" })
	void plaintextToAnEncryptedMemberIsDroppedAndReportedAsPlaintext() {
		for (byte[] packet : List.of(MessageCodec.encode(new Message.Ping(1, "a", null, 0, "")), NACK, LONG,
				encode(Settings.plain(), true, NACK), encode(Settings.compressed(), false, LONG))) {
			assertThat(Received.of(Settings.encrypted(), packet).dropped).containsExactly(WireDrop.NOT_ENCRYPTED);
		}
	}

	@Test
	void anUndecryptablePacketIsReportedAsUndecryptable() {
		byte[] other = encode(Settings.of("", Keyring.of(List.of(new byte[32])), false, 2), false, LONG);
		assertThat(Received.of(Settings.encrypted(), other).dropped).containsExactly(WireDrop.DECRYPTION_FAILED);
		assertThat(Received.of(Settings.encrypted(), hex("ff00")).dropped).containsExactly(WireDrop.UNKNOWN_TYPE);
	}

	@Test
	void ciphertextToAMemberWithoutAKeyIsReportedAsEncrypted() {
		int named = 0;
		for (int i = 0; i < 200; i++) {
			byte[] packet = new PacketCodec(Settings.encrypted()).encode(List.of(LONG), false).get(0);
			Received received = Received.of(Settings.plain(), packet);
			named += received.dropped.equals(List.of(WireDrop.UNEXPECTED_ENCRYPTION)) ? 1 : 0;
		}
		// The others have a nonce that starts like the body of a ping, and is malformed,
		// or in 3 of 256 cases is taken for a ping that says nothing, as in Go.
		assertThat(named).isGreaterThan(130);
	}

	@Test
	void withoutVerificationBothPlaintextAndCiphertextAreAccepted() {
		CodecSettings lenient = Settings.verifying(Settings.encrypted(), false, true);
		assertThat(Received.of(lenient, NACK).messages).hasSize(1);
		assertThat(Received.of(lenient, encode(Settings.plain(), true, nacks(3))).messages).hasSize(3);
		assertThat(Received.of(lenient, encode(Settings.encrypted(), true, nacks(3))).messages).hasSize(3);
		byte[] other = encode(Settings.of("", Keyring.of(List.of(new byte[32])), false, 2), false, LONG);
		assertThat(Received.of(lenient, other).messages).isEmpty();
	}

	@Test
	void encryptionIsRolledOutInThreeStepsWithoutLosingAPacket() {
		Keyring keyring = Keyring.of(List.of(Settings.KEY));
		List<CodecSettings> steps = new ArrayList<>();
		steps.add(Settings.plain());
		steps.add(Settings.verifying(Settings.of("", keyring, false, 2), false, false));
		steps.add(Settings.verifying(Settings.of("", keyring, false, 2), false, true));
		steps.add(Settings.of("", keyring, false, 2));
		for (int step = 1; step < steps.size(); step++) {
			for (CodecSettings from : steps.subList(step - 1, step + 1)) {
				for (CodecSettings to : steps.subList(step - 1, step + 1)) {
					assertThat(Received.of(to, encode(from, true, NACK)).messages).hasSize(1);
				}
			}
		}
	}

	@Test
	void protocol1IsEncryptedWithVersion0() {
		CodecSettings one = Settings.of("", Keyring.of(List.of(Settings.KEY)), false, 1);
		byte[] packet = encode(one, false, NACK);
		assertThat(packet[0]).isZero();
		assertThat(Received.of(Settings.encrypted(), packet).messages).hasSize(1);
		assertThat(encode(Settings.encrypted(), false, NACK)[0]).isEqualTo((byte) 1);
	}

	@Test
	void aPacketIsNeverLongerThanItsPartsAndTheOverhead() {
		for (int version : new int[] { 1, 2 }) {
			for (int size = 0; size < 100; size++) {
				PacketCodec codec = new PacketCodec(
						Settings.of("label", Keyring.of(List.of(Settings.KEY)), true, version));
				byte[] message = MessageCodec.encode(new Message.User(new byte[size]));
				assertThat(codec.encode(List.of(message), false).get(0))
					.hasSizeLessThanOrEqualTo(message.length + codec.overhead());
			}
		}
	}

	private static byte[] encode(CodecSettings settings, boolean crc, byte[]... parts) {
		List<byte[]> packets = Settings.codec(settings).encode(List.of(parts), crc);
		assertThat(packets).hasSize(1);
		return packets.get(0);
	}

	private static byte[] compound(byte[] part) {
		return Compound.join(Collections.singletonList(part));
	}

	private static byte[][] nacks(int count) {
		return IntStream.range(0, count)
			.mapToObj((i) -> MessageCodec.encode(new Message.Nack(i)))
			.toArray(byte[][]::new);
	}

	private static byte[] bombOf(int size) {
		byte[] plain = new byte[size];
		plain[0] = 8;
		return plain;
	}

	private static byte[] hex(String hex) {
		return HexFormat.of().parseHex(hex);
	}

}
