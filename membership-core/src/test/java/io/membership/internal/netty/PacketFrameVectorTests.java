package io.membership.internal.netty;

import java.io.IOException;
import java.net.InetSocketAddress;

import io.membership.internal.wire.ExtensionVectors;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PacketFrameVectorTests {

	@Test
	void aFrameThatRequestsAnAcknowledgmentMatchesItsVector() throws IOException {
		byte[] vector = ExtensionVectors.bytes("tcp-packet");
		PacketFrames.Frame frame = PacketFrames
			.read(Unpooled.wrappedBuffer(vector).skipBytes(PacketFrames.LENGTH_BYTES));
		assertThat(frame.wantsAck()).isTrue();
		assertThat(ByteBufUtil
			.getBytes(PacketFrames.encodePacket(new InetSocketAddress("10.0.0.1", frame.port()), frame.packet(), true)))
			.isEqualTo(vector);
	}

}
