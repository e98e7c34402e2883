package io.membership.jobs;

import java.time.Duration;

import io.membership.ConfigException;
import io.membership.jobs.QuorumTracker.Sight;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Looks at a cluster, one a second unless a test says otherwise. */
class QuorumTrackerTests {

	private static final Sight ALL = sight(5, 5);

	private static final Sight MINORITY = sight(2, 5);

	private final QuorumTracker tracker = new QuorumTracker(QuorumConfig.DEFAULT, Duration.ofSeconds(4).toNanos());

	private long now = -3_000_000_000L;

	@Test
	void aQuorumIsLostWhenItHasBeenMissingForTheGracePeriod() {
		assertThat(look(1, ALL)).isEqualTo(QuorumState.PRESENT);
		assertThat(look(10, MINORITY)).isEqualTo(QuorumState.PRESENT);
		assertThat(look(1, MINORITY)).isEqualTo(QuorumState.LOST);
		assertThat(look(1, sight(3, 5))).isEqualTo(QuorumState.PRESENT);
	}

	@Test
	void theGracePeriodBeginsWhenTheFirstMemberStopsAnswering() {
		look(1, ALL);
		assertThat(look(10, sight(4, 5))).isEqualTo(QuorumState.PRESENT);
		assertThat(look(1, MINORITY)).isEqualTo(QuorumState.LOST);
	}

	@Test
	void aShortInterruptionIsTolerated() {
		look(1, ALL);
		look(8, MINORITY);
		look(1, ALL);
		assertThat(look(10, MINORITY)).isEqualTo(QuorumState.PRESENT);
	}

	@Test
	void aMemberThatWasPausedRegainsItsQuorumOnlyAfterTheGracePeriod() {
		look(1, ALL);
		this.now += Duration.ofSeconds(10).toNanos();
		assertThat(look(10, ALL)).isEqualTo(QuorumState.LOST);
		assertThat(look(1, ALL)).isEqualTo(QuorumState.PRESENT);
	}

	@Test
	void aMemberThatLeavesLosesItsQuorumImmediately() {
		look(1, ALL);
		assertThat(look(1, new Sight(true, true, false, true, false))).isEqualTo(QuorumState.LOST);
	}

	@Test
	void aMemberThatHasNotMetTheOthersYetIsForming() {
		assertThat(look(60, new Sight(true, true, true, false, true))).isEqualTo(QuorumState.FORMING);
		assertThat(look(1, sight(2, 2))).isEqualTo(QuorumState.PRESENT);
	}

	@Test
	void aPauseDoesNotCostASingleMemberItsQuorum() {
		look(1, sight(1, 1));
		this.now += Duration.ofSeconds(10).toNanos();
		assertThat(look(1, sight(1, 1))).isEqualTo(QuorumState.PRESENT);
	}

	@Test
	void anInvalidSettingIsReported() {
		assertThatExceptionOfType(ConfigException.class).isThrownBy(() -> QuorumConfig.DEFAULT.withSize(-7))
			.withMessageContaining("quorum.size")
			.withMessageContaining("-7");
	}

	private QuorumState look(int seconds, Sight sight) {
		QuorumState state = QuorumState.FORMING;
		for (int second = 0; second < seconds; second++) {
			this.now += Duration.ofSeconds(1).toNanos();
			state = this.tracker.look(this.now, sight);
		}
		return state;
	}

	private static Sight sight(int answering, int expected) {
		return new Sight(answering > expected / 2, answering == expected, expected == 1, true, true);
	}

}
