package io.membership.jobs.rollout;

import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Plays random {@linkplain Rollout rollouts} in virtual time. {@code -Drollout.seeds=500}
 * plays more, and {@code -Drollout.start=N} other ones.
 */
class RolloutTests {

	static LongStream seeds() {
		long start = Long.getLong("rollout.start", 100);
		return LongStream.range(start, start + Long.getLong("rollout.seeds", 40));
	}

	@ParameterizedTest(name = "seed {0}")
	@ValueSource(longs = { 1, 2, 3 })
	void aRolloutKeepsEveryWriteAndRepeatsNoTrigger(long seed) {
		new Rollout(seed).play();
	}

	@Tag("ci")
	@ParameterizedTest(name = "seed {0}")
	@MethodSource("seeds")
	void manyRolloutsKeepEveryWriteAndRepeatNoTrigger(long seed) {
		new Rollout(seed).play();
	}

	/** A missing key with a slow local state, and a flush of a deferred change. */
	@Tag("ci")
	@ParameterizedTest(name = "seed {0}")
	@ValueSource(longs = { 69, 173 })
	void rareRolloutsKeepEveryWriteAndRepeatNoTrigger(long seed) {
		new Rollout(seed).play();
	}

	@Test
	void aSeedReplaysExactly() {
		assertThat(new Rollout(4).play()).isEqualTo(new Rollout(4).play());
	}

}
