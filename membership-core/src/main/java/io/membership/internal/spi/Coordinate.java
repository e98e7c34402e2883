package io.membership.internal.spi;

import java.time.Duration;

import io.membership.cluster.internal.coordinate.Vivaldi;

/**
 * A member's position in a space where distance predicts round-trip time: a height vector
 * (section 5.4 of the {@link Vivaldi} paper) with a correction. Safe to share between
 * threads. As with any array component, {@code equals} compares the point by identity.
 *
 * @param point the Euclidean part, in seconds; belongs to the record, do not modify it
 * @param error the expected relative error of estimates, without unit
 * @param adjustment a signed correction to all estimates for the member, in seconds
 * @param height the delay that all paths of the member include, in seconds
 */
public record Coordinate(double[] point, double error, double adjustment, double height) {

	public static final int DIMENSIONS = 8;

	/** Far above any real delay, and low enough that no estimate overflows. */
	private static final double LIMIT_SECONDS = 3600;

	private static final double[] ORIGIN = new double[DIMENSIONS];

	/** Estimates the round-trip time. Both coordinates must be plausible. */
	public Duration roundTripTo(Coordinate other) {
		return Duration.ofNanos(Math.round(secondsTo(other) * 1e9));
	}

	public double secondsTo(Coordinate other) {
		double geometric = geometricSecondsTo(other);
		double corrected = geometric + this.adjustment + other.adjustment;
		return (corrected > 0) ? corrected : geometric;
	}

	public double geometricSecondsTo(Coordinate other) {
		return euclideanSecondsTo(other.point) + this.height + other.height;
	}

	/** Returns whether all numbers are within their limits, which NaN never is. */
	public boolean isPlausible() {
		return this.point.length == DIMENSIONS && euclideanSecondsTo(ORIGIN) <= LIMIT_SECONDS && this.height >= 0
				&& this.height <= LIMIT_SECONDS && Math.abs(this.adjustment) <= LIMIT_SECONDS && this.error >= 0
				&& Double.isFinite(this.error);
	}

	private double euclideanSecondsTo(double[] target) {
		double squares = 0;
		for (int axis = 0; axis < DIMENSIONS; axis++) {
			double offset = this.point[axis] - target[axis];
			squares += offset * offset;
		}
		return Math.sqrt(squares);
	}

}
