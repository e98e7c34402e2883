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
 * plays more, and {@code -Drollout.start=N -Drollout.seeds=1} replays one. A failure
 * prints the story of its seed, and {@code -Drollout.timeline=true} adds the member
 * events. To cover another kind of store, implement {@link Store} and add it to
 * {@link Store.Kind}.
 * <p>
 * The {@link Faults} are stale and foreign seeds, failing and cached lookups, paused
 * seeds, slow stores, broken or half-open networks, unreachable advertised addresses, and
 * hosts that are lost while their replacements join. Some instances have wrong settings,
 * and other applications run beside them. A protection can stop correct work, so the
 * oracle has two halves. Every correct instance serves:
 * <ul>
 * <li>An instance with the right settings becomes ready. It may fail first only if a
 * fault lasts for the minute, or a misconfigured member was established before it. Its
 * supervisor then restarts it, and it serves once the fault has ended.
 * <li>A cold start whose sources answer takes at most 3 seconds more than the grace, with
 * each {@link Resolver} that allows a direct lookup.
 * <li>A plain application, which has neither a store nor jobs, never fails to start.
 * </ul>
 * And no instance does harm:
 * <ul>
 * <li>An instance with a mismatched cluster name or key never becomes ready or runs a
 * job.
 * <li>An instance that becomes ready has every write that all instances had before it
 * started.
 * <li>Every acknowledged write survives. On a channel, that is every call of
 * {@code broadcast}; with a delegate, a write that has reached all instances.
 * <li>No trigger runs twice, unless unreachable addresses partition the instances.
 * </ul>
 * A crash excuses only the writes that no other ready instance had, and the runs that the
 * instance could not report. If it was the last ready instance, any trigger may run
 * again, and a start in progress may fail. A lost host excuses the same, except a failed
 * start.
 */
class RolloutTests {

	private static final List<Kind> ALL_KINDS = List.of(Kind.values());

	static LongStream seeds() {
		long start = Long.getLong("rollout.start", 100);
		return LongStream.range(start, start + Long.getLong("rollout.seeds", 40));
	}

	@ParameterizedTest(name = "seed {0}")
	@ValueSource(longs = { 1, 2 })
	void aRolloutKeepsEveryWriteAndRepeatsNoTrigger(long seed) {
		new Rollout(seed, ALL_KINDS).play();
	}

	@Tag("slow")
	@ParameterizedTest(name = "seed {0}")
	@MethodSource("seeds")
	void manyRolloutsKeepEveryWriteAndRepeatNoTrigger(long seed) {
		new Rollout(seed, ALL_KINDS).play();
	}

	@ParameterizedTest
	@EnumSource(names = { "MAP", "MAP_WITHOUT_SERF" })
	@Tag("ci")
	void aRolloutKeepsEveryWriteOfAMap(Kind kind) {
		new Rollout(kind.ordinal(), List.of(kind)).play();
	}

	@Test
	@Tag("ci")
	void aSeedReplaysExactly() {
		assertThat(new Rollout(3, ALL_KINDS).play()).isEqualTo(new Rollout(3, ALL_KINDS).play());
	}

}
