package io.membership.internal.netty;

import java.util.ArrayList;
import java.util.List;

import io.membership.testing.Verifies;
import io.netty.buffer.ByteBuf;
import io.netty.channel.RecvByteBufAllocator.ExtendedHandle;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.DatagramPacket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class PacketBufferAllocatorTests {

	@ParameterizedTest
	@CsvSource({ "0, 8192", "100, 8192", "8192, 512", "65507, 65" })
	@Verifies("bound-datagrams")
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

	@Test
	@Verifies("bound-datagrams")
	void aFullRegionIsFreedWhenItsPacketsHaveBeenDelivered() {
		ExtendedHandle pass = (ExtendedHandle) new PacketBufferAllocator().newHandle();
		List<ByteBuf> packets = new ArrayList<>();
		for (int i = 0; i < 5; i++) {
			packets.add(pass.allocate(Buffers.ALLOCATOR));
			pass.lastBytesRead(PacketBufferAllocator.MAX_PACKET_BYTES);
		}
		EmbeddedChannel socket = new EmbeddedChannel();
		socket.pipeline()
			.addLast(new PacketReceiver(new ErrorBoundary(), new BatchingExecutor(socket.eventLoop(), Runnable::run)));
		packets.forEach((packet) -> socket.writeInbound(new DatagramPacket(packet, TestNode.LOOPBACK)));
		assertThat(packets.get(0).refCnt()).isZero();
	}

}
