package io.membership.simulation;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Derives independent random generators from one seed. What a generator draws depends on
 * the seed and on the generator's name only, not on how many others there are; so one
 * more node does not disturb the random choices of the others.
 */
final class Seeds {

	/**
	 * The system property with which this project's nightly build gives every seed other
	 * random numbers. It is not part of the API.
	 */
	private static final String SHIFT_PROPERTY = "io.membership.testing.shift";

	/** Keeps the shifts of one seed apart from the next seeds, which tests also use. */
	private static final long SHIFT_STRIDE = 0x9E3779B97F4A7C15L;

	private final long seed;

	private final Map<InetSocketAddress, Integer> startCountByAddress = new HashMap<>();

	Seeds(long seed) {
		this.seed = seed + Long.parseLong(System.getProperty(SHIFT_PROPERTY, "0")) * SHIFT_STRIDE;
	}

	/**
	 * Returns a unique name for each run of a node, so that a restarted node gets
	 * different random numbers.
	 */
	String nextNodeRunId(InetSocketAddress address) {
		return address + "#" + this.startCountByAddress.merge(address, 1, Integer::sum);
	}

	SplittableRandom deriveRandom(String name) {
		long state = this.seed;
		for (byte part : name.getBytes(StandardCharsets.UTF_8)) {
			state = TraceHash.mix(state ^ part);
		}
		return new SplittableRandom(TraceHash.mix(state));
	}

}
