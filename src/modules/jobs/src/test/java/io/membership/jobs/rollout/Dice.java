package io.membership.jobs.rollout;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** Makes the random choices of a rollout. */
final class Dice {

	private final Random random;

	Dice(long seed) {
		this.random = new Random(new SplittableRandom(seed).nextLong());
	}

	boolean oneIn(int cases) {
		return this.random.nextInt(cases) == 0;
	}

	/** Returns a number from 1 to {@code max}. */
	int count(int max) {
		return 1 + this.random.nextInt(max);
	}

	Duration upTo(int millis) {
		return between(0, millis);
	}

	Duration between(int minMillis, int maxMillis) {
		return Duration.ofMillis(this.random.nextInt(minMillis, maxMillis));
	}

	<T> T pick(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

	void runOneOf(Runnable... choices) {
		pick(List.of(choices)).run();
	}

}
