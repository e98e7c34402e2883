package io.membership.internal.runtime.stream;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

import io.membership.PacketProtocol;
import io.membership.internal.netty.LinkOutcome;
import io.membership.internal.runtime.DropReason;
import io.membership.internal.runtime.FrameScanner;
import io.membership.internal.runtime.ManualRuntime;
import io.membership.internal.runtime.TransportDrop;
import io.membership.internal.runtime.TransportHandler;
import io.membership.internal.runtime.TransportOptions;
import io.membership.testing.Verifies;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

/** The format, deadlines and limits of links, on connections that the test controls. */
class LinkLimitsTests implements StreamErrors, TransportHandler {

	private static final int BUDGET = 1_000_000;

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final InetSocketAddress PEER = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

	private static final String GREETING = "f5" + "01000000" + "2a";

	private static final String CHALLENGE = "00".repeat(InboundLink.CHALLENGE_BYTES);

	/** The length of a frame of 900,000 bytes, and its first byte. */
	private static final String LARGE_FRAME_START = "a0bb0d00" + "2a";

	private final ManualRuntime runtime = new ManualRuntime();

	private final List<DropReason> drops = new ArrayList<>();

	private final List<FakeConnection> dialed = new ArrayList<>();

	private boolean overloaded;

	private final StreamEngine engine = new StreamEngine(
			new TransportOptions(PEER, TIMEOUT, BUDGET, 10, 10, BUDGET, 65536, null, PacketProtocol.UDP), this.runtime,
			this, new ByteBudget(BUDGET), this::dial, () -> this.overloaded);

	@BeforeEach
	void start() {
		this.engine.start(this);
	}

	@Test
	void theGreetingAndThePacketsOfOnePassShareAFlush() {
		send("a", new byte[] { 1, 2 });
		send("a", new byte[] { 3 });
		assertThat(connect(0).flushed).containsExactly("f5", "010000002a" + "020000000102" + "0100000003");
	}

	@Test
	void nothingIsEncodedBeforeTheWholeChallengeHasArrived() {
		LinkOutcome outcome = send("a", new byte[1]);
		this.runtime.run(Duration.ZERO);
		FakeConnection link = this.dialed.get(0);
		link.listener.onConnected();
		send("a", new byte[1]);
		link.receive(CHALLENGE.substring(2));
		assertThat(outcome.pulled).isFalse();
		link.receive("00");
		assertThat(outcome.pulled).isTrue();
	}

	@Test
	@Verifies("bound-link-greeting")
	void eachLinkGetsADifferentChallenge() {
		assertThat(accept("f5").flushed.get(0)).hasSameSizeAs(CHALLENGE).isNotEqualTo(accept("f5").flushed.get(0));
	}

	@Test
	void oneByteAcknowledgesTheFramesOfAPassOrReportsProgress() {
		FakeConnection link = accept(GREETING + "010000002a");
		link.receive(LARGE_FRAME_START);
		assertThat(link.flushed).hasSize(3).endsWith("02", "00");
	}

	@Test
	@Verifies("bound-links")
	void aPeerThatDoesNotReadHasOneAcknowledgmentQueued() {
		FakeConnection link = accept(GREETING);
		link.stalled = true;
		link.receive("010000002a");
		link.receive("010000002a");
		assertThat(link.flushed).hasSize(3).endsWith("01", "01");
	}

	@Test
	void aForgottenLinkFailsWhatWasWrittenAndMovesTheRestToANewLink() {
		send("a", new byte[1]);
		FakeConnection link = connect(0);
		link.receive("02");
		link.stalled = true;
		LinkOutcome written = send("a", new byte[1]);
		LinkOutcome waiting = send("a", new byte[1]);
		this.runtime.run(Duration.ofSeconds(1));
		assertThat(written.results).containsExactly("SocketTimeoutException");
		assertThat(link.open).isFalse();
		connect(1).receive("02");
		assertThat(waiting.results).containsExactly("acknowledged");
	}

