package io.membership.testing;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.time.Duration;

/**
 * Limits of time for a machine that others load: the more programs wait for each
 * processor, the longer they are, up to eight times.
 */
public final class Patience {

	private static final OperatingSystemMXBean MACHINE = ManagementFactory.getOperatingSystemMXBean();

	private static final double MOST = 8;

	private Patience() {
	}

	/**
	 * Returns the limit that holds now for what an idle machine does within a time.
	 * @param idle that time
	 * @return the limit
	 */
	public static Duration of(Duration idle) {
		double waiting = MACHINE.getSystemLoadAverage() / MACHINE.getAvailableProcessors();
		return Duration.ofMillis(Math.round(idle.toMillis() * Math.min(Math.max(1, waiting), MOST)));
	}

}
