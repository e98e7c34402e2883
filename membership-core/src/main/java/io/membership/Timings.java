package io.membership;

import java.time.Duration;

/** Timeouts that several protocol layers must agree on. */
@Internal
public final class Timings {

	/**
	 * Maximum time, without faults, until a new member and its peers know each other.
	 */
	public static final Duration INTRODUCTION = Duration.ofSeconds(2);

	private Timings() {
	}

}