	@Test
	void progressKeepsASlowLinkOpenUntilTheStreamTimeout() {
		LinkOutcome slow = send("a", new byte[1]);
		FakeConnection link = connect(0);
		link.receive("01");
		for (int second = 1; second < TIMEOUT.toSeconds(); second++) {
			this.runtime.run(Duration.ofSeconds(1));
			link.receive("00");
		}
		assertThat(slow.results).isEmpty();
		this.runtime.run(Duration.ofMillis(1100));
		assertThat(slow.results).containsExactly("SocketTimeoutException");
	}

	@Test
	void anAcknowledgmentOfMoreThanWasSentEndsTheLink() {
		LinkOutcome outcome = send("a", new byte[1]);
		connect(0).receive("48");
		assertThat(outcome.results).containsExactly("IOException");
	}

	/** Its transfers would otherwise move from link to link forever. */
	@Test
	void aPeerCannotAdmitALinkBeforeItsGreetingWasWritten() {
		LinkOutcome outcome = send("a", new byte[1]);
		this.runtime.run(Duration.ZERO);
		this.dialed.get(0).listener.onConnected();
		this.dialed.get(0).receive(CHALLENGE + "01" + "48");
		assertThat(this.dialed).hasSize(1);
		assertThat(outcome.results).containsExactly("IOException");
	}

	@Test
	@Verifies("bound-link-output")
	void unsentBytesOfAllLinksShareOneBudget() {
		send("a", new byte[BUDGET]);
		LinkOutcome other = send("b", new byte[1]);
		this.runtime.run(Duration.ZERO);
		this.dialed.get(0).stalled = true;
		FakeConnection stalled = connect(0);
		connect(1);
		assertThat(other.pulled).isFalse();
		stalled.listener.onClosed(null);
		this.runtime.run(Duration.ZERO);
		assertThat(other.pulled).isTrue();
	}

	@Test
	void theSenderClosesAnIdleLinkBeforeTheReceiver() {
		send("a", new byte[1]);
		FakeConnection outbound = connect(0);
		outbound.receive("02");
		FakeConnection inbound = accept(GREETING);
		this.runtime.run(Duration.ofSeconds(31));
		assertThat(outbound.open).isFalse();
		assertThat(inbound.open).isTrue();
		this.runtime.run(Duration.ofSeconds(30));
		assertThat(inbound.open).isFalse();
		assertThat(this.drops).isEmpty();
	}

	@Test
	@Verifies("bound-link-greeting")
	void aPeerWithoutTheKeyCannotStartALargeFrameOrStayConnected() {
		assertThat(accept("f5" + LARGE_FRAME_START).open).isFalse();
		assertThat(accept("f5" + "0100000000").open).isFalse();
		FakeConnection dripping = accept("f5" + "0001000000");
		assertThat(this.engine.isIdle()).isFalse();
		for (int second = 0; second <= TIMEOUT.toSeconds() && dripping.open; second++) {
			dripping.receive("00");
			this.runtime.run(Duration.ofSeconds(1));
		}
		assertThat(this.drops).containsExactly(TransportDrop.TOO_LARGE, TransportDrop.STREAM_TIMEOUT);
		assertThat(this.engine.isIdle()).isTrue();
	}

	@Test
	@Verifies("bound-link-frames")
	void anUnfinishedFrameReservesOnlyWhatArrivesUntilTheStreamTimeout() {
		for (int i = 0; i < 100; i++) {
			accept(GREETING + LARGE_FRAME_START);
		}
		assertThat(BUDGET - this.engine.linkBudget.availableBytes()).isBetween(100L, 10_000L);
		this.runtime.run(TIMEOUT.plusSeconds(1));
		assertThat(this.engine.inboundLinks).isEmpty();
		assertThat(this.engine.linkBudget.availableBytes()).isEqualTo(BUDGET);
	}

	@Test
	@Verifies("bound-link-frames")
	void aLinkIsResetWhileTheTasksOfEarlierPacketsPileUp() {
		FakeConnection link = accept(GREETING);
		this.overloaded = true;
		link.receive("010000002a");
		assertThat(link.open).isFalse();
		assertThat(this.drops).containsExactly(TransportDrop.BYTE_BUDGET);
	}

