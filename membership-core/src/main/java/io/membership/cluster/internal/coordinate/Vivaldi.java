package io.membership.cluster.internal.coordinate;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

import io.membership.internal.spi.Coordinate;

/**
 * Learns the local member's coordinate from measured round trips, with the adaptive
 * timestep (section 2.5) and height vectors (section 5.4) of Dabek et al., <i>Vivaldi: A
 * Decentralized Network Coordinate System</i>, SIGCOMM 2004. A moving median per peer
 * removes outliers, as in Ledlie et al., <i>Network Coordinates in the Wild</i>, NSDI
 * 2007.
 * <p>
 * Confined to the event loop, except for the constructor and {@link #local()}.
 */
public final class Vivaldi {

	/** Both of the paper's tuning constants, for the position and for the error. */
	private static final double GAIN = 0.25;

	private static final double MIN_ERROR = 1e-6;

	private static final double MAX_ERROR = 1.5;

	private static final double MIN_HEIGHT_SECONDS = 10e-6;

	private static final double SCATTER_SECONDS = 100e-6;

	private static final double MIN_ROUND_TRIP_SECONDS = 1e-6;

	private static final Duration MAX_ROUND_TRIP = Duration.ofSeconds(10);

	private static final int MEDIAN_WINDOW = 3;

	private final Map<String, Deque<Duration>> recentRoundTrips = new HashMap<>();

	private final RandomGenerator random;

	private volatile Coordinate local = new Coordinate(new double[Coordinate.DIMENSIONS], MAX_ERROR, 0,
			MIN_HEIGHT_SECONDS);

	private boolean scattered;

	private long resets;

	public Vivaldi(RandomGenerator random) {
		this.random = random;
	}

	/** Returns the local member's coordinate, which is always plausible. */
	public Coordinate local() {
		return this.local;
	}

	/** Returns how often the coordinate exceeded its limits and was reset. */
	public long resets() {
		return this.resets;
	}

	/**
	 * Refines the local coordinate with one measurement.
	 * @param peer the name of the member that answered
	 * @param remote the coordinate that it sent, which is untrusted
	 * @param roundTrip how long the answer took
	 * @return {@code false} if nothing changed, because the coordinate is implausible or
	 * the round trip is outside 0 to 10 seconds
	 */
	public boolean learn(String peer, Coordinate remote, Duration roundTrip) {
		if (!remote.isPlausible() || roundTrip.isNegative() || roundTrip.compareTo(MAX_ROUND_TRIP) > 0) {
			return false;
		}
		// The random starting point is chosen here instead of in the constructor, because
		// only the event loop may use the generator.
		Coordinate own = this.scattered ? this.local : scatterNearOrigin(this.random);
		this.scattered = true;
		Coordinate next = step(own, remote, movingMedianSeconds(peer, roundTrip));
		if (!next.isPlausible()) {
			next = scatterNearOrigin(this.random);
			this.resets++;
		}
		this.local = next;
		return true;
	}

	/** Discards the round trips that were measured to a peer. */
	public void removePeer(String peer) {
		this.recentRoundTrips.remove(peer);
	}

	private double movingMedianSeconds(String peer, Duration latest) {
		Deque<Duration> recent = this.recentRoundTrips.computeIfAbsent(peer, (name) -> new ArrayDeque<>(MEDIAN_WINDOW));
		if (recent.size() == MEDIAN_WINDOW) {
			recent.removeFirst();
		}
		recent.addLast(latest);
		Duration[] ascending = recent.toArray(Duration[]::new);
		Arrays.sort(ascending);
		// With only two samples, take the smaller, because queues and pauses can only add
		// delay.
		return Math.max(ascending[(ascending.length - 1) / 2].toNanos() / 1e9, MIN_ROUND_TRIP_SECONDS);
	}

	/** Moves along the height vector to the peer. A less certain member moves farther. */
	private static Coordinate step(Coordinate own, Coordinate remote, double measuredSeconds) {
		double timestep = GAIN * own.error() / (own.error() + remote.error());
		double residual = measuredSeconds - own.secondsTo(remote);
		// The minimum height keeps the divisor positive, even if the points coincide.
		double stretch = timestep * residual / own.geometricSecondsTo(remote);
		double[] point = new double[Coordinate.DIMENSIONS];
		Arrays.setAll(point, (axis) -> own.point()[axis] + stretch * (own.point()[axis] - remote.point()[axis]));
		double height = own.height() + stretch * (own.height() + remote.height());
		double error = own.error() + timestep * (Math.abs(residual) / measuredSeconds - own.error());
		return new Coordinate(point, Math.min(Math.max(error, MIN_ERROR), MAX_ERROR), 0,
				Math.max(height, MIN_HEIGHT_SECONDS));
	}

	/** Distinct starting points give members a direction in which to move apart. */
	private static Coordinate scatterNearOrigin(RandomGenerator random) {
		double[] point = new double[Coordinate.DIMENSIONS];
		Arrays.setAll(point, (axis) -> (2 * random.nextDouble() - 1) * SCATTER_SECONDS);
		return new Coordinate(point, MAX_ERROR, 0, MIN_HEIGHT_SECONDS);
	}

}
