package io.membership.leadership.integration;

import java.io.IOException;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import io.membership.leadership.session.LocalVoter;
import io.membership.leadership.session.SessionKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.DistributedLock;

import static io.membership.testing.Eventually.await;
import static io.membership.testing.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class VoterLockRegistryTests {

	private final LocalVoter voter = new LocalVoter();

	private final SessionKeeper one = this.voter.member("one");

	private final SessionKeeper two = this.voter.member("two");

	private final VoterLockRegistry locks = new VoterLockRegistry(this.one);

	private final VoterLockRegistry others = new VoterLockRegistry(this.two);

	@AfterEach
	void stop() {
		this.one.close();
		this.two.close();
	}

	@Test
	void oneThreadOfTheClusterHasTheLock() {
		Lock lock = this.locks.obtain("a");
		lock.lock();
		assertThat(lock.tryLock()).isTrue();
		assertThat(this.others.obtain("a").tryLock()).isFalse();
		boolean ofAnotherThread = result(CompletableFuture.supplyAsync(lock::tryLock), "another thread");
		assertThat(ofAnotherThread).isFalse();
		lock.unlock();
		assertThat(this.others.obtain("a").tryLock()).isFalse();
		this.locks.obtain("a").unlock();
		assertThat(this.others.obtain("a").tryLock()).isTrue();
	}

	@Test
	void waitsForTheLock() throws InterruptedException {
		Lock lock = this.locks.obtain("a");
		lock.lock();
		CompletableFuture<Void> waiting = CompletableFuture.runAsync(this.others.obtain("a")::lock);
		assertThat(this.others.obtain("a").tryLock(1, TimeUnit.MILLISECONDS)).isFalse();
		lock.unlock();
		result(waiting, "the lock");
	}

	@Test
	void aLockWhoseLeaseWasOverIsReportedAtItsEnd() throws IOException {
		Lock lock = this.locks.obtain("a");
		lock.lock();
		this.voter.advance(LocalVoter.LEASE);
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(lock::unlock);
		assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(lock::unlock);
	}

	@Test
	void aThreadCannotReenterALockWhoseLeaseIsOver() throws IOException {
		Lock lock = this.locks.obtain("a");
		lock.lock();
		lock.lock();
		this.voter.advance(Duration.ofSeconds(11));
		assertThat(this.others.obtain("a").tryLock()).isTrue();
		assertThat(lock.tryLock()).isFalse();
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(lock::unlock);
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(lock::unlock);
		assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(lock::unlock);
	}

	@Test
	void aPausedHolderIsProtectedForAsLongAsWithTheJdbcRegistry() throws IOException {
		this.locks.obtain("a").lock();
		this.voter.advance(Duration.ofSeconds(10));
		assertThat(this.others.obtain("a").tryLock()).isFalse();
		this.voter.advance(LocalVoter.LEASE);
		assertThat(this.others.obtain("a").tryLock()).isTrue();
	}

	@Test
	void aLeaderInitiatorStepsDownAfterAPauseAndReleasesTheLockAfterItsNextElection() throws IOException {
		LockRegistryLeaderInitiator initiator = new LockRegistryLeaderInitiator(this.locks,
				new DefaultCandidate("one", "a"));
		initiator.setHeartBeatMillis(10);
		initiator.setBusyWaitMillis(10);
		initiator.start();
		try {
			await("the election").until(initiator.getContext()::isLeader);
			this.voter.advance(LocalVoter.LEASE);
			await("the revocation").until(() -> !initiator.getContext().isLeader());
			this.voter.advanceWithoutTick(Duration.ofSeconds(11));
			this.voter.advance(Duration.ofMillis(100));
			await("the next election").until(initiator.getContext()::isLeader);
		}
		finally {
			initiator.stop();
		}
		await("the release").until(() -> this.others.obtain("a").tryLock());
	}

	@Test
	void aLockWithATimeToLiveOutlastsTheLeaseAndThenExpires() throws IOException {
		DistributedLock lock = this.locks.obtain("a");
		lock.lock(Duration.ofMinutes(1));
		this.voter.advance(Duration.ofSeconds(59));
		assertThat(this.others.obtain("a").tryLock()).isFalse();
		this.voter.advance(Duration.ofSeconds(2));
		assertThat(this.others.obtain("a").tryLock()).isTrue();
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(lock::unlock);
		assertThat(lock.tryLock()).isFalse();
	}

	@Test
	void reenteringWithATimeToLiveExtendsTheLockButNeverShortensIt() throws Exception {
		Duration minute = Duration.ofMinutes(1);
		DistributedLock lock = this.locks.obtain("a");
		assertThat(lock.tryLock(minute, Duration.ofSeconds(1))).isTrue();
		assertThat(lock.tryLock(minute, minute)).isTrue();
		assertThat(lock.tryLock(minute, Duration.ofSeconds(1))).isTrue();
		lock.unlock();
		lock.unlock();
		this.voter.advance(Duration.ofSeconds(50));
		assertThat(this.others.obtain("a").tryLock(Duration.ZERO, minute)).isFalse();
		lock.unlock();
		assertThat(this.others.obtain("a").tryLock(minute, minute)).isTrue();
	}

	@Test
	void aCallerDoesNotWaitForVotersThatHang() throws InterruptedException {
		CompletableFuture<Void> answer = new CompletableFuture<>();
		this.voter.beforeCommand = (command) -> answer.join();
		try {
			assertThat(this.locks.obtain("a").tryLock(100, TimeUnit.MILLISECONDS)).isFalse();
			Thread.currentThread().interrupt();
			assertThatExceptionOfType(InterruptedException.class).isThrownBy(this.locks.obtain("b")::lockInterruptibly);
		}
		finally {
			answer.complete(null);
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void votersThatAnswerOnlySometimesDoNotFloodTheLog(CapturedOutput output) {
		this.others.obtain("flooded").lock();
		for (int i = 0; i < 10; i++) {
			this.voter.reachable = i % 2 == 1;
			assertThat(this.locks.obtain("flooded").tryLock()).isFalse();
		}
		assertThat(output.getAll()).containsOnlyOnce("Could not acquire 'lock/flooded'");
	}

	@Test
	void longKeysAreDifferentLocks() {
		this.locks.obtain("x".repeat(1000)).lock();
		assertThat(this.others.obtain("x".repeat(1001)).tryLock()).isTrue();
		assertThat(this.others.obtain("x".repeat(1000)).tryLock()).isFalse();
	}

}
