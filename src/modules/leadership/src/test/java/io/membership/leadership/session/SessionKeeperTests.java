package io.membership.leadership.session;

import java.io.IOException;
import java.time.Duration;

import io.membership.leadership.table.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

class SessionKeeperTests {

	private final LocalVoter voter = new LocalVoter();

	private final SessionKeeper one = this.voter.member("one");

	private final SessionKeeper two = this.voter.member("two");

	@AfterEach
	void stop() {
		this.voter.mute = false;
		this.voter.reachable = true;
		this.one.close();
		this.two.close();
	}

	@Test
	void aLockPassesOnWhenItIsClosed() throws IOException {
		HeldLock lock = this.one.tryLock("a").orElseThrow();
		assertThat(this.two.tryLock("a")).isEmpty();
		assertThat(this.one.tryLock("a")).isEmpty();
		lock.close();
		assertThat(this.two.tryLock("a").orElseThrow().token()).isGreaterThan(lock.token());
	}

	@Test
	void renewalsKeepALock() throws IOException {
		this.one.start();
		HeldLock lock = this.one.tryLock("a").orElseThrow();
		for (int i = 0; i < 8; i++) {
			long before = deadline();
			this.voter.advance(LocalVoter.LEASE.dividedBy(4));
			await("a renewal").until(() -> deadline() > before);
		}
		assertThat(lock.isValid()).isTrue();
		assertThat(this.two.tryLock("a")).isEmpty();
	}

	@Test
	void aMemberThatReachesNoVoterLosesItsLockBeforeAnotherGetsIt() throws IOException {
		HeldLock lock = this.one.tryLock("a").orElseThrow();
		this.voter.advance(LocalVoter.LEASE);
		assertThat(lock.isValid()).isFalse();
		assertThat(this.two.tryLock("a")).isEmpty();
		this.voter.advance(Duration.ofMillis(200));
		assertThat(this.two.tryLock("a")).isPresent();
		assertThat(lock.isValid()).isFalse();
	}

	@Test
	void aLockWhoseAnswerWasLostIsGivenBack() throws IOException {
		this.one.tryLock("b").orElseThrow();
		this.voter.mute = true;
		assertThatIOException().isThrownBy(() -> this.one.tryLock("a"));
		assertThat(this.two.tryLock("a")).isEmpty();
		this.voter.mute = false;
		this.one.start();
		await("the lock").until(() -> this.two.tryLock("a").isPresent());
	}

	@Test
	void aReleaseIsRepeatedUntilAVoterConfirmsIt() throws IOException {
		HeldLock lock = this.one.tryLock("a").orElseThrow();
		this.voter.reachable = false;
		lock.close();
		this.voter.reachable = true;
		assertThat(this.one.tryLock("a")).isEmpty();
		this.one.start();
		await("the lock").until(() -> this.two.tryLock("a").isPresent());
	}

	@Test
	void aSessionWithoutLocksEnds() throws IOException {
		this.one.start();
		this.one.tryLock("a").orElseThrow().close();
		await("its end").until(() -> this.voter.table.sessions().isEmpty());
		assertThat(this.one.tryLock("a")).isPresent();
	}

	@Test
	void closingEndsTheSession() throws IOException {
		this.one.tryLock("a").orElseThrow().close();
		this.one.close();
		assertThat(this.voter.table.sessions()).extracting(Session::member).doesNotContain("one");
	}

	@Test
	void aLockThatIsInUseAtTheEndPassesOnAfterTheLease() throws IOException {
		HeldLock lock = this.one.tryLock("a").orElseThrow();
		this.one.close();
		assertThat(lock.isValid()).isFalse();
		assertThat(this.two.tryLock("a")).isEmpty();
		this.voter.advance(LocalVoter.LEASE.plusMillis(200));
		assertThat(this.two.tryLock("a")).isPresent();
	}

	@Test
	void aLockWhoseAnswerComesAfterTheLeaseIsGivenBack() throws IOException {
		this.one.tryLock("b").orElseThrow();
		this.voter.answerTime = LocalVoter.LEASE.minusMillis(5);
		assertThat(this.one.tryLock("a")).isEmpty();
		this.voter.answerTime = Duration.ZERO;
		assertThat(this.two.tryLock("a")).isPresent();
	}

	private long deadline() {
		return this.voter.table.sessions().get(0).deadline();
	}

}
