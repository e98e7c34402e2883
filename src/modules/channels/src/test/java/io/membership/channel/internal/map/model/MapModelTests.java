package io.membership.channel.internal.map.model;

import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays random {@linkplain Scenario scenarios} in virtual time. {@code -Dmap.seeds=1000}
 * plays more, and {@code -Dmap.start=N} other ones.
 */
class MapModelTests {

	static LongStream seeds() {
		long start = Long.getLong("map.start", 100);
		return LongStream.range(start, start + Long.getLong("map.seeds", 200));
	}

	@Test
	void theMapAgreesWithTheModel() {
		new Scenario(1).play();
	}

	@Tag("ci")
	@ParameterizedTest(name = "seed {0}")
	@ValueSource(longs = { 2, 3 })
	void theMapAgreesWithTheModelForOtherSeeds(long seed) {
		new Scenario(seed).play();
	}

	@Tag("slow")
	@ParameterizedTest(name = "seed {0}")
	@MethodSource("seeds")
	void theMapAgreesWithTheModelForManySeeds(long seed) {
		new Scenario(seed).play();
	}

}
