package io.membership.testing;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.time.Duration;

/**
 * Scales timeouts by the load average per processor, up to a factor of eight.
 */
public final class LoadScaledTimeout {

	private static final OperatingSystemMXBean OPERATING_SYSTEM = ManagementFactory.getOperatingSystemMXBean();

	private static final double MAX_FACTOR = 8;

	private LoadScaledTimeout() {
	}

	/**
	 * Scales a timeout to the current load.
	 * @param idle the timeout on an idle machine
	 * @return the scaled timeout
	 */
	public static Duration of(Duration idle) {
		double waiting = OPERATING_SYSTEM.getSystemLoadAverage() / OPERATING_SYSTEM.getAvailableProcessors();
		return Duration.ofMillis(Math.round(idle.toMillis() * Math.min(Math.max(1, waiting), MAX_FACTOR)));
	}

}
