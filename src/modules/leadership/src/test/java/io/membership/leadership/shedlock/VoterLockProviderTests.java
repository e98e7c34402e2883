package io.membership.leadership.shedlock;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

import io.membership.leadership.session.LocalVoter;
import io.membership.leadership.session.SessionKeeper;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.membership.testing.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class VoterLockProviderTests {

	private static final Duration HOUR = Duration.ofHours(1);

	private final LocalVoter voter = new LocalVoter();

	private final SessionKeeper one = this.voter.member("one");

	private final SessionKeeper two = this.voter.member("two");

	private final VoterLockProvider locks = new VoterLockProvider(this.one);

	private final VoterLockProvider others = new VoterLockProvider(this.two);

	@AfterEach
	void stop() {
		this.locks.close();
		this.others.close();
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
		this.voter.advance(Duration.ofSeconds(10));
		assertThat(this.others.lock(task(HOUR, Duration.ZERO))).isPresent();
	}

	@Test
	void aTaskThatHangsLosesTheLock() {
		assertThat(this.locks.lock(task(Duration.ofMillis(1), Duration.ZERO))).isPresent();
		await("its end").until(() -> this.others.lock(task(HOUR, Duration.ZERO)).isPresent());
	}

	@Test
	void withoutAVoterThereIsAnException() {
		this.voter.reachable = false;
		assertThatExceptionOfType(LockException.class).isThrownBy(() -> this.locks.lock(task(HOUR, Duration.ZERO)))
			.withMessageContaining("'bill'");
	}

	private static LockConfiguration task(Duration atMost, Duration atLeast) {
		return new LockConfiguration(Instant.now(), "bill", atMost, atLeast);
	}

}
