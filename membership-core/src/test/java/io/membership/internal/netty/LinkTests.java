package io.membership.internal.netty;

import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.membership.PacketProtocol;
import io.membership.internal.runtime.TransportOptions;
import io.membership.testing.TestCertificates;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

/** Links and dropped streams on real sockets, with each way to carry packets. */
class LinkTests extends AllSockets {

	@ParameterizedTest
	@CsvSource({ "false, UDP", "false, TCP", "true, TCP" })
	void packetsOfAllSizesArriveInOrderOnOneConnection(boolean tls, PacketProtocol packets) throws IOException {
		TestNode sender = new TestNode(this.factory, options(tls, packets)).start();
		TestNode receiver = new TestNode(this.factory, options(tls, packets)).start();
		List<byte[]> expected = new ArrayList<>(List.of(LinkOutcome.GREETING));
		List<LinkOutcome> outcomes = new ArrayList<>();
		Random random = new Random(1);
		for (int i = 0; i < 600; i++) {
			byte[] packet = new byte[(i % 300 == 0) ? 900_000 : 1 + random.nextInt((i < 100) ? 20_000 : 20)];
			random.nextBytes(packet);
			expected.add(packet);
			outcomes.add(new LinkOutcome(packet));
		}
		sender.onLoop(() -> outcomes.forEach((each) -> sender.transport.sendOnLink("b", receiver.address(), each)));
		await("the last outcome").until(() -> !outcomes.get(599).results.isEmpty());
		assertThat(outcomes).allSatisfy((each) -> assertThat(each.results).containsExactly("acknowledged"));
		assertThat(receiver.linkPackets).extracting((packet) -> ByteBuffer.wrap(packet.bytes()))
			.isEqualTo(expected.stream().map(ByteBuffer::wrap).toList());
	}

	@ParameterizedTest
	@CsvSource({ "false, UDP", "false, TCP", "true, TCP" })
	void aStreamThatIsDroppedForLackOfMemoryFailsAtItsSender(boolean tls, PacketProtocol packets) throws IOException {
		TestNode sender = new TestNode(this.factory, options(tls, packets)).start();
		TestNode receiver = new TestNode(this.factory, options(tls, packets)).start();
		receiver.onFrame = (frame, reply) -> reply.abort();
		assertThat(sender.sendFrame(receiver.address(), TestFrames.frame(10), TestNode.TIMEOUT).failure())
			.isInstanceOf(SocketException.class);
	}

	private static TransportOptions options(boolean tls, PacketProtocol packets) throws IOException {
		return TestTls.options(tls ? TestTls.engines(TestCertificates.MEMBER) : null, packets);
	}

}
