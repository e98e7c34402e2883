package io.membership.jobs;

import java.time.Duration;

import io.membership.ConfigException;
import io.membership.jobs.QuorumTracker.Observation;
import io.membership.testing.Verifies;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Looks at a cluster, one a second unless a test says otherwise. */
class QuorumTrackerTests {

	private static final Observation ALL = observation(5, 5);

	private static final Observation MINORITY = observation(2, 5);

	private final QuorumTracker tracker = new QuorumTracker(QuorumConfig.DEFAULT, Duration.ofSeconds(4).toNanos());

	private long now = -3_000_000_000L;

	@Test
	@Verifies("jobs-grace")
	void aQuorumIsLostWhenItHasBeenMissingForTheGracePeriod() {
		assertThat(poll(1, ALL)).isEqualTo(QuorumState.PRESENT);
		assertThat(poll(10, MINORITY)).isEqualTo(QuorumState.PRESENT);
		assertThat(poll(1, MINORITY)).isEqualTo(QuorumState.LOST);
		assertThat(poll(10, observation(3, 5))).isEqualTo(QuorumState.LOST);
		assertThat(poll(1, observation(3, 5))).isEqualTo(QuorumState.PRESENT);
	}

	@Test
	void theGracePeriodBeginsWhenTheFirstMemberStopsAnswering() {
		poll(1, ALL);
		assertThat(poll(10, observation(4, 5))).isEqualTo(QuorumState.PRESENT);
		assertThat(poll(1, MINORITY)).isEqualTo(QuorumState.LOST);
	}

	@Test
	void aShortInterruptionIsTolerated() {
		poll(1, ALL);
		poll(8, MINORITY);
		poll(1, ALL);
		assertThat(poll(10, MINORITY)).isEqualTo(QuorumState.PRESENT);
	}

	@Test
	@Verifies("jobs-grace")
	void aMemberThatWasPausedRegainsItsQuorumOnlyAfterTheGracePeriod() {
		poll(1, ALL);
		this.now += Duration.ofSeconds(10).toNanos();
		assertThat(poll(10, ALL)).isEqualTo(QuorumState.LOST);
		assertThat(poll(1, ALL)).isEqualTo(QuorumState.PRESENT);
	}

	@Test
	void aMemberThatLeavesLosesItsQuorumImmediately() {
		poll(1, ALL);
		assertThat(poll(1, new Observation(true, true, false, true, false))).isEqualTo(QuorumState.LOST);
	}

	@Test
	@Verifies("jobs-no-repeat")
	void aMemberThatWithdrawsBeforeItsFirstQuorumWaitsForTheGracePeriodWhenItReturns() {
		assertThat(poll(1, new Observation(true, true, false, false, true))).isEqualTo(QuorumState.FORMING);
		// Its peers fail after its last poll, and it is back before the next one.
		poll(5, new Observation(true, false, false, false, false));
		assertThat(poll(10, observation(1, 1))).isEqualTo(QuorumState.LOST);
		assertThat(poll(1, ALL)).isEqualTo(QuorumState.PRESENT);
	}

	@Test
	void aMemberThatHasNotMetTheOthersYetIsForming() {
		assertThat(poll(60, new Observation(true, true, true, false, true))).isEqualTo(QuorumState.FORMING);
		assertThat(poll(1, observation(2, 2))).isEqualTo(QuorumState.PRESENT);
	}

	@Test
	void aPauseDoesNotCostASingleMemberItsQuorum() {
		poll(1, observation(1, 1));
		this.now += Duration.ofSeconds(10).toNanos();
		assertThat(poll(1, observation(1, 1))).isEqualTo(QuorumState.PRESENT);
	}

	@Test
	void anInvalidSettingIsReported() {
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> QuorumConfig.DEFAULT.withSize(-7))
			.withMessageContaining("quorum.size")
			.withMessageContaining("-7");
	}

	private QuorumState poll(int seconds, Observation observation) {
		QuorumState state = QuorumState.FORMING;
		for (int second = 0; second < seconds; second++) {
			this.now += Duration.ofSeconds(1).toNanos();
			state = this.tracker.updateState(this.now, observation);
		}
		return state;
	}

	private static Observation observation(int answering, int expected) {
		return new Observation(answering > expected / 2, answering == expected, expected == 1, true, true);
	}

}
