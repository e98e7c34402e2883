package io.membership.internal.spi;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.awaitLatch;
import static io.membership.testing.Eventually.blockUntil;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class RunningListenersTests {

	private static final Duration FOREVER = Duration.ofDays(1);

	private final RunningListeners listeners = new RunningListeners();

	private final CountDownLatch release = new CountDownLatch(1);

	@AfterEach
	void releaseListeners() {
		this.release.countDown();
	}

	@Test
	void theWaitEndsWhenTheListenerReturns() {
		startBlockedListener(this.release);
		CompletableFuture<List<Thread>> unfinished = startWaiting();
		this.release.countDown();
		assertThat(result(unfinished, "the wait")).isEmpty();
	}

	@Test
	void aListenerThatOutlastsTheWaitIsReturnedAndNotGivenTheTimeAgain() {
		Thread blocked = startBlockedListener(this.release);
		assertThat(this.listeners.await(Duration.ZERO)).containsExactly(blocked);
		assertThat(result(CompletableFuture.supplyAsync(() -> this.listeners.await(FOREVER)), "the wait"))
			.containsExactly(blocked);
	}

	@Test
	void aListenerThatBeginsAfterTheFirstWaitGetsTheSecond() {
		Thread overdue = startBlockedListener(this.release);
		this.listeners.await(Duration.ZERO);
		CountDownLatch releaseLater = new CountDownLatch(1);
		startBlockedListener(releaseLater);
		CompletableFuture<List<Thread>> unfinished = startWaiting();
		releaseLater.countDown();
		assertThat(result(unfinished, "the wait")).containsExactly(overdue);
	}

	@Test
	void aListenerDoesNotWaitForItself() {
		assertThat(this.listeners.<List<Thread>>call(() -> this.listeners.await(Duration.ZERO))).isEmpty();
	}

	@Test
	void aListenerThatHasThrownIsNoLongerRunning() {
		assertThatIllegalStateException().isThrownBy(() -> this.listeners.run(() -> {
			throw new IllegalStateException();
		}));
		assertThat(CompletableFuture.supplyAsync(() -> this.listeners.await(Duration.ZERO)).join()).isEmpty();
	}

	private Thread startBlockedListener(CountDownLatch until) {
		CountDownLatch entered = new CountDownLatch(1);
		Thread thread = new Thread(() -> this.listeners.run(() -> {
			entered.countDown();
			blockUntil(until, "the release");
		}));
		thread.start();
		awaitLatch(entered, "the listener");
		return thread;
	}

	private CompletableFuture<List<Thread>> startWaiting() {
		CompletableFuture<List<Thread>> unfinished = new CompletableFuture<>();
		Thread thread = new Thread(() -> unfinished.complete(this.listeners.await(FOREVER)));
		thread.start();
		await("the wait").until(() -> unfinished.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
		assertThat(unfinished).isNotDone();
		return unfinished;
	}

}
