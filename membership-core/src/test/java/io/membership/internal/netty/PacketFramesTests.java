package io.membership.internal.netty;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

import io.membership.internal.runtime.FrameRefusedException;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.stream.ForeignProtocols;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class PacketFramesTests {

	/** The version, {@code v0.1.0}. */
	private static final String VERSION = "0a0676302e312e30";

	private static final InetSocketAddress FROM = new InetSocketAddress("127.0.0.1", 9094);

	@Test
	void aPacketMatchesAlertmanagersEncoding() throws FrameRefusedException {
		ByteBuf frame = PacketFrames.encodePacket(FROM, new byte[] { 1, 2 }, false);
		assertThat(hex(frame))
			.isEqualTo("1e000000" + VERSION + "1001" + "1a0e" + ascii("127.0.0.1:9094") + "2202" + "0102");
		PacketFrames.Frame read = PacketFrames.read(frame.skipBytes(4));
		assertThat(read.isStream()).isFalse();
		assertThat(read.port()).isEqualTo(9094);
		assertThat(read.packet()).containsExactly(1, 2);
	}

	@Test
	void aRequestForAnAcknowledgmentIsOneMoreField() throws FrameRefusedException {
		ByteBuf frame = PacketFrames.encodePacket(FROM, new byte[] { 1, 2 }, true);
		assertThat(hex(frame))
			.isEqualTo("20000000" + VERSION + "1001" + "1a0e" + ascii("127.0.0.1:9094") + "2202" + "0102" + "7801");
		assertThat(PacketFrames.read(frame.skipBytes(4)).wantsAck()).isTrue();
	}

	@Test
	void aStreamBeginsWithTheSameBytesAsInAlertmanager() throws FrameRefusedException {
		ByteBuf frame = PacketFrames.encodeStreamHeader();
		assertThat(hex(frame)).isEqualTo("08000000" + VERSION);
		assertThat(ForeignProtocols.isPacketFrame(frame.nioBuffer())).isTrue();
		assertThat(PacketFrames.read(frame.skipBytes(4)).isStream()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 127, 128, 1400, 65535 })
	void aPacketOfEverySizeIsReadAsItWasWritten(int size) throws FrameRefusedException {
		ByteBuf frame = PacketFrames.encodePacket(FROM, new byte[size], false);
		assertThat(frame.getIntLE(0)).isEqualTo(frame.readableBytes() - 4).isLessThanOrEqualTo(PacketFrames.MAX_BYTES);
		assertThat(PacketFrames.read(frame.skipBytes(4)).packet()).hasSize(size);
	}

	@ParameterizedTest
	@CsvSource({ "[::]:7946,7946", "0.0.0.0:1,1", "127.0.0.1:65536,0", "nowhere,0", "1:999999999999,0" })
	void thePortOfTheSenderIsReadFromItsAddress(String address, int port) throws FrameRefusedException {
		String hex = VERSION + "10011a" + HexFormat.of().toHexDigits((byte) address.length()) + ascii(address);
		assertThat(read(hex).port()).isEqualTo(port);
	}

	@Test
	void fieldsOfLaterVersionsAreSkipped() throws FrameRefusedException {
		assertThat(read("2801" + "310102030405060708" + "3d01020304" + "4201ff" + VERSION + "1001" + "220107").packet())
			.containsExactly(7);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "0a06763", "0a0676302e322e30", VERSION + "1002", VERSION + "22ff", VERSION + "22",
			VERSION + "22ffffffffffffffffff7f", VERSION + "10ffffffffffffffffffffff", VERSION + "0b", VERSION + "31" })
	void aMalformedFrameIsRefused(String hex) {
		assertThatExceptionOfType(FrameRefusedException.class)
			.isThrownBy(() -> read((hex.length() % 2 == 0) ? hex : hex + "0"))
			.satisfies((refusal) -> assertThat(refusal.reason()).isEqualTo(TransportDrop.MALFORMED));
	}

	private static PacketFrames.Frame read(String hex) throws FrameRefusedException {
		return PacketFrames.read(Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex)));
	}

	private static String ascii(String text) {
		return HexFormat.of().formatHex(text.getBytes(StandardCharsets.US_ASCII));
	}

	private static String hex(ByteBuf frame) {
		return ByteBufUtil.hexDump(frame);
	}

}
