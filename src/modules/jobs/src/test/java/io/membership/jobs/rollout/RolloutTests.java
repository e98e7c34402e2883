package io.membership.jobs.rollout;

import java.util.List;
import java.util.stream.LongStream;

import io.membership.jobs.rollout.Store.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Plays random {@linkplain Rollout rollouts} in virtual time. {@code -Drollout.seeds=500}
 * plays more, and {@code -Drollout.start=N} other ones. A failure prints the story of its
 * seed, and {@code -Drollout.timeline=true} adds the member events. To cover another kind
 * of store, implement {@link Store} and add it to {@link Store.Kind}.
 * <p>
 * Whatever the seeds, the size of the state, and the surge, all of these must hold:
 * <ul>
 * <li>An instance with a mismatched cluster name or key never becomes ready or runs a
 * job, and any other instance becomes ready.
 * <li>An instance that becomes ready has every write that all instances had before it
 * started.
 * <li>Every acknowledged write survives. On a channel, that is every call of
 * {@code broadcast}; with a delegate, a write that has reached all instances.
 * <li>No trigger runs twice.
 * </ul>
 * A crash excuses only the writes that no other ready instance had, and the runs that the
 * instance could not report. If it was the last ready instance, any trigger may run
 * again, and a start in progress may fail.
 */
class RolloutTests {

	private static final List<Kind> ALL_KINDS = List.of(Kind.values());

	static LongStream seeds() {
		long start = Long.getLong("rollout.start", 100);
		return LongStream.range(start, start + Long.getLong("rollout.seeds", 40));
	}

	@ParameterizedTest(name = "seed {0}")
	@ValueSource(longs = { 1, 2, 3 })
	void aRolloutKeepsEveryWriteAndRepeatsNoTrigger(long seed) {
		new Rollout(seed, ALL_KINDS).play();
	}

	@Tag("ci")
	@ParameterizedTest(name = "seed {0}")
	@MethodSource("seeds")
	void manyRolloutsKeepEveryWriteAndRepeatNoTrigger(long seed) {
		new Rollout(seed, ALL_KINDS).play();
	}

	/** A missing key with a slow local state, and a flush of a deferred change. */
	@Tag("ci")
	@ParameterizedTest(name = "seed {0}")
	@ValueSource(longs = { 69, 173 })
	void rareRolloutsKeepEveryWriteAndRepeatNoTrigger(long seed) {
		// With other kinds to pick from, these seeds would tell other stories.
		new Rollout(seed, List.of(Kind.DELEGATE, Kind.CHANNEL, Kind.CHANNEL_WITH_DIGEST, Kind.CHANNEL_WITHOUT_SERF))
			.play();
	}

	@ParameterizedTest
	@EnumSource(names = { "MAP", "MAP_WITHOUT_SERF" })
	void aRolloutKeepsEveryWriteOfAMap(Kind kind) {
		new Rollout(kind.ordinal(), List.of(kind)).play();
	}

	@Test
	void aSeedReplaysExactly() {
		assertThat(new Rollout(4, ALL_KINDS).play()).isEqualTo(new Rollout(4, ALL_KINDS).play());
	}

}
