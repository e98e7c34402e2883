package io.membership.leadership.shedlock;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.membership.leadership.session.LocalVoter;
import io.membership.leadership.session.SessionKeeper;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Covers what ShedLock expects of its own providers, including extensible ones. */
class VoterLockProviderTests {

	private static final Duration HOUR = Duration.ofHours(1);

	private final LocalVoter voter = new LocalVoter();

	private final SessionKeeper one = this.voter.member("one");

	private final SessionKeeper two = this.voter.member("two");

	private final VoterLockProvider locks = new VoterLockProvider(this.one);

	private final VoterLockProvider others = new VoterLockProvider(this.two);

	@AfterEach
	void stop() {
		this.one.close();
		this.two.close();
	}

	@Test
	void oneTaskHasTheLock() {
		SimpleLock lock = this.locks.lock(task(HOUR, Duration.ZERO)).orElseThrow();
		assertThat(this.locks.lock(task(HOUR, Duration.ZERO))).isEmpty();
		assertThat(this.others.lock(task(HOUR, Duration.ZERO))).isEmpty();
		lock.unlock();
		assertThat(this.others.lock(task(HOUR, Duration.ZERO))).isPresent();
	}

	@Test
	void aShortTaskKeepsTheLockForItsLeastTime() throws IOException {
		this.locks.lock(task(HOUR, Duration.ofMinutes(1))).orElseThrow().unlock();
		this.voter.advance(Duration.ofSeconds(50));
		assertThat(this.others.lock(task(HOUR, Duration.ZERO))).isEmpty();
		this.voter.advance(Duration.ofSeconds(11));
		assertThat(this.others.lock(task(HOUR, Duration.ZERO))).isPresent();
	}

	@Test
	void aTaskThatHangsLosesTheLockOnTimeEvenToItsOwnMember() {
		SimpleLock hanging = this.locks.lock(task(Duration.ofMillis(50), Duration.ZERO)).orElseThrow();
		this.voter.advanceWithoutTick(Duration.ofMillis(50));
		assertTaken();
		this.voter.advanceWithoutTick(Duration.ofMillis(1));
		assertThat(this.locks.lock(task(HOUR, Duration.ZERO))).isPresent();
		hanging.unlock();
		assertTaken();
	}

	@Test
	void aLockOutlastsAPauseAndTheShutdownOfItsHolder() {
		this.one.start();
		this.locks.lock(task(Duration.ofMinutes(10), Duration.ZERO)).orElseThrow();
		this.voter.advanceWithoutTick(Duration.ofSeconds(8));
		assertTaken();
		this.one.close();
		this.voter.advanceWithoutTick(Duration.ofSeconds(591));
		assertTaken();
		this.voter.advanceWithoutTick(Duration.ofSeconds(2));
		assertFree();
	}

	@Test
	void aHolderThatWasPausedCanStillExtendAndUnlock() {
		SimpleLock lock = this.locks.lock(task(HOUR, Duration.ZERO)).orElseThrow();
		this.voter.advanceWithoutTick(Duration.ofMinutes(30));
		lock.extend(HOUR, Duration.ZERO).orElseThrow().unlock();
		assertFree();
	}

	@Test
	void locksWithDifferentNamesAreIndependent() {
		assertThat(this.locks.lock(new LockConfiguration(Instant.now(), "ship", HOUR, Duration.ZERO))).isPresent();
		assertFree();
	}

	@Test
	void aLockIsAvailableImmediatelyAfterEachUnlock() {
		LockConfiguration same = task(HOUR, Duration.ZERO);
		for (int i = 0; i < 20; i++) {
			SimpleLock lock = this.locks.lock(same).orElseThrow();
			assertThat(this.locks.lock(same)).isEmpty();
			lock.unlock();
		}
	}

	@Test
	void concurrentTasksNeverOverlap() {
		AtomicInteger counter = new AtomicInteger();
		IntStream.range(0, 8)
			.mapToObj((i) -> CompletableFuture.runAsync(() -> count((i % 2 == 0) ? this.locks : this.others, counter),
					(task) -> new Thread(task).start()))
			.toList()
			.forEach((task) -> result(task, "the tasks"));
		assertThat(counter).hasValue(8 * 25);
	}

	private static void count(VoterLockProvider provider, AtomicInteger counter) {
		int done = 0;
		while (done < 25) {
			SimpleLock lock = provider.lock(task(HOUR, Duration.ZERO)).orElse(null);
			if (lock != null) {
				int before = counter.get();
				Thread.yield();
				counter.set(before + 1);
				lock.unlock();
				done++;
			}
		}
	}

	@Test
	void eachExtensionKeepsTheLockBeyondItsPreviousEnd() {
		SimpleLock lock = this.locks.lock(task(Duration.ofSeconds(2), Duration.ZERO)).orElseThrow();
		for (int i = 0; i < 30; i++) {
			lock = lock.extend(Duration.ofSeconds(10), Duration.ZERO).orElseThrow();
			this.voter.advanceWithoutTick(Duration.ofSeconds(9));
			assertTaken();
		}
		lock.unlock();
		assertFree();
	}

	@Test
	void anExtensionSetsTheLeastTimeAnew() {
		SimpleLock lock = this.locks.lock(task(HOUR, Duration.ZERO)).orElseThrow();
		lock.extend(HOUR, Duration.ofMinutes(30)).orElseThrow().unlock();
		assertTaken();
		this.voter.advanceWithoutTick(Duration.ofMinutes(31));
		assertFree();
	}

	@Test
	void anExpiredLockCannotBeExtended() {
		SimpleLock lock = this.locks.lock(task(Duration.ofMillis(2), Duration.ZERO)).orElseThrow();
		this.voter.advanceWithoutTick(Duration.ofMillis(4));
		assertThat(lock.extend(HOUR, Duration.ZERO)).isEmpty();
		assertFree();
	}

	@Test
	void aLockCannotBeUsedAfterItWasExtendedOrUnlocked() {
		SimpleLock first = this.locks.lock(task(HOUR, Duration.ZERO)).orElseThrow();
		SimpleLock second = first.extend(HOUR, Duration.ZERO).orElseThrow();
		assertThatIllegalStateException().isThrownBy(() -> first.extend(HOUR, Duration.ZERO));
		assertThatIllegalStateException().isThrownBy(first::unlock);
		assertTaken();
		second.unlock();
		assertThatIllegalStateException().isThrownBy(() -> second.extend(HOUR, Duration.ZERO));
		assertFree();
	}

	@Test
	void aLockMayLastACentury() {
		this.locks.lock(task(Duration.ofDays(36_500), Duration.ofDays(36_500))).orElseThrow().unlock();
		assertTaken();
	}

	@Test
	void withoutAVoterThereIsAnException() {
		this.voter.reachable = false;
		assertThatExceptionOfType(LockException.class).isThrownBy(() -> this.locks.lock(task(HOUR, Duration.ZERO)))
			.withMessageContaining("'bill'");
	}

	private void assertTaken() {
		assertThat(this.others.lock(task(HOUR, Duration.ZERO))).isEmpty();
	}

	private void assertFree() {
		assertThat(this.others.lock(task(HOUR, Duration.ZERO))).isPresent();
	}

	private static LockConfiguration task(Duration atMost, Duration atLeast) {
		return new LockConfiguration(Instant.now(), "bill", atMost, atLeast);
	}

}
