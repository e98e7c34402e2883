package io.membership;

import java.time.Duration;

/** Times that several layers of the protocol must agree on. */
@Internal
public final class Timings {

	/**
	 * How long it takes at most, without faults, until a new member and the others know
	 * each other.
	 */
	public static final Duration INTRODUCTION = Duration.ofSeconds(2);

	private Timings() {
	}

}
