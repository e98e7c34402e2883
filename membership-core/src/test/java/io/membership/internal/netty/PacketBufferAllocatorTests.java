package io.membership.internal.netty;

import io.netty.channel.RecvByteBufAllocator.ExtendedHandle;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class PacketBufferAllocatorTests {

	@ParameterizedTest
	@CsvSource({ "0, 8192", "100, 8192", "8192, 512", "65507, 65" })
	void aReadPassOfASocketThatNeverRunsEmptyIsBoundedInPacketsAndBytes(int packetBytes, int expectedPackets) {
		ExtendedHandle pass = (ExtendedHandle) new PacketBufferAllocator().newHandle();
		pass.reset(new EmbeddedChannel().config());
		int packets = 0;
		do {
			pass.lastBytesRead(packetBytes);
			pass.incMessagesRead(1);
			packets++;
		}
		while (pass.continueReading(() -> true));
		assertThat(packets).isEqualTo(expectedPackets);
	}

}
