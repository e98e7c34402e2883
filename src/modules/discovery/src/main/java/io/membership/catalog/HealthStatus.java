package io.membership.catalog;

import java.util.Locale;

/**
 * Health of a service or a check, as in Consul, in ascending order of severity.
 *
 * @since 0.1.0
 */
public enum HealthStatus {

	/** Healthy. */
	PASSING,
	/** Degraded but usable. */
	WARNING,
	/** Not usable. */
	CRITICAL;

	/**
	 * Returns the more severe of this status and another.
	 * @param other the other status
	 * @return the more severe status
	 */
	public HealthStatus worse(HealthStatus other) {
		return (compareTo(other) >= 0) ? this : other;
	}

	/**
	 * Returns the name that Consul uses.
	 * @return the name in lower case
	 */
	public String text() {
		return name().toLowerCase(Locale.ROOT);
	}

}
