package io.membership.leadership.integration;

import java.io.IOException;
import java.util.ConcurrentModificationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import io.membership.leadership.session.LocalVoter;
import io.membership.leadership.session.SessionKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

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
	void longKeysAreDifferentLocks() {
		this.locks.obtain("x".repeat(1000)).lock();
		assertThat(this.others.obtain("x".repeat(1001)).tryLock()).isTrue();
		assertThat(this.others.obtain("x".repeat(1000)).tryLock()).isFalse();
	}

}
