package io.membership.catalog;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * Rules that turn the results of a service's checks into its status. Immutable; start
 * from {@link #DEFAULT}. The numbers count results in a row of one HTTP or TCP check; a
 * report of the application counts at once.
 *
 * @param successes successes before a critical check is passing again. Raise it for a
 * service that answers before it can take all calls
 * @param failures failures before a check is critical. Raise it for a service that
 * sometimes misses a check; callers then use a broken one for longer
 * @param deregisterAfter time after which a service with a critical check is
 * deregistered, to which up to a tenth is added; {@code null} for never. A member that
 * was stopped meanwhile does not count that time
 * @since 0.1.0
 */
public record CheckRules(int successes, int failures, @Nullable Duration deregisterAfter) {

	/** The first result counts, and nothing is deregistered. */
	public static final CheckRules DEFAULT = new CheckRules(1, 1, null);

	/** Checks the settings. */
	public CheckRules {
		if (successes < 1 || failures < 1) {
			throw new IllegalArgumentException(
					"successes and failures must be positive, but are " + successes + " and " + failures);
		}
		if (deregisterAfter != null && deregisterAfter.compareTo(Duration.ofSeconds(1)) < 0) {
			throw new IllegalArgumentException("deregisterAfter must be at least 1 s, but is " + deregisterAfter);
		}
	}

	/**
	 * Returns a copy with another number of successes.
	 * @param value successes before a critical check is passing again
	 * @return a copy
	 */
	public CheckRules withSuccesses(int value) {
		return new CheckRules(value, this.failures, this.deregisterAfter);
	}

	/**
	 * Returns a copy with another number of failures.
	 * @param value failures before a check is critical
	 * @return a copy
	 */
	public CheckRules withFailures(int value) {
		return new CheckRules(this.successes, value, this.deregisterAfter);
	}

	/**
	 * Returns a copy with another end of critical services.
	 * @param value time after which a service with a critical check is deregistered;
	 * {@code null} for never
	 * @return a copy
	 */
	public CheckRules withDeregisterAfter(@Nullable Duration value) {
		return new CheckRules(this.successes, this.failures, value);
	}

}
