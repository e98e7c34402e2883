package io.membership.internal.netty;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

import io.membership.testing.Verifies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

class HandshakeLimiterTests {

	private static final int PERMITS = 4096;

	private final NettyTransportFactory factory = new NettyTransportFactory(1, Sockets.NIO);

	private final Handshake first = new Handshake();

	private final Handshake second = new Handshake();

	private TestNode node;

	private HandshakeLimiter limiter;

	@BeforeEach
	void createLimiter() throws IOException {
		this.node = new TestNode(this.factory).start();
		this.limiter = new HandshakeLimiter((LoopRuntime) this.node.transport.runtime(), Runnable::run, PERMITS);
	}

	@AfterEach
	void closeFactory() {
		this.factory.close();
	}

	@Test
	@Verifies("bound-handshakes")
	void newHandshakesShareHalfOfThePermitsAndEachTakesAMinimum() {
		this.node.onLoop(() -> {
			for (int i = 0; i < PERMITS / 2 / HandshakeLimiter.MIN_PERMITS_PER_HANDSHAKE; i++) {
				assertThat(this.limiter.tryAcquire(new Handshake(), 1)).isTrue();
			}
			assertThat(this.limiter.tryAcquire(this.first, 1)).isFalse();
		});
	}

	@Test
	@Verifies("bound-handshakes")
	void onlyOneHandshakeAtATimeMayExceedThePermits() {
		this.node.onLoop(() -> {
			assertThat(this.limiter.tryAcquire(this.first, 1024)).isTrue();
			assertThat(this.limiter.tryAcquire(this.second, 1024)).isTrue();
			assertThat(this.limiter.tryAcquire(this.second, PERMITS - 2048)).isTrue();
			assertThat(this.limiter.tryAcquire(this.first, 1)).isTrue();
			assertThat(this.limiter.tryAcquire(this.second, 1)).isFalse();
			this.limiter.release(new Handshake());
			assertThat(this.limiter.tryAcquire(this.second, 1)).as("after an unrelated release").isFalse();
			this.limiter.release(this.first);
			assertThat(this.limiter.tryAcquire(this.second, PERMITS)).isTrue();
		});
	}

	@Test
	@Verifies("bound-handshakes")
	void releasedPermitsResumeOnlyTheHandshakesThatStillWait() {
		Handshake closed = new Handshake();
		this.node.onLoop(() -> {
			assertThat(this.limiter.tryAcquire(this.first, PERMITS / 2)).isTrue();
			assertThat(this.limiter.tryAcquire(closed, 1)).isFalse();
			assertThat(this.limiter.tryAcquire(this.second, 1)).isFalse();
			this.limiter.release(closed);
			this.limiter.release(this.first);
		});
		await("the resumption").until(() -> this.second.resumptions.get() == 1);
		this.node.onLoop(() -> {
			assertThat(closed.resumptions).hasValue(0);
			assertThat(this.limiter.permitsOf(this.first)).isZero();
			assertThat(this.limiter.tryAcquire(this.second, PERMITS / 2)).isTrue();
		});
	}

	@Test
	@Tag("ci")
	@Verifies("bound-handshakes")
	void aStallThatEndsInTimeClosesNoHandshake() {
		HandshakeLimiter stalled = new HandshakeLimiter((LoopRuntime) this.node.transport.runtime(), Runnable::run,
				PERMITS);
		Handshake silent = new Handshake();
		this.node.onLoop(() -> {
			assertThat(this.limiter.tryAcquire(this.first, PERMITS / 2)).isTrue();
			assertThat(this.limiter.tryAcquire(this.second, 1)).isFalse();
			this.limiter.release(this.first);
			assertThat(this.limiter.tryAcquire(this.second, 1)).isTrue();
			// timers run in order, so this later stall shows when the timeout has passed
			stalled.tryAcquire(silent, PERMITS / 2);
			stalled.tryAcquire(new Handshake(), 1);
		});
		await("the stall timeout").until(() -> silent.closedAsStalled);
		assertThat(this.second.closedAsStalled).isFalse();
	}

	private static final class Handshake implements HandshakeLimiter.Handshake {

		private final AtomicInteger resumptions = new AtomicInteger();

		private volatile boolean closedAsStalled;

		@Override
		public void resume() {
			this.resumptions.incrementAndGet();
		}

		@Override
		public void closeAsStalled() {
			this.closedAsStalled = true;
		}

	}

}
