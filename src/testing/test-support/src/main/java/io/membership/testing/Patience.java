package io.membership.testing;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.time.Duration;

/**
 * Scales timeouts by the load average per processor, up to a factor of eight.
 */
public final class Patience {

	private static final OperatingSystemMXBean MACHINE = ManagementFactory.getOperatingSystemMXBean();

	private static final double MOST = 8;

	private Patience() {
	}

	/**
	 * Scales a timeout to the current load.
	 * @param idle the timeout on an idle machine
	 * @return the scaled timeout
	 */
	public static Duration of(Duration idle) {
		double waiting = MACHINE.getSystemLoadAverage() / MACHINE.getAvailableProcessors();
		return Duration.ofMillis(Math.round(idle.toMillis() * Math.min(Math.max(1, waiting), MOST)));
	}

}
