package io.membership.internal.netty;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.membership.PacketProtocol;
import io.membership.internal.runtime.Transport;
import io.membership.internal.runtime.TransportHandler.FrameReply;
import io.membership.testing.TestCertificates;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** Streams that stay open after their reply, and how their end looks to the peer. */
class HeldStreamTests extends AllSockets {

	private final List<FrameReply> held = new CopyOnWriteArrayList<>();

	@ParameterizedTest
	@CsvSource({ "false, UDP", "false, TCP", "true, TCP" })
	void aClosedTransportResetsOnlyTheStreamThatRequestedIt(boolean tls, PacketProtocol packets) throws IOException {
		TestNode a = node(tls, packets);
		TestNode b = node(tls, packets);
		Holder orderly = hold(a, b, false);
		Holder abortive = hold(a, b, true);
		b.close();
		assertThat(orderly.wasReset()).isFalse();
		assertThat(abortive.wasReset()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("ci")
	void aRunningPeerNeverResetsAStream(boolean tls) throws IOException {
		TestNode a = node(tls, tls ? PacketProtocol.TCP : PacketProtocol.UDP);
		TestNode b = node(tls, tls ? PacketProtocol.TCP : PacketProtocol.UDP);
		Holder abortive = hold(a, b, true);
		b.onLoop(() -> this.held.get(0).close());
		assertThat(abortive.wasReset()).isFalse();
	}

	@Test
	void heldStreamsDoNotUseUpTheLimitOfAnAddress() throws IOException {
		TestNode a = node(false, PacketProtocol.UDP);
		TestNode b = node(false, PacketProtocol.UDP);
		for (int i = 0; i <= TestNode.options().maxInboundStreamsPerAddress(); i++) {
			hold(a, b, false);
		}
		assertThat(b.drops).isEmpty();
	}

	private Holder hold(TestNode from, TestNode to, boolean resetOnExit) {
		to.onFrame = (frame, reply) -> {
			this.held.add(reply);
			reply.sendAndKeepOpen(frame.bytes(), resetOnExit);
		};
		Holder holder = new Holder();
		from.onLoop(() -> from.transport.exchange(to.address(), TestFrames.frame(1), TestNode.TIMEOUT, holder));
		assertThat(result(holder.reply, "the reply")).isEqualTo(TestFrames.frame(1));
		return holder;
	}

	private TestNode node(boolean tls, PacketProtocol packets) throws IOException {
		return new TestNode(this.factory,
				TestTls.options(tls ? TestTls.engines(TestCertificates.MEMBER) : null, packets))
			.start();
	}

	private static final class Holder implements Transport.ExchangeCallback {

		private final CompletableFuture<byte[]> reply = new CompletableFuture<>();

		private final CompletableFuture<Boolean> reset = new CompletableFuture<>();

		boolean wasReset() {
			return result(this.reset, "the end of the stream");
		}

		@Override
		public boolean keepOpen(Runnable close) {
			return true;
		}

		@Override
		public void completed(byte[] frame) {
			this.reply.complete(frame);
		}

		@Override
		public void failed(Throwable cause) {
			this.reply.completeExceptionally(cause);
		}

		@Override
		public void onClosed(boolean wasReset) {
			this.reset.complete(wasReset);
		}

	}

}
