package io.membership.cluster.internal.coordinate;

/**
 * Parameters of the coordinate system. Members of one cluster must agree on them;
 * {@link #defaults()} are Serf's.
 *
 * @param dimensions number of dimensions of the space, besides the height
 * @param errorMax the largest error estimate, also that of a new coordinate
 * @param errorWeight Vivaldi's c_e: how much one measurement changes the error estimate
 * @param positionWeight Vivaldi's c_c: how far one measurement moves the coordinate
 * @param adjustmentWindow number of measurements that the adjustment term averages; 0
 * disables the term
 * @param heightMin the smallest height, in seconds
 * @param latencyFilterSize number of measurements for each member of which the median is
 * used
 * @param gravityRho how far from the origin gravity is felt, in seconds
 */
public record CoordinateConfig(int dimensions, double errorMax, double errorWeight, double positionWeight,
		int adjustmentWindow, double heightMin, int latencyFilterSize, double gravityRho) {

	public CoordinateConfig {
		if (dimensions < 1 || adjustmentWindow < 0 || latencyFilterSize < 1) {
			throw new IllegalArgumentException("Coordinates need at least 1 dimension and 1 latency sample, but got "
					+ dimensions + " dimensions, an adjustment window of " + adjustmentWindow
					+ " and a latency filter of " + latencyFilterSize);
		}
	}

	/**
	 * Returns Serf's parameters: 8 dimensions, largest error 1.5, both weights 0.25, a
	 * window of 20, heights from 10 microseconds, the median of 3, and gravity of rho
	 * 150.
	 */
	public static CoordinateConfig defaults() {
		return new CoordinateConfig(8, 1.5, 0.25, 0.25, 20, 1.0e-5, 3, 150.0);
	}

}