	@Test
	@Verifies("bound-links")
	void theIdlestLinkIsEvictedAtTheLimit() {
		FakeConnection oldest = accept(GREETING);
		FakeConnection idlest = accept(GREETING);
		oldest.receive("010000002a");
		for (int i = 2; i <= InboundLink.MAX_LINKS; i++) {
			accept(GREETING);
		}
		assertThat(idlest.open).isFalse();
		assertThat(oldest.open).isTrue();
		assertThat(this.engine.inboundLinks).hasSize(InboundLink.MAX_LINKS);
	}

	private LinkOutcome send(String member, byte[] packet) {
		LinkOutcome outcome = new LinkOutcome(packet);
		this.engine.sendOnLink(member, PEER, outcome);
		return outcome;
	}

	private Connection dial(InetSocketAddress to, Connection.Listener listener) {
		FakeConnection connection = new FakeConnection();
		connection.setListener(listener);
		this.dialed.add(connection);
		return connection;
	}

	private FakeConnection connect(int index) {
		this.runtime.run(Duration.ZERO);
		this.dialed.get(index).listener.onConnected();
		this.dialed.get(index).receive(CHALLENGE);
		return this.dialed.get(index);
	}

	private FakeConnection accept(String hex) {
		FakeConnection connection = new FakeConnection();
		connection.permit = this.engine.tryAdmit(PEER);
		this.engine.accept(connection, PEER, connection.permit);
		connection.receive(hex);
		return connection;
	}

	@Override
	public boolean onLinkGreeting(InetSocketAddress from, byte[] packet, byte[] challenge) {
		return onLinkPacket(from, packet);
	}

	@Override
	public boolean onLinkPacket(InetSocketAddress from, byte[] packet) {
		return packet[0] == LinkOutcome.GREETING[0];
	}

	@Override
	public void onPacket(InetSocketAddress from, byte[] packet) {
		fail("not a link");
	}

	@Override
	public void onFrame(InetSocketAddress from, byte[] frame, FrameReply reply) {
		fail("not a link");
	}

	@Override
	public void onDropped(DropReason reason, @Nullable InetSocketAddress from) {
		this.drops.add(reason);
	}

	@Override
	public FrameScanner requestScanner() {
		return fail("not a link");
	}

	@Override
	public FrameScanner replyScanner() {
		return fail("not a link");
	}

	@Override
	public void reportDrop(DropReason reason, @Nullable InetSocketAddress from) {
		onDropped(reason, from);
	}

	@Override
	public void onDecodingException(Throwable thrown) {
		fail(thrown);
	}

	@Override
	public void runCatching(Runnable task) {
		task.run();
	}

	private final class FakeConnection implements Connection {

		private final List<String> flushed = new ArrayList<>();

		private final StringBuilder queued = new StringBuilder();

		private Listener listener;

		private @Nullable Permit permit;

		/** Whether the operating system takes no more bytes. */
		private boolean stalled;

		private boolean full;

		private boolean open = true;

		void receive(String hex) {
			this.listener.onData(ByteBuffer.wrap(HexFormat.of().parseHex(hex)));
			LinkLimitsTests.this.runtime.run(Duration.ZERO);
		}

		@Override
		public void setListener(Listener listener) {
			this.listener = listener;
		}

		@Override
		public void write(byte[] bytes, Runnable written) {
			HexFormat.of().formatHex(this.queued, bytes);
			if (this.stalled) {
				// The greeting always fits.
				this.full |= bytes.length > 5 || this.flushed.size() > 1;
			}
			else {
				written.run();
			}
		}

		@Override
		public void flush() {
			this.flushed.add(this.queued.toString());
			this.queued.setLength(0);
		}

		@Override
		public boolean isWritable() {
			return !this.full;
		}

		@Override
		public void shutdownOutput() {
			fail("not a link");
		}

		@Override
		public void setResetOnExit(boolean reset) {
			fail("not a link");
		}

		@Override
		public void close() {
			if (this.open && this.permit != null) {
				this.permit.release();
			}
			this.open = false;
		}

		@Override
		public void reset() {
			close();
		}

	}

}
